using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Hosts;

/// <summary>Why a terminal cannot be opened. Part of a hub message, so it has no HTTP status.</summary>
public sealed record TerminalRefusal(string Code, string Message);

/// <summary>Resolves terminal targets and opens their connections.</summary>
internal sealed class TerminalConnector(
    LiveClusters clusters,
    SshHostResolver hosts,
    SshClientFactory clients,
    GuestConsoleConnector consoleConnector
)
{
    // Starts bash, or else sh, as a login shell. TERM is passed explicitly, because the container's default is for a
    // headless machine.
    private const string ContainerShellScript =
        "cd \"${HOME:-/root}\" 2>/dev/null; command -v bash >/dev/null 2>&1 && exec bash -l; exec sh -l";

    /// <param name="clusterKey">The cluster key.</param>
    /// <param name="target">
    /// <c>node/NAME</c>, <c>guest/VMID</c>, or <c>console/VMID</c> to use the Proxmox console even if SSH is available.
    /// </param>
    public Result<TerminalTarget, TerminalRefusal> Resolve(string clusterKey, string target)
    {
        if (clusters.Find(clusterKey) is not { } cluster)
        {
            return new TerminalRefusal(
                "CLUSTER_UNKNOWN",
                $"There is no cluster '{clusterKey}'. Available clusters: {string.Join(", ", clusters.All.Select(c => c.Key))}."
            );
        }

        return target.Split('/') switch
        {
            ["node", _] when AmbientScope.Current is not null => new TerminalRefusal(
                "OUT_OF_SCOPE",
                "An account with a limited scope cannot open a shell on a node."
            ),
            ["node", var name] when cluster.Current.Node(name) is { } node => new TerminalTarget(
                clusterKey,
                node.Name,
                null,
                node.Name
            ),
            ["guest", var id]
                when int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
                    && cluster.Current.Guest(vmid) is { } guest => ResolveGuest(clusterKey, guest, isConsole: false),
            ["console", var id]
                when int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
                    && cluster.Current.Guest(vmid) is { } guest => ResolveGuest(clusterKey, guest, isConsole: true),
            ["node" or "guest" or "console", var name] => new TerminalRefusal(
                "TARGET_UNKNOWN",
                $"There is no {(target.StartsWith("node", StringComparison.Ordinal) ? "node" : "guest")} {name} in {clusterKey}."
            ),
            _ => new TerminalRefusal("BAD_TARGET", "The target must be 'node/NAME', 'guest/VMID' or 'console/VMID'."),
        };
    }

    /// <summary>Resolves the target of a graphical console.</summary>
    public Result<TerminalTarget, TerminalRefusal> ResolveScreen(string clusterKey, int vmid)
    {
        var result = Resolve(clusterKey, string.Create(CultureInfo.InvariantCulture, $"console/{vmid}"));
        return result.Value is { } target && clusters.Find(clusterKey)?.Current.Guest(vmid) is { } guest
            ? target with
            {
                Title = ResourceRef.FormatGuest(guest.Name, vmid),
            }
            : result;
    }

    /// <summary>Whether the terminal uses SSH, and SSH has been turned off since it was opened.</summary>
    public bool HasLostAccess(TerminalTarget target) =>
        !target.IsConsole && !hosts.IsSimulated(target.Cluster) && hosts.Find(target.Cluster, target.Node) is null;

    /// <exception cref="SshFailedException">
    /// The shell cannot be opened. The message gives the cause and the next step.
    /// </exception>
    /// <exception cref="ConsoleRefusedException">The console cannot be opened.</exception>
    public async Task<ITerminalConnection> OpenAsync(TerminalTarget target, int columns, int rows)
    {
        if (target.IsConsole)
        {
            return await consoleConnector.OpenAsync(target, columns, rows);
        }

        var host = hosts.Get(target.Cluster, target.Node);
        var containerCommand = target.Vmid is { } vmid
            ? new RemoteCommand(
                "pct",
                "exec",
                vmid.ToString(CultureInfo.InvariantCulture),
                "--",
                "env",
                $"TERM={RemoteShell.TerminalType}",
                "sh",
                "-c",
                ContainerShellScript
            )
            {
                AsRoot = true,
            }
            : null;
        return new ShellConnection(
            await RemoteShell.OpenAsync(clients, host, containerCommand, columns, rows),
            target.Node
        );
    }

    /// <summary>
    /// A container is entered through its node if SSH is configured there. VMs, simulated guests and all other
    /// containers use the console.
    /// </summary>
    private Result<TerminalTarget, TerminalRefusal> ResolveGuest(string clusterKey, GuestView guest, bool isConsole)
    {
        if (guest.Status is not GuestStatus.Running)
        {
            return new TerminalRefusal(
                "NOT_RUNNING",
                $"{guest.Name} {(guest.Status is GuestStatus.Paused ? "is paused. Resume it" : "is not running. Start it")} first."
            );
        }

        isConsole |=
            guest.Type is GuestType.Vm || hosts.IsSimulated(clusterKey) || hosts.Find(clusterKey, guest.Node) is null;
        return new TerminalTarget(
            clusterKey,
            guest.Node,
            guest.Vmid,
            $"{guest.DisplayName}{(isConsole ? " console" : "")}",
            isConsole
        );
    }
}
