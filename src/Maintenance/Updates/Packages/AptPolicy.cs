using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Updates;

/// <summary>One suite of a repository. The suite of a flat repository (<c>deb URL /</c>) is empty.</summary>
internal sealed record AptSource(string Url, string Suite)
{
    /// <summary>Drops the component from a suite such as <c>trixie/main</c> or <c>buster/updates/main</c>.</summary>
    public static AptSource Create(Match match) =>
        new(match.Groups["url"].Value.TrimEnd('/'), match.Groups["suite"].Value.Split('/')[0]);
}

/// <summary>A repository whose package list apt has, with the fields of its Release file.</summary>
internal sealed record AptRepository(AptSource Source, int Priority, string Origin, string Codename)
{
    public bool IsOfficial => Origin is "Debian" or "Ubuntu" or "Proxmox";
}

/// <summary>The sources of the version that apt would install, and whether any newer version is a security update.</summary>
internal sealed record AptCandidate(IReadOnlyList<AptSource> Sources, bool IncludesSecurityUpdate);

/// <summary>Parses the output of <c>apt-cache policy</c>.</summary>
internal static partial class AptPolicy
{
    private const int DefaultPriority = 500;

    public static IReadOnlyList<AptRepository> ParseRepositories(string output) =>
        [
            .. RepositoryPattern()
                .Matches(output)
                .Select(m => new AptRepository(
                    AptSource.Create(m),
                    int.Parse(m.Groups["priority"].Value, CultureInfo.InvariantCulture),
                    GetField(m, "o="),
                    GetField(m, "n=").Split('-')[0]
                )),
        ];

    /// <summary>Returns the candidates by package name.</summary>
    public static IReadOnlyDictionary<string, AptCandidate> ParseCandidates(string output)
    {
        Dictionary<string, AptCandidate> candidates = new(StringComparer.Ordinal);
        foreach (var package in PackagePattern().Matches(output).AsEnumerable())
        {
            // The table is sorted newest first. A point release can supersede the version that fixed a vulnerability.
            var newer = VersionPattern()
                .Matches(package.Groups["table"].Value)
                .SkipWhile(v => v.Groups["version"].Value != package.Groups["candidate"].Value)
                .TakeWhile(v => !v.Groups["installed"].Success)
                .Select(v => SourcePattern().Matches(v.Value).Select(AptSource.Create).ToList())
                .ToList();
            candidates[package.Groups["name"].Value] = new(
                newer.FirstOrDefault() ?? [],
                newer.SelectMany(sources => sources).Any(s => s.Suite.EndsWith("-security", StringComparison.Ordinal))
            );
        }

        return candidates;
    }

    /// <summary>Returns the official repositories of other releases, unless they are pinned below the installed one.</summary>
    public static IReadOnlyList<AptRepository> FindOtherReleases(
        string osRelease,
        IReadOnlyList<AptRepository> repositories
    )
    {
        var installed = GetCodename(osRelease);
        if (installed is null)
        {
            return [];
        }

        var official = repositories.Where(r => r.IsOfficial && PlainCodename().IsMatch(r.Codename)).ToList();
        var priority = official
            .Where(r => r.Codename == installed)
            .Select(r => r.Priority)
            .DefaultIfEmpty(DefaultPriority)
            .Max();
        return official.FindAll(r => r.Codename != installed && r.Priority >= priority);
    }

    /// <summary>Returns null if there is no repository of another release.</summary>
    public static string? DescribeOtherReleases(string name, string osRelease, IReadOnlyList<AptRepository> others) =>
        others.Count == 0
            ? null
            : $"{name} runs {GetCodename(osRelease)}, but has repositories of another major release: "
                + $"{string.Join(", ", others.Select(r => r.Codename).Distinct().Order(StringComparer.Ordinal))}. "
                + "Correct the repositories, or follow that release's upgrade guide instead.";

    /// <summary>A derivative names its base release. Testing and unstable have no version to compare.</summary>
    private static string? GetCodename(string osRelease)
    {
        var fields = OsField().Matches(osRelease).ToLookup(m => m.Groups["key"].Value, m => m.Groups["value"].Value);
        var isRelease = fields["ID"].Any(id => id is "debian" or "ubuntu") && fields.Contains("VERSION_ID");
        return fields["UBUNTU_CODENAME"]
            .Concat(fields["DEBIAN_CODENAME"])
            .Concat(isRelease ? fields["VERSION_CODENAME"] : [])
            .FirstOrDefault();
    }

    private static string GetField(Match repository, string prefix) =>
        repository
            .Groups["fields"]
            .Value.Split(',')
            .FirstOrDefault(f => f.StartsWith(prefix, StringComparison.Ordinal))
            ?[prefix.Length..]
        ?? "";

    [GeneratedRegex(
        @"^ *(?<priority>-?[0-9]{1,6}) (?<url>\S+) (?<suite>\S*) .*Packages\n +release (?<fields>.*)",
        RegexOptions.Multiline
    )]
    private static partial Regex RepositoryPattern();

    [GeneratedRegex(
        @"^(?<name>\S+):\n  Installed: .*\n  Candidate: (?<candidate>\S+)\n(?<table>(?: .*\n)*)",
        RegexOptions.Multiline
    )]
    private static partial Regex PackagePattern();

    [GeneratedRegex(@"^ (?:(?<installed>\*\*\*)|   ) (?<version>\S+) .*\n(?: {6}.*\n)*", RegexOptions.Multiline)]
    private static partial Regex VersionPattern();

    [GeneratedRegex(@"^ +-?[0-9]+ (?<url>\S+) (?<suite>\S*) .*Packages$", RegexOptions.Multiline)]
    private static partial Regex SourcePattern();

    [GeneratedRegex(@"^(?<key>[A-Z_]+)=[""']?(?<value>[a-z0-9.]{1,20})[""']?$", RegexOptions.Multiline)]
    private static partial Regex OsField();

    // The system controls this text, and it appears in the plan.
    [GeneratedRegex(@"\A[a-z]{1,20}\z")]
    private static partial Regex PlainCodename();
}
