using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Updates;

/// <summary>Alpine's package manager. Its repositories do not mark security updates.</summary>
internal sealed partial class ApkPackageProgram : GuestPackageProgram
{
    public override string Name => "apk";

    protected override IReadOnlyList<string> RefreshCommand => ["apk", "--wait", "300", "update"];

    [GeneratedRegex(
        @"^\( *[0-9]+/[0-9]+\) (?:Upgrading|Downgrading|Replacing|Installing) (?<name>[A-Za-z0-9][\w+.-]{0,100})\S* \((?:(?<old>\S+) -> )?(?<new>[^\s)]+)\)",
        RegexOptions.Multiline
    )]
    private static partial Regex Step { get; }

    /// <summary>A repository without an index is only a warning, and the system would look up to date.</summary>
    [GeneratedRegex("^WARNING: (?:opening|Ignoring) ", RegexOptions.Multiline)]
    private static partial Regex MissingIndex { get; }

    public override async Task<PendingUpgrade> ListAsync(AptHost host, CancellationToken cancellationToken)
    {
        var result = await host.QueryAsync(["apk", "upgrade", "--simulate"], cancellationToken);
        if (result.ExitCode != 0 || MissingIndex.IsMatch($"{result.Output}\n{result.Errors}"))
        {
            throw CreateListError(host, result);
        }

        var steps = Step.Matches(result.Output)
            .Select(match => new PackageStep(
                match.Groups["name"].Value,
                match.Groups["old"].Success ? match.Groups["old"].Value : null,
                match.Groups["new"].Value,
                IsSecurity: false
            ));
        return new([.. steps.DistinctBy(step => step.Package)], []);
    }

    public override IReadOnlyList<string> GetUpgradeCommand(bool securityOnly) =>
        ["apk", "--wait", "600", "--no-progress", "upgrade"];

    public override bool NeedsReboot(string package, bool isVm) =>
        isVm && package is "linux-lts" or "linux-virt" or "linux-stable" or "linux-edge";
}
