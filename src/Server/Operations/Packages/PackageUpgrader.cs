using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Hosts.Commands;
using Jarvis.Server.Hosts.Tools;

namespace Jarvis.Server.Operations.Packages;

/// <summary>A system that uses apt: a node, or a container that is reached through its node.</summary>
internal sealed record AptHost(NodeShell Shell, string DisplayName, IReadOnlyList<string> CommandPrefix)
{
    public static AptHost Create(NodeShell shell) => new(shell, shell.Node, []);

    public static AptHost Create(NodeShell shell, GuestHandle container) =>
        new(shell, container.DisplayName, ["pct", "exec", container.Vmid.ToString(CultureInfo.InvariantCulture), "--"]);

    public bool IsContainer => CommandPrefix.Count > 0;

    /// <summary>Builds a command for this system. Commands for a container always run as root on the node.</summary>
    public RemoteCommand CreateCommand(bool asRoot, params IReadOnlyList<string> program) =>
        new([.. CommandPrefix, .. program]) { AsRoot = asRoot || IsContainer };
}

/// <summary>
/// A package change. <c>Before</c> is null for a new package, and <c>After</c> is null for a removed one.
/// </summary>
public sealed record PackageStep(string Package, string? Before, string? After, bool IsSecurity);

/// <summary>
/// The result of an upgrade. <c>NeedsRestart</c> is null if it could not be determined. <c>LastWords</c> is the end of
/// apt's output.
/// </summary>
public sealed record UpgradeReport(
    string Cluster,
    string Where,
    IReadOnlyList<PackageStep> Packages,
    int NotShown,
    IReadOnlyList<string> KeptBack,
    string? Kernel,
    string? NewestKernel,
    bool? NeedsRestart,
    string LastWords
);

/// <summary>Plans and runs apt upgrades.</summary>
internal sealed partial class PackageUpgrader(NodeShellService shellService)
{
    private const int MaxListedPackages = 200;
    private static readonly TimeSpan UpgradeTimeout = TimeSpan.FromHours(2);
    private static readonly string[] UpgradeArguments =
    [
        "-y",
        "-o",
        "Dpkg::Options::=--force-confdef",
        "-o",
        "Dpkg::Options::=--force-confold",
        "dist-upgrade",
    ];

    /// <summary>
    /// A node cannot run guests without these packages. apt removes them if its repositories are inconsistent.
    /// </summary>
    private static readonly string[] EssentialPackages =
    [
        "proxmox-ve",
        "pve-manager",
        "pve-cluster",
        "qemu-server",
        "pve-container",
        "corosync",
    ];

    private const string StatusScript = """
        echo "runs $(uname -r)"; ls -1v /boot 2>/dev/null | sed -n 's/^vmlinuz-/has /p'
        [ ! -s /etc/kernel/proxmox-boot-pin ] || echo "has $(cat /etc/kernel/proxmox-boot-pin)"
        [ ! -e /run/reboot-required ] || echo asks; apt-mark showhold | sed 's/^/held /'
        """;

    /// <exception cref="WrongStateException">apt could not simulate the upgrade.</exception>
    public async Task<PendingUpgrade> SimulateAsync(AptHost host, CancellationToken cancellationToken)
    {
        if (shellService.GetUpgradeBlocker(host.Shell.Cluster, host.Shell.Node) is { } reason)
        {
            throw new WrongStateException($"Cannot upgrade packages on {host.Shell.Node}. {reason}");
        }

        var dryRun = await shellService.RunAsync(
            host.Shell,
            host.CreateCommand(false, ["apt-get", "--simulate", .. UpgradeArguments]),
            cancellationToken
        );
        return dryRun.ExitCode == 0
            ? ParseSimulation(dryRun.Output)
            : throw new WrongStateException(
                $"apt could not list the updates for {host.DisplayName}: {NodeShellService.Tail((dryRun.Errors + dryRun.Output).Trim())}"
            );
    }

    /// <summary>Simulates the upgrade and checks that it is safe.</summary>
    /// <exception cref="WrongStateException">
    /// The simulation failed, or apt would remove an essential package.
    /// </exception>
    public async Task<PendingUpgrade> CheckAsync(AptHost host, CancellationToken cancellationToken)
    {
        var pending = await SimulateAsync(host, cancellationToken);
        return pending.Removed.Select(s => s.Package).Intersect(EssentialPackages).ToList() is [_, ..] essential
            ? throw new WrongStateException(
                $"Cannot upgrade {host.DisplayName}: apt would remove {string.Join(", ", essential)}, which means that "
                    + $"its repositories are inconsistent."
            )
            : pending;
    }

    /// <exception cref="WrongStateException">There is nothing to upgrade, or the upgrade is not safe.</exception>
    public async Task<Plan> PlanAsync(AptHost host, CancellationToken cancellationToken)
    {
        var pending = await CheckAsync(host, cancellationToken);
        if (pending.Steps.Count == 0)
        {
            throw new WrongStateException(
                $"{host.DisplayName} has nothing to upgrade. Use "
                    + $"{(host.IsContainer ? "refresh_container_updates" : "refresh_updates")} to check for new updates."
            );
        }

        return new()
        {
            Summary =
                $"Upgrade {(pending.Steps.Count == 1 ? "1 package" : $"{pending.Steps.Count} packages")} on "
                + $"{host.DisplayName}{(pending.SecurityCount > 0 ? $", including {pending.SecurityCount} for security" : "")}.",
            Changes = GetChanges(pending),
            Warnings = GetWarnings(pending),
            Duration = "a few minutes",
            Binds = pending.Binds,
        };
    }

    public static IReadOnlyList<Change> GetChanges(PendingUpgrade? pending) =>
        [
            .. (pending?.Steps ?? [])
                .Take(MaxListedPackages)
                .Select(s => new Change(s.Package, s.Before, s.After ?? "removed")),
        ];

    public static IReadOnlyList<string> GetWarnings(PendingUpgrade? pending)
    {
        if (pending is null or { Steps.Count: 0 })
        {
            return [];
        }

        List<string> warnings = [.. pending.Removed.Select(s => $"{s.Package} will be removed.")];
        if (pending.Steps.Count > MaxListedPackages)
        {
            warnings.Add($"{pending.Steps.Count - MaxListedPackages} more packages are not listed here.");
        }

        if (pending.KeptBack.Count > 0)
        {
            warnings.Add($"These packages will be kept back: {string.Join(", ", pending.KeptBack)}.");
        }

        if (pending.IncludesKernel)
        {
            warnings.Add("The new kernel will take effect after the next reboot.");
        }

        warnings.Add(
            "Services that use these packages may restart. The upgrade cannot be cancelled once it has started."
        );
        return warnings;
    }

    /// <summary>Runs the upgrade and checks whether it requires a reboot.</summary>
    /// <exception cref="ShellFailedException">apt failed. The message includes its output.</exception>
    /// <exception cref="OutcomeUnknownException">The upgrade is still running and is no longer tracked.</exception>
    public async Task<UpgradeReport> RunAsync(AptHost host, ToolRun run, CancellationToken cancellationToken)
    {
        // The package lists may have changed since the approval.
        var pending = await CheckAsync(host, cancellationToken);
        if (pending.Binds.Except(run.Plan?.Binds ?? []).ToList() is [_, ..] unplanned)
        {
            throw new WrongStateException(
                $"Did not upgrade {host.DisplayName}: apt would make changes that were not in the plan: "
                    + $"{string.Join(", ", unplanned)}. Request the upgrade again."
            );
        }

        var result = await shellService.RunDetachedAsync(
            host.Shell,
            run,
            host.CreateCommand(true, ["apt-get", .. UpgradeArguments]) with
            {
                Timeout = UpgradeTimeout,
            },
            cancellationToken
        );
        await shellService.RefreshAsync(host.Shell);
        if (result.ExitCode != 0)
        {
            throw new ShellFailedException(
                $"apt failed to finish upgrading {host.DisplayName} ({result.ExitCode?.ToString(CultureInfo.InvariantCulture) ?? "terminated"}). "
                    + $"Output: {NodeShellService.Tail(result.Output.Trim())}"
            );
        }

        await run.RequireAsync(async token =>
            PackageReadBacks.CheckUpgraded(host.DisplayName, pending, await SimulateAsync(host, token))
        );
        var statusOutput = await ReadStatusAsync(host, cancellationToken);
        var status = (statusOutput ?? "")
            .Split('\n')
            .Select(l => l.Split(' ', 2))
            .Where(l => l.Length > 0)
            .ToLookup(l => l[0], l => l[^1]);
        var kernel = status["runs"].FirstOrDefault();
        // Compare only kernels of the same flavor: a node may have Debian's kernel installed beside the Proxmox one.
        var newest = status["has"].LastOrDefault(k => k.Split('-')[^1] == kernel?.Split('-')[^1]);
        return new(
            host.Shell.Cluster.Key,
            host.DisplayName,
            [.. pending.Steps.Take(MaxListedPackages)],
            Math.Max(0, pending.Steps.Count - MaxListedPackages),
            [.. pending.KeptBack.Union(status["held"])],
            host.IsContainer ? null : kernel,
            host.IsContainer ? null : newest,
            statusOutput is null
                ? null
                : status.Contains("asks") || (!host.IsContainer && newest is not null && newest != kernel),
            NodeShellService.Tail(result.Output.Trim())
        );
    }

    /// <summary>Returns null if the status cannot be read, which does not fail the upgrade.</summary>
    private async Task<string?> ReadStatusAsync(AptHost host, CancellationToken cancellationToken)
    {
        try
        {
            return (
                await shellService.RunCheckedAsync(
                    host.Shell,
                    host.CreateCommand(false, "sh", "-c", StatusScript),
                    cancellationToken
                )
            ).Output;
        }
        catch (Exception e) when (e is ShellFailedException or OutcomeUnknownException)
        {
            return null;
        }
    }

    internal static PendingUpgrade ParseSimulation(string output)
    {
        var lines = output.Split('\n');
        return new(
            [
                .. lines
                    .Select(l => StepPattern().Match(l))
                    .Where(m => m.Success)
                    .Select(m => new PackageStep(
                        m.Groups["name"].Value,
                        Value(m.Groups["old"]),
                        m.Groups["what"].Value == "Remv" ? null : Value(m.Groups["new"]),
                        m.Groups["from"].Value.Contains("Security", StringComparison.OrdinalIgnoreCase)
                    )),
            ],
            [
                .. lines
                    .SkipWhile(l => !l.Contains("kept back", StringComparison.Ordinal))
                    .Skip(1)
                    .TakeWhile(l => l.StartsWith(' '))
                    .SelectMany(l => l.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
            ]
        );

        static string? Value(Group group) => group.Success ? group.Value : null;
    }

    [GeneratedRegex(
        @"\A(?<what>Inst|Remv) (?<name>\S+)(?: \[(?<old>[^\]]+)\])?(?: \((?<new>\S{1,200})(?<from>[^)]{0,400})\))?"
    )]
    private static partial Regex StepPattern();
}
