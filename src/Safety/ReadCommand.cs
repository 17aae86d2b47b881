using System.Text;
using Jarvis.Safety.Arguments;

namespace Jarvis.Safety;

/// <summary>A command that reads and nothing else: it is taken apart without a shell, and all of it stands in a table.</summary>
public sealed class ReadCommand
{
    private const string Meaningful = "|&;<>()$`\\*?[]{}~#!\n\r";

    private ReadCommand(string text, IReadOnlyList<string> arguments, IReadOnlyList<string> paths, bool asRoot) =>
        (Text, Arguments, Paths, AsRoot) = (text, arguments, paths, asRoot);

    public static string Legal =>
        "one command that reads, as df -h, journalctl -u UNIT -n 50 or qm config 101: no pipes, variables or patterns";

    public string Text { get; }

    /// <summary>The program and what it is given, word by word.</summary>
    public IReadOnlyList<string> Arguments { get; }

    /// <summary>Those of the arguments that are files to be read. Where they lead is known on the host alone.</summary>
    public IReadOnlyList<string> Paths { get; }

    /// <summary>Only root is told.</summary>
    public bool AsRoot { get; }

    public override string ToString() => Text;

    /// <exception cref="MalformedException">It is no such command.</exception>
    /// <exception cref="PathRefusedException">It reads what is not read.</exception>
    internal static ReadCommand Parse(string text, string parameter, PathPolicy files)
    {
        var words = Words(text, parameter);
        if (words.Count == 0)
        {
            throw new MalformedException($"{parameter} must be {Legal}.");
        }

        var forms = ReadCommands.Of(words[0]);
        if (forms.Count == 0)
        {
            throw new MalformedException(
                $"{parameter}: {PlainText.Shown(words[0], 60)} is none of the commands that only read: {string.Join(", ", ReadCommands.Names)}. Anything else needs a tool of its own, or a person."
            );
        }

        foreach (var form in forms)
        {
            if (form.Fits(words, files) is { } paths)
            {
                return new(text.Trim(), CommandForm.Replaced(words, paths), [.. paths.Values], form.AsRoot);
            }
        }

        throw new MalformedException(
            $"{parameter}: {words[0]} is taken as {string.Join(" or ", forms.Select(f => f.Text))}."
        );
    }

    private static List<string> Words(string text, string parameter)
    {
        var (words, word, quote) = (new List<string>(), (StringBuilder?)null, '\0');
        foreach (var letter in text)
        {
            var means = quote switch
            {
                '\0' => Meaningful,
                '"' => "$`\\\n\r",
                _ => "\n\r",
            };
            if (means.Contains(letter, StringComparison.Ordinal))
            {
                throw new MalformedException(
                    $"{parameter} must be {Legal}; it holds {PlainText.Shown(letter.ToString(), 10)}."
                );
            }

            if (letter == quote)
            {
                quote = '\0';
            }
            else if (quote == '\0' && letter is ('\'' or '"'))
            {
                (quote, word) = (letter, word ?? new());
            }
            else if (quote != '\0' || letter is not (' ' or '\t'))
            {
                (word ??= new()).Append(letter);
            }
            else if (word is not null)
            {
                words.Add(word.ToString());
                word = null;
            }
        }

        if (quote != '\0')
        {
            throw new MalformedException($"{parameter} has a quote that does not end.");
        }

        if (word is not null)
        {
            words.Add(word.ToString());
        }

        return words;
    }
}
