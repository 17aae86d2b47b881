using System.Text;

namespace Jarvis.Maintenance.Power;

/// <summary>The syntax of a line in NUT's network protocol (RFC 9271).</summary>
internal static class NutLine
{
    /// <summary>
    /// Splits a line into words. Double quotes enclose a word with spaces, and a backslash escapes the next character.
    /// Returns null if a quote or an escape is unfinished.
    /// </summary>
    public static List<string>? Split(string line)
    {
        List<string> words = [];
        StringBuilder? word = null;
        var isQuoted = false;
        var isEscaped = false;
        foreach (var character in line)
        {
            if (character == ' ' && !isQuoted && !isEscaped)
            {
                EndWord();
                continue;
            }

            word ??= new();
            if (isEscaped || character is not ('\\' or '"'))
            {
                word.Append(character);
                isEscaped = false;
            }
            else if (character == '"')
            {
                isQuoted = !isQuoted;
            }
            else
            {
                isEscaped = true;
            }
        }

        EndWord();
        return isQuoted || isEscaped ? null : words;

        void EndWord()
        {
            if (word is not null)
            {
                words.Add(word.ToString());
                word = null;
            }
        }
    }
}
