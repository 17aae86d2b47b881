using System.Text.RegularExpressions;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using GuestStatus = Jarvis.Proxmox.Wire.GuestStatus;

namespace Jarvis.Server.Operations.Migration;

/// <summary>Checks a migration to a node with older software. QEMU cannot run a machine version newer than itself.</summary>
internal static partial class MigrationVersionRules
{
    /// <summary>Returns the warnings for the plan.</summary>
    /// <exception cref="WrongStateException">The target cannot run the VM's current machine version.</exception>
    public static async Task<IReadOnlyList<PlanWarning>> CheckAsync(
        GuestHandle handle,
        string target,
        GuestStatus status,
        GuestConfig config,
        CancellationToken cancellationToken
    )
    {
        var sourceRelease = await ReadReleaseAsync(handle, handle.Guest.Node, cancellationToken);
        var targetRelease = await ReadReleaseAsync(handle, target, cancellationToken);
        var name = handle.Guest.DisplayName;
        List<PlanWarning> warnings = [];
        if (targetRelease?.Major < sourceRelease?.Major)
        {
            warnings.Add(
                $"{target} runs Proxmox VE {targetRelease}, which is older than {sourceRelease} on {handle.Guest.Node}. "
                    + $"Proxmox does not support migration to an older major version, so it may fail, or {name} may not start there."
            );
        }

        // A running VM keeps its machine version. A stopped one gets the node's newest unless its settings name one.
        var isRunning = status.Status == "running";
        var machine = isRunning ? status.RunningMachine : config["machine"];
        if (handle.Type is not GuestType.Qemu || ParseVersion(machine) is not { } required)
        {
            return warnings;
        }

        var qemu = await ReadQemuAsync(handle, target, cancellationToken) ?? GetLastQemu(targetRelease);
        if (qemu is null || qemu >= required)
        {
            return warnings;
        }

        var reason = $"it uses machine version {required}, and the older QEMU on {target} supports at most {qemu}";
        if (isRunning)
        {
            throw new WrongStateException(
                $"Cannot migrate {name} to {target} while it runs: {reason}. Upgrade {target}, or shut the VM down first.",
                "target_node"
            );
        }

        warnings.Add(
            $"{name} cannot start on {target}: {reason}. Upgrade {target}, or lower the VM's machine version."
        );
        return warnings;
    }

    /// <summary>Reads 10.1 from a machine type such as <c>pc-q35-10.1+pve0</c> or a package version such as <c>10.1.2-3</c>.</summary>
    internal static Version? ParseVersion(string? text) =>
        Version.TryParse(MajorMinor().Match(text ?? "").Value, out var version) ? version : null;

    /// <summary>The last QEMU of each finished Proxmox VE release, for a node whose packages cannot be read.</summary>
    private static Version? GetLastQemu(Version? release) =>
        release?.Major switch
        {
            7 => new(7, 2),
            8 => new(9, 2),
            _ => null,
        };

    private static async Task<Version?> ReadReleaseAsync(
        GuestHandle handle,
        string node,
        CancellationToken cancellationToken
    )
    {
        var (release, _) = await OptionalPlanRead.TryAsync(
            token => NodeRelease.GetAsync(handle.Client, node, token),
            OptionalPlanRead.Timeout,
            handle.Client.TimeoutClock,
            cancellationToken
        );
        return release ?? ParseVersion(handle.Cluster.Current.Node(node)?.Version);
    }

    private static async Task<Version?> ReadQemuAsync(
        GuestHandle handle,
        string node,
        CancellationToken cancellationToken
    )
    {
        var (packages, _) = await OptionalPlanRead.TryAsync(
            token => handle.Client.GetPackageVersionsAsync(node, token),
            OptionalPlanRead.Timeout,
            handle.Client.TimeoutClock,
            cancellationToken
        );
        // Proxmox reports the installed version as the old one.
        return ParseVersion(packages?.FirstOrDefault(package => package.Package == "pve-qemu-kvm")?.OldVersion);
    }

    [GeneratedRegex(@"[0-9]+\.[0-9]+")]
    private static partial Regex MajorMinor();
}
