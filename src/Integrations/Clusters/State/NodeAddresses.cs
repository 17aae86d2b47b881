using System.Collections.Concurrent;
using System.Net;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>The IP address that Proxmox last reported for each node of a cluster.</summary>
internal sealed class NodeAddresses
{
    private readonly ConcurrentDictionary<string, string> _addresses = new(StringComparer.Ordinal);

    public string? Find(string node) => _addresses.GetValueOrDefault(node);

    public void Update(IReadOnlyList<ClusterStatusRow> status)
    {
        foreach (var row in status)
        {
            if (row is { Type: "node", Name: { } name, Ip: { } address } && IPAddress.TryParse(address, out _))
            {
                _addresses[name] = address;
            }
        }
    }
}
