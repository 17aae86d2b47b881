using System.Net;
using System.Net.Sockets;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>Refuses the network changes that are certain to cut off a node, or whose failure the timer cannot repair.</summary>
internal sealed class LockoutGuard(TargetResolver resolver, SshHostResolver hosts)
{
    /// <summary>Explains how to disarm the watchdog of a node.</summary>
    public async Task<WrongStateException> RefuseWatchdogAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var status = await resolver.GetClient(cluster).GetHaStatusAsync(cancellationToken);
        List<string> commands = [$"ha-manager crm-command node-maintenance enable {node}"];
        if (status.Any(row => row.Type is "master" && row.Node == node))
        {
            // The HA manager keeps its own watchdog in maintenance mode, until another node takes over its role.
            commands.Add("systemctl restart pve-ha-crm");
        }

        return new WrongStateException(
            $"The HA watchdog of {node} is armed, and would reset the node before a bad change is reverted. "
                + $"To put it into maintenance mode first, run this there as root: {string.Join(" && ", commands)}"
        ).WithFixCommands(commands);
    }

    /// <summary>In a cluster that needs this node's vote, its loss would make the watchdogs of the other nodes fire.</summary>
    public async Task RequireNoFencingAsync(LiveCluster cluster, string node, CancellationToken cancellationToken)
    {
        if (cluster.Current.View.Nodes.Count < 2)
        {
            return;
        }

        var client = resolver.GetClient(cluster);
        var armed = (await client.GetHaStatusAsync(cancellationToken))
            .Where(row => row.Type is "lrm" or "master" && row.Node != node)
            .FirstOrDefault(row => row.Status?.Contains("(active", StringComparison.Ordinal) is true);
        if (armed is null)
        {
            return;
        }

        var votes = await QuorumVotes.ReadAsync(client, cluster, new HashSet<string> { node }, cancellationToken);
        if (votes.Remaining < votes.Needed)
        {
            throw new WrongStateException(
                $"If the change cuts off {node}, the cluster loses quorum, and the HA watchdog resets {armed.Node}. "
                    + "Bring all nodes online first, or add a QDevice."
            )
            {
                Cause = CauseCode.NoQuorum,
            };
        }
    }

    /// <param name="cluster">The cluster.</param>
    /// <param name="change">The change.</param>
    /// <param name="dropped">The addresses that Proxmox drops when it writes the file.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    public async Task RequireAddressesAsync(
        LiveCluster cluster,
        NetworkChange change,
        IEnumerable<string> dropped,
        CancellationToken cancellationToken
    )
    {
        var removed = change
            .Before.Addresses.Concat(dropped.Select(IPAddress.Parse))
            .Except(change.KeptAddresses)
            .ToList();
        if (removed.Count == 0)
        {
            return;
        }

        var client = resolver.GetClient(cluster);
        var members = await client.GetJsonAsync("/cluster/config/nodes", [], [], cancellationToken);
        var corosyncLinks =
            from member in members.EnumerateArray()
            from field in member.EnumerateObject()
            where field.Name.StartsWith("ring", StringComparison.Ordinal)
            select (Host: (string?)field.Value.ToString(), User: "Corosync uses");
        (string? Host, string User)[] uses =
        [
            .. corosyncLinks,
            (hosts.Find(cluster.Key, change.Node)?.Address, "Jarvis uses for SSH"),
            .. client.Statistics.Endpoints.Select(endpoint =>
                ((string?)endpoint.Endpoint.IdnHost, "Jarvis uses for the API")
            ),
            (cluster.NodeAddresses.Find(change.Node), "Proxmox uses for the node's name"),
        ];
        foreach (var (host, user) in uses.Where(use => use.Host is not null))
        {
            if ((await ResolveAsync(client, host!, cancellationToken)).FirstOrDefault(removed.Contains) is { } address)
            {
                throw NetworkConfig.Invalid(
                    $"The change would remove the address {address} from {change.Node}, which {user}. "
                        + "Keep the address, or move it to another interface in the same change."
                );
            }
        }
    }

    /// <summary>A name that only the nodes can resolve is left to the timer.</summary>
    private static async Task<IPAddress[]> ResolveAsync(
        ProxmoxClient client,
        string host,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var (addresses, _) = await OptionalPlanRead.TryAsync(
                token => Dns.GetHostAddressesAsync(host, token),
                OptionalPlanRead.Timeout,
                client.TimeoutClock,
                cancellationToken
            );
            return addresses ?? [];
        }
        catch (Exception e) when (e is SocketException or ArgumentException)
        {
            return [];
        }
    }
}
