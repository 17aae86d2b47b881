using System.Globalization;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Maintenance.Updates;

/// <summary>How long apt may wait and run.</summary>
internal sealed record AptLimits
{
    /// <summary>The total wait for another package manager.</summary>
    [Limit("Time for which an update waits for another package manager's lock")]
    public TimeSpan LockWait { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>apt's own wait for the dpkg lock in each attempt. apt does not wait for its other locks.</summary>
    public TimeSpan DpkgLockWait { get; init; } = TimeSpan.FromMinutes(1);

    [Limit("Time to refresh the package lists")]
    public TimeSpan Refresh { get; init; } = TimeSpan.FromMinutes(10);

    [Limit("Time to upgrade the packages")]
    public TimeSpan Install { get; init; } = TimeSpan.FromHours(2);
}

/// <summary>The command lines of apt and dpkg, for nodes and guests alike.</summary>
internal static class AptCommands
{
    /// <summary>The exit code of a command that reached its time limit.</summary>
    public const int TimedOut = 124;

    /// <summary>The exit code of a command that was ended because a package kept asking a question.</summary>
    public const int RepeatedQuestion = 123;

    /// <summary>Older package lists do not show that a system is up to date.</summary>
    [Limit("Age of its package lists from which a guest no longer counts as up to date")]
    public const int MaxListAgeDays = 3;

    /// <summary>Without Mark-Auto, apt would mark each named package as manually installed.</summary>
    private static readonly string[] UpgradeSelected = ["--only-upgrade", "-o", "APT::Get::Mark-Auto=true"];

    private static readonly string SudoScript = ReadSudoScript();

    public static IReadOnlyList<string> ReadOsRelease { get; } = ["cat", "/etc/os-release"];

    /// <summary>Unlike <c>dpkg --audit</c>, this needs no root and ignores harmless gaps such as missing checksums.</summary>
    public static IReadOnlyList<string> ListPackageStates { get; } =
    ["dpkg-query", "--show", "--showformat=${db:Status-Abbrev} ${binary:Package}\\n"];

    public static IReadOnlyList<string> FindPackageManager { get; } = ["pgrep", "-x", "apt|apt-get|aptitude|dpkg"];

    /// <summary>By default apt only warns about an unreachable repository, and the system would look up to date.</summary>
    public static IReadOnlyList<string> RefreshArguments { get; } = ["-o", "APT::Update::Error-Mode=any", "update"];

    /// <summary>Installs the packages that an interrupted upgrade still lacks, and configures the rest.</summary>
    public static IReadOnlyList<string> FinishArguments { get; } = ["--no-remove", "--fix-broken", "install"];

    /// <summary>Lists the repository indexes of apt, apk and dnf that are recent. Fails for each folder that a system lacks.</summary>
    public static IReadOnlyList<string> FindRecentLists { get; } =
    [
        "find",
        .. "/var/lib/apt/lists/ /var/cache/apk/ /var/cache/dnf/ /var/cache/libdnf5/ -maxdepth 3".Split(' '),
        .. "( -name *Release -o -name APKINDEX* -o -name repomd.xml )".Split(' '),
        "-mtime",
        $"-{MaxListAgeDays}",
    ];

    /// <summary>Without packages, lists the repositories.</summary>
    public static IReadOnlyList<string> ReadPolicy(params IEnumerable<string> packages) =>
        ["env", "LC_ALL=C", "apt-cache", "policy", .. packages];

    public static IReadOnlyList<string> Simulate(IReadOnlyList<string> arguments) =>
        ["env", "LC_ALL=C", "apt-get", "--simulate", "-y", .. arguments];

    /// <summary>Returns the arguments that upgrade all packages, or only the selected ones.</summary>
    public static IReadOnlyList<string> GetUpgradeArguments(bool allowRemoval, IReadOnlyList<string>? selection) =>
        (allowRemoval, selection) switch
        {
            (true, null) => ["dist-upgrade"],
            (false, null) => ["--with-new-pkgs", "upgrade"],
            (true, _) => [.. UpgradeSelected, "install", .. selection],
            (false, _) => [.. UpgradeSelected, "--no-remove", "install", .. selection],
        };

    /// <summary>Builds a command that runs apt-get as root, asks nothing, and is ended by the host at the limit.</summary>
    public static IReadOnlyList<string> Change(
        IReadOnlyList<string> arguments,
        bool usesSudo,
        TimeSpan limit,
        TimeSpan dpkgLockWait
    ) =>
        [
            .. GetLimiter(usesSudo, limit),
            // The sudo rule of every release allows apt-get with -y as its first argument.
            "apt-get",
            "-y",
            "-o",
            $"DPkg::Lock::Timeout={FormatSeconds(dpkgLockWait)}",
            // With a terminal, dpkg gets its own process group, which the time limit does not reach.
            "-o",
            "Dpkg::Use-Pty=0",
            "-o",
            "Dpkg::Options::=--force-confdef",
            "-o",
            "Dpkg::Options::=--force-confold",
            .. arguments,
        ];

    /// <summary>Like <see cref="Change"/>, for dpkg. It removes nothing else, and no package that another one needs.</summary>
    public static IReadOnlyList<string> PurgeWithDpkg(IReadOnlyList<string> packages, bool usesSudo, TimeSpan limit) =>
        [.. GetLimiter(usesSudo, limit), "dpkg", "--purge", .. packages];

    private static string[] GetLimiter(bool usesSudo, TimeSpan limit)
    {
        string[] limiter = usesSudo ? ["bash", "-c", SudoScript, "sudo-apt"] : ["timeout", "--kill-after=30"];
        return
        [
            "env",
            "LC_ALL=C",
            .. NodeSetupCommand.AptEnvironment.Select(variable => $"{variable.Name}={variable.Value}"),
            .. limiter,
            FormatSeconds(limit),
        ];
    }

    private static string FormatSeconds(TimeSpan time) => time.TotalSeconds.ToString("0", CultureInfo.InvariantCulture);

    private static string ReadSudoScript()
    {
        using var reader = new StreamReader(typeof(AptCommands).Assembly.GetManifestResourceStream("sudo-apt.sh")!);
        return reader.ReadToEnd();
    }
}
