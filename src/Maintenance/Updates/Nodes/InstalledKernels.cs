using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Updates;

/// <summary>A package with one kernel. <c>Release</c> is as in <c>uname -r</c>.</summary>
internal sealed record KernelPackage(string Name, string Release, Version Version, long Bytes)
{
    /// <summary>Why the kernel must stay, or null if it can be removed.</summary>
    public string? KeptBecause { get; init; }

    public string Series => Version.ToString(2);
}

/// <summary>The kernels of a node, and which of them it needs.</summary>
/// <param name="Packages">Newest first. Meta-packages are not among them.</param>
/// <param name="BootFiles">The kernel images and initial RAM disks in /boot.</param>
/// <param name="UnreadableFile">A file that may pin a kernel and could not be read, or null.</param>
internal sealed partial record InstalledKernels(
    IReadOnlyList<KernelPackage> Packages,
    IReadOnlyList<string> BootFiles,
    string? UnreadableFile
)
{
    [Limit("Newest kernels that are never removed")]
    private const int NewestToKeep = 2;

    /// <summary>dpkg writes copies of its database, and apt its caches.</summary>
    private const long MinFreeKib = 200 * 1024;

    /// <summary>Whether dpkg was ended in the middle of a change.</summary>
    public bool WasInterrupted { get; init; }

    /// <summary>Whether the file system of the package database may be too full to record a removal.</summary>
    public bool IsRootFull { get; init; }

    public IEnumerable<KernelPackage> Old => Packages.Where(package => package.KeptBecause is null);

    public IEnumerable<KernelPackage> Kept => Packages.Where(package => package.KeptBecause is not null);

    /// <summary>Parses the output of <c>list-kernels.sh</c>. Returns null if it is incomplete.</summary>
    public static InstalledKernels? Parse(string output)
    {
        var records = output
            .Split('\n')
            .Select(line => line.Split(' ', 2))
            .ToLookup(words => words[0], words => words[^1]);
        if (!records.Contains("end") || records["running"].FirstOrDefault() is not { Length: > 0 } running)
        {
            return null;
        }

        // The second letter of the state is n or c for a package whose files are gone.
        var rows = records["package"]
            .Select(row => row.Split('|', 4))
            .Where(row => row is [[_, not ('n' or 'c'), ..], _, _, _])
            .ToList();
        var packages = rows.Select(ToKernel)
            .OfType<KernelPackage>()
            .OrderByDescending(package => package.Version)
            .ToList();
        var newest = packages.Select(package => package.Release).Distinct().Take(NewestToKeep).ToList();
        var fallback = packages.Find(package => package.Series != packages[0].Series)?.Release;
        var pinned = FindReleases(records["pinned"]);
        return new(
            packages.ConvertAll(package => package with { KeptBecause = FindReason(package) }),
            [.. records["file"]],
            records["unreadable"].FirstOrDefault()
        )
        {
            WasInterrupted = records.Contains("journal"),
            IsRootFull = records["free"]
                .Any(text => long.TryParse(text, CultureInfo.InvariantCulture, out var kib) && kib < MinFreeKib),
        };

        string? FindReason(KernelPackage package) =>
            package.Release switch
            {
                var release when release == running => "running",
                var release when pinned.Contains(release) => "pinned",
                var release when newest.Contains(release) => "one of the two newest",
                var release when release == fallback => "newest of the previous series",
                _ when rows.Exists(row => row[1] == package.Name && row[0].StartsWith('h')) => "on hold",
                var release when rows.Find(row => FindReleases([row[3]]).Contains(release)) is { } user =>
                    $"needed by {user[1]}",
                _ => null,
            };
    }

    public bool CanBoot(KernelPackage package) =>
        BootFiles.Contains($"vmlinuz-{package.Release}") && BootFiles.Contains($"initrd.img-{package.Release}");

    private static HashSet<string> FindReleases(IEnumerable<string> texts) =>
        [.. texts.SelectMany(text => ReleaseName().Matches(text)).Select(match => match.Value)];

    private static KernelPackage? ToKernel(string[] row)
    {
        var match = PackageName().Match(row[1]);
        return Version.TryParse(match.Groups["version"].Value.Replace('-', '.'), out var version)
            ? new(
                row[1],
                match.Groups["release"].Value,
                version,
                long.TryParse(row[2], CultureInfo.InvariantCulture, out var kib) ? kib * 1024 : 0
            )
            : null;
    }

    [GeneratedRegex(
        @"\A(?:proxmox|pve)-kernel-(?<release>(?<version>[0-9]+\.[0-9]+\.[0-9]+-[0-9]+)(?:-bpo[0-9]+)?-pve)(?:-signed)?\z"
    )]
    private static partial Regex PackageName();

    [GeneratedRegex(@"[0-9]+\.[0-9]+\.[0-9]+-[0-9]+(?:-bpo[0-9]+)?-pve")]
    private static partial Regex ReleaseName();
}
