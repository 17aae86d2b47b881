using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Applies <c>secret-patterns.tsv</c>: directives, commands, URLs, hashes, XML and password tables.</summary>
internal static class PatternRule
{
    private static readonly ImmutableArray<Pattern> Patterns = [.. ReadPatterns()];

    public static void Apply(FileDocument document)
    {
        foreach (var pattern in Patterns.Where(pattern => pattern.Files?.IsMatch(document.Path) is not false))
        {
            for (var match = pattern.Regex.Match(document.Text); match.Success; match = match.NextMatch())
            {
                var secrecy = GetSecrecy(pattern.Check, match.Groups["name"].Value);
                foreach (Capture value in match.Groups["value"].Captures)
                {
                    if (pattern.Check is Check.Always)
                    {
                        document.Hide(value.Index, value.Length);
                    }
                    else
                    {
                        document.Judge(value.Index, value.Length, secrecy);
                    }
                }
            }
        }
    }

    private static Secrecy GetSecrecy(Check check, string name) =>
        check switch
        {
            Check.Named => SecretNames.Classify(name),
            Check.Mentioned => SecretNames.Classify(name) switch
            {
                Secrecy.Certain => Secrecy.Possible,
                Secrecy.Public => Secrecy.Public,
                _ => Secrecy.None,
            },
            Check.Public => Secrecy.Public,
            Check.Possible => Secrecy.Possible,
            _ => Secrecy.Certain,
        };

    private static List<Pattern> ReadPatterns()
    {
        var rows = RedactionTables.ReadRows("secret-patterns.tsv").ToLookup(row => row[0] is "Macro");
        return
        [
            .. rows[false]
                .Select(row => new Pattern(
                    Enum.Parse<Check>(row[0]),
                    row[1] is "*" ? null : Compile($"(?i){row[1]}"),
                    Compile(row[2])
                )),
        ];

        Regex Compile(string pattern) =>
            new(
                rows[true]
                    .Aggregate(pattern, (text, macro) => text.Replace(macro[1], macro[2], StringComparison.Ordinal)),
                RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant
            );
    }

    /// <summary>The table's first column.</summary>
    private enum Check
    {
        Always,
        Certain,
        Possible,
        Public,
        Named,
        Mentioned,
    }

    private sealed record Pattern(Check Check, Regex? Files, Regex Regex);
}
