using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Updates;

/// <summary>The package manager of Fedora, RHEL and their derivatives.</summary>
internal sealed partial class DnfPackageProgram : GuestPackageProgram
{
    private const int UpdatesAvailable = 100;

    /// <summary>By default dnf skips a repository that it cannot read, and the system would look up to date.</summary>
    private static readonly string[] Dnf = ["env", "LC_ALL=C", "dnf", "-y", "--setopt=*.skip_if_unavailable=false"];

    private static readonly string[] CorePackages = ["glibc", "systemd", "dbus", "dbus-broker", "dbus-daemon"];
    private static readonly string[] KernelPackages = ["kernel", "kernel-core", "kernel-rt", "kernel-uek"];

    public override string Name => "dnf";

    protected override IReadOnlyList<string> RefreshCommand => [.. Dnf, "--quiet", "--refresh", "makecache"];

    /// <summary>dnf wraps the row of a long name, and indents the packages that a row makes obsolete.</summary>
    [GeneratedRegex(
        @"^(?<name>[A-Za-z0-9][\w+.-]{0,200})\.[a-z0-9_]+\s+(?<version>[0-9A-Za-z][\w:.+~^]*-[\w.+~^]+)\s+\S+ *$",
        RegexOptions.Multiline
    )]
    private static partial Regex Row { get; }

    public override async Task<PendingUpgrade> ListAsync(AptHost host, CancellationToken cancellationToken)
    {
        var all = await CheckAsync(host, [], cancellationToken);
        var security = all.Count == 0 ? [] : await CheckAsync(host, ["--security"], cancellationToken);
        return new(
            [.. all.Select(step => step with { IsSecurity = security.Exists(s => s.Package == step.Package) })],
            []
        );
    }

    public override IReadOnlyList<string> GetUpgradeCommand(bool securityOnly) =>
        securityOnly ? [.. Dnf, "upgrade", "--security"] : [.. Dnf, "upgrade"];

    public override bool NeedsReboot(string package, bool isVm) =>
        CorePackages.Contains(package) || (isVm && KernelPackages.Contains(package));

    private async Task<List<PackageStep>> CheckAsync(AptHost host, string[] filter, CancellationToken cancellationToken)
    {
        var result = await host.QueryAsync(
            [.. Dnf, "--quiet", "--cacheonly", "check-update", .. filter],
            cancellationToken
        );
        List<PackageStep> steps =
        [
            .. Row.Matches(result.Output)
                .Select(row => new PackageStep(
                    row.Groups["name"].Value,
                    "installed",
                    row.Groups["version"].Value,
                    false
                ))
                .DistinctBy(step => step.Package),
        ];
        return result.ExitCode == (steps.Count > 0 ? UpdatesAvailable : 0)
            ? steps
            : throw CreateListError(host, result);
    }
}
