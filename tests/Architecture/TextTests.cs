using System.Text.RegularExpressions;

namespace Jarvis.Architecture;

/// <summary>Coding conventions that are checked by searching the source text.</summary>
public sealed partial class TextTests
{
    [Fact]
    public void Sources_contain_no_work_notes() =>
        Expect.None(FindMatches(WorkNote, "src", "tests", "web", "bench", "docs"));

    [Fact]
    public void Every_lexicon_section_that_the_code_names_exists()
    {
        var headers = Repository
            .Lines("src/Assistant/Chat/Intents/Coverage/lexicon.txt")
            .Where(line => line.StartsWith('['));
        var sections = headers.SelectMany(line => line.Trim('[', ']').Split(' ')).ToHashSet(StringComparer.Ordinal);
        Expect.None(
            from file in Repository.CSharp("src/Assistant/Chat")
            from call in LexiconCall.Matches(Repository.Text(file))
            from section in call.Groups["section"].Captures
            where !sections.Contains(section.Value)
            select $"{file}: {section.Value}"
        );
    }

    [Fact]
    public void Warnings_are_suppressed_only_in_the_editorconfig() =>
        Expect.None(FindMatches(Suppression, "src", "tests", "bench"));

    [Fact]
    public void No_member_is_initialized_with_a_forgiven_null() =>
        Expect.None(FindMatches(NullForgivingInitializer, "src", "tests", "bench"));

    [Fact]
    public void Configuration_is_read_only_in_setup_classes() =>
        Expect.None(
            from hit in FindMatches(ReadsConfiguration, Repository.ServerFolders)
            where
                !hit.Contains("Setup.cs:", StringComparison.Ordinal)
                && !hit.StartsWith("src/Server/Program.cs:", StringComparison.Ordinal)
            where !hit.StartsWith("src/Server/Cli/", StringComparison.Ordinal) && !StartupFolder.IsMatch(hit)
            select hit
        );

    private static IEnumerable<string> FindMatches(Regex pattern, params string[] folders) =>
        from folder in folders
        from file in Repository.Files(folder, ".cs", ".ts", ".tsx", ".css", ".md", ".sh")
        where !file.StartsWith("tests/Architecture/TextTests.cs", StringComparison.Ordinal)
        from line in Repository.Lines(file).Index()
        where pattern.IsMatch(line.Item)
        select $"{file}:{line.Index + 1}: {line.Item.Trim()}";

    [GeneratedRegex(
        @"(?:\b(?:Mark|Matches)(?:Words)?|[Ll]exicon\s*\.Find)\(\s*(?:\w*[Tt]okens,\s*)?(?:""(?<section>[^"" ]+)"",?\s*)+"
    )]
    private static partial Regex LexiconCall { get; }

    [GeneratedRegex(@"\b(TODO|FIXME|HACK|XXX)\b|\b[Ii]ssue #?\d|\b[Pp]hase \d|/work/")]
    private static partial Regex WorkNote { get; }

    [GeneratedRegex("^src/Platform/(Demo|Core/(Configuration|Hosting|Http|Telemetry|Tls))/")]
    private static partial Regex StartupFolder { get; }

    [GeneratedRegex("#pragma warning disable|SuppressMessage")]
    private static partial Regex Suppression { get; }

    [GeneratedRegex("= (default|null)!;")]
    private static partial Regex NullForgivingInitializer { get; }

    [GeneratedRegex(@"\bIConfiguration\b|(?<!ClusterOrigin)\.Configuration\b|Environment\.GetEnvironmentVariable")]
    private static partial Regex ReadsConfiguration { get; }
}
