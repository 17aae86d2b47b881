using System.Globalization;
using Jarvis.Server.Cluster;
using Jarvis.Server.Ssh;

namespace Jarvis.Server.Terminal;

/// <summary>Why there is no terminal, in a word for programs and in a sentence for people.</summary>
public sealed record TerminalRefusal(string Code, string Message);

/// <summary>Finds where a terminal goes, and what begins there.</summary>
internal sealed class TerminalPlaces(LiveClusters clusters, SshHosts hosts, SshClients clients, Consoles consoles)
{
    // What the container has, as the container sets it up; its own TERM is that of a machine without a screen.
    private const string Shell =
        "cd \"${HOME:-/root}\" 2>/dev/null; command -v bash >/dev/null 2>&1 && exec bash -l; exec sh -l";

    /// <param name="key">The cluster's.</param>
    /// <param name="target"><c>node/NAME</c>, <c>guest/VMID</c>, or <c>console/VMID</c> for what Proxmox has of it where SSH would lead there, too.</param>
    public (TerminalPlace? Place, TerminalRefusal? Refusal) Find(string key, string target)
    {
        if (clusters.Find(key) is not { } cluster)
        {
            return (
                null,
                new(
                    "CLUSTER_UNKNOWN",
                    $"No cluster has the key '{key}'; there are: {string.Join(", ", clusters.All.Select(c => c.Key))}."
                )
            );
        }

        return target.Split('/') switch
        {
            ["node", var name] when cluster.Current.Node(name) is { } node => (
                new(key, node.Name, null, node.Name),
                null
            ),
            ["guest", var id]
                when int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
                    && cluster.Current.Guest(vmid) is { } guest => On(key, guest, isConsole: false),
            ["console", var id]
                when int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
                    && cluster.Current.Guest(vmid) is { } guest => On(key, guest, isConsole: true),
            ["node" or "guest" or "console", var name] => (
                null,
                new(
                    "TARGET_UNKNOWN",
                    $"There is no {(target.StartsWith("node", StringComparison.Ordinal) ? "node" : "guest")} {name} in {key}."
                )
            ),
            _ => (null, new("BAD_TARGET", "A terminal is opened on 'node/NAME', 'guest/VMID' or 'console/VMID'.")),
        };
    }

    /// <exception cref="SshFailedException">There is none to be had; the message says why and what to do.</exception>
    /// <exception cref="ConsoleRefusedException">As above, of a console.</exception>
    public async Task<ITerminalLine> OpenAsync(TerminalPlace place, int columns, int rows)
    {
        if (place.IsConsole)
        {
            return await consoles.OpenAsync(place, columns, rows);
        }

        var host = hosts.Get(place.Cluster, place.Node);
        var inside = place.Vmid is { } vmid
            ? new RemoteCommand(
                "pct",
                "exec",
                vmid.ToString(CultureInfo.InvariantCulture),
                "--",
                "env",
                $"TERM={RemoteShell.Kind}",
                "sh",
                "-c",
                Shell
            )
            {
                AsRoot = true,
            }
            : null;
        return new ShellLine(await RemoteShell.OpenAsync(clients, host, inside, columns, rows), place.Node);
    }

    /// <summary>Into a container through its node where SSH leads there; else, for all virtual machines and what is simulated, the console.</summary>
    private (TerminalPlace?, TerminalRefusal?) On(string key, GuestView guest, bool isConsole)
    {
        if (guest.Status is not GuestStatus.Running)
        {
            return (
                null,
                new(
                    "NOT_RUNNING",
                    $"{guest.Name} {(guest.Status is GuestStatus.Paused ? "stands still; let it go on" : "does not run; start it")} first."
                )
            );
        }

        isConsole |= guest.Type is GuestType.Vm || hosts.IsSimulated(key) || hosts.Find(key, guest.Node) is null;
        return (
            new(key, guest.Node, guest.Vmid, $"{guest.Name} ({guest.Vmid}){(isConsole ? " console" : "")}", isConsole),
            null
        );
    }
}
