using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Demo;
using Jarvis.Proxmox;

namespace Jarvis.Operations.Nodes;

/// <summary>Sends Wake-on-LAN packets to nodes.</summary>
internal sealed class NodeWaker(
    TargetResolver resolver,
    SshHostResolver hosts,
    IReadOnlyList<WakeOptions> configured,
    DemoSimulator demo
)
{
    /// <summary>Returns the MAC address in the configuration of Jarvis, or null.</summary>
    public string? FindConfiguredMac(string cluster, string node) =>
        GetOptions(cluster, node).Mac is { Length: > 0 } mac ? mac : null;

    /// <summary>Sends the packet from an online node, which is usually on the same network, and from this server.</summary>
    /// <param name="cluster">The node's cluster.</param>
    /// <param name="node">The node to wake.</param>
    /// <param name="knownMac">The address that Proxmox reported earlier, for a cluster in which no node answers.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="InvalidOperationException">No packet was sent.</exception>
    public async Task<(string Mac, string Sender)> SendAsync(
        LiveCluster cluster,
        string node,
        string? knownMac,
        CancellationToken cancellationToken
    )
    {
        var mac = FindConfiguredMac(cluster.Key, node);
        var reason = "";
        List<string> senders = [];
        try
        {
            var proxmoxMac = await resolver.GetClient(cluster).WakeNodeAsync(node, cancellationToken);
            senders.Add("another node");
            mac ??= proxmoxMac;
        }
        catch (ProxmoxException e)
        {
            reason =
                e.Kind is ProxmoxFailure.Forbidden || e.Reason is null ? e.Message : $"Proxmox reported: {e.Reason}";
        }

        mac ??= knownMac ?? "";
        if (
            FindDestination(cluster.Key, node) is { } destination
            && PhysicalAddress.TryParse(mac, out var macAddress)
            && macAddress.GetAddressBytes().Length == 6
        )
        {
            try
            {
                await MagicPacket.SendAsync(macAddress, destination, cancellationToken);
                senders.Add("this server");
            }
            catch (SocketException e)
            {
                reason = $"{reason} This server could not send it: {e.Message}".Trim();
            }
        }

        return senders.Count > 0
            ? (mac, string.Join(" and ", senders))
            : throw new InvalidOperationException(
                $"Could not send a Wake-on-LAN packet to {node}. "
                    + $"{reason} Set its MAC address in Proxmox (Node → System → Options) or in the Jarvis configuration "
                    + "(Wake:Nodes:0:Mac)."
            );
    }

    /// <summary>The MAC address of a simulated node could belong to a real machine, so its packet stays on loopback.</summary>
    private IPEndPoint? FindDestination(string cluster, string node)
    {
        var options = GetOptions(cluster, node);
        var destination = new IPEndPoint(IPAddress.Parse(options.Address), options.Port);
        if (!hosts.IsSimulated(cluster))
        {
            return destination;
        }

        if (demo.Simulates(cluster))
        {
            return demo.GetWakeEndpoint();
        }

        return IPAddress.IsLoopback(destination.Address) ? destination : null;
    }

    private WakeOptions GetOptions(string cluster, string node) =>
        configured.FirstOrDefault(options => options.Matches(cluster, node)) ?? new();
}
