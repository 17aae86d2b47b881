using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds texts of which every match of a regular expression contains at least one.</summary>
internal sealed partial class RequiredLiterals
{
    private readonly string _pattern;
    private int _position;

    private RequiredLiterals(string pattern) => _pattern = pattern;

    private bool IsAtEnd => _position >= _pattern.Length;

    /// <summary>Returns no texts if there are none, or if the pattern uses syntax that this class does not read.</summary>
    public static string[] Find(string pattern) =>
        UnsupportedSyntax().IsMatch(pattern) ? [] : new RequiredLiterals(pattern).ReadAlternatives();

    private static int GetShortestLength(string[] literals) =>
        literals.Length == 0 ? 0 : literals.Min(literal => literal.Length);

    private string[] ReadAlternatives()
    {
        List<string[]> alternatives = [ReadSequence()];
        while (!IsAtEnd && _pattern[_position++] == '|')
        {
            alternatives.Add(ReadSequence());
        }

        return alternatives.Exists(literals => literals.Length == 0) ? [] : [.. alternatives.SelectMany(a => a)];
    }

    private string[] ReadSequence()
    {
        List<string[]> candidates =
        [
            [],
        ];
        var run = new StringBuilder();
        while (!IsAtEnd && _pattern[_position] is not ('|' or ')'))
        {
            var (character, group) = ReadAtom();
            var quantifier = Quantifier().Match(_pattern, Math.Min(_position, _pattern.Length));
            _position += quantifier.Length;
            var isRequired = !quantifier.Success || quantifier.Value[0] == '+';
            if (character is not null && isRequired)
            {
                run.Append(character.Value);
            }

            if (character is null || quantifier.Success)
            {
                EndRun();
                candidates.Add(isRequired ? group : []);
            }
        }

        EndRun();
        return candidates.MaxBy(GetShortestLength)!;

        void EndRun()
        {
            candidates.Add(run.Length == 0 ? [] : [run.ToString()]);
            run.Clear();
        }
    }

    private (char? Character, string[] Group) ReadAtom()
    {
        var character = _pattern[_position++];
        switch (character)
        {
            case '\\' when !IsAtEnd:
                var escaped = _pattern[_position++];
                return (char.IsAscii(escaped) && !char.IsLetterOrDigit(escaped) ? escaped : null, []);
            case '[':
                _position += RestOfClass().Match(_pattern, _position).Length;
                return (null, []);
            case '(':
                _position += GroupPrefix().Match(_pattern, _position).Length;
                return (null, ReadAlternatives());
            case '.' or '^' or '$':
                return (null, []);
            default:
                return (char.IsAscii(character) ? character : null, []);
        }
    }

    /// <summary>Options, lookarounds, escapes with arguments and class subtraction.</summary>
    [GeneratedRegex(@"\(\?(?!:|<\w+>)|\\[0-9ckpPux<]|-\[[^\]]*\]\]")]
    private static partial Regex UnsupportedSyntax();

    [GeneratedRegex(@"\G(?:[*+?]|\{[0-9]+(?:,[0-9]*)?\})\??")]
    private static partial Regex Quantifier();

    [GeneratedRegex(@"\G\^?\]?(?:\\.|[^\]\\])*\]")]
    private static partial Regex RestOfClass();

    [GeneratedRegex(@"\G\?(?::|<\w+>)")]
    private static partial Regex GroupPrefix();
}
