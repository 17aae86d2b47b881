using System.Text.RegularExpressions;

namespace Jarvis.Architecture;

/// <summary>The house style as far as reading the text can see it.</summary>
public sealed partial class TextTests
{
    [Fact]
    public void The_tree_holds_no_plans() => Expect.None(Mentions(Plan, "src", "tests", "web", "bench", "docs"));

    [Fact]
    public void Suppressions_stand_in_the_editorconfig_alone() =>
        Expect.None(Mentions(Suppression, "src", "tests", "bench"));

    [Fact]
    public void Null_is_never_talked_away() => Expect.None(Mentions(ForgivenDefault, "src", "tests", "bench"));

    [Fact]
    public void Configuration_is_read_only_in_setups() =>
        Expect.None(
            from hit in Mentions(ReadsConfiguration, "src/Server")
            where
                !hit.Contains("Setup.cs:", StringComparison.Ordinal)
                && !hit.StartsWith("src/Server/Program.cs:", StringComparison.Ordinal)
            where
                !hit.StartsWith("src/Server/Cli/", StringComparison.Ordinal)
                && !hit.StartsWith("src/Server/Hosting/", StringComparison.Ordinal)
            select hit
        );

    private static IEnumerable<string> Mentions(Regex pattern, params string[] folders) =>
        from folder in folders
        where Directory.Exists(Repository.Full(folder))
        from file in Repository.Files(folder, ".cs", ".ts", ".tsx", ".css", ".md", ".sh")
        where !file.StartsWith("tests/Architecture/TextTests.cs", StringComparison.Ordinal)
        from line in Repository.Lines(file).Index()
        where pattern.IsMatch(line.Item)
        select $"{file}:{line.Index + 1}: {line.Item.Trim()}";

    [GeneratedRegex(@"\b(TODO|FIXME|HACK|XXX)\b|\b[Ii]ssue #?\d|\b[Pp]hase \d|/work/")]
    private static partial Regex Plan { get; }

    [GeneratedRegex("#pragma warning disable|SuppressMessage")]
    private static partial Regex Suppression { get; }

    [GeneratedRegex("= (default|null)!;")]
    private static partial Regex ForgivenDefault { get; }

    [GeneratedRegex(@"\bIConfiguration\b|(?<!ClusterOrigin)\.Configuration\b|Environment\.GetEnvironmentVariable")]
    private static partial Regex ReadsConfiguration { get; }
}
