using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Explains status 595, which a node returns when it cannot forward a request to the target node.</summary>
internal static class UnreachableNodeError
{
    /// <summary>Returns null for any other failure.</summary>
    public static string? Describe(ProxmoxException failure)
    {
        if (
            failure.Status != 595
            || failure.Path?.Split('/', StringSplitOptions.RemoveEmptyEntries) is not ["nodes", var node, ..]
        )
        {
            return null;
        }

        var reason = string.IsNullOrEmpty(failure.Reason) ? "" : $" ({failure.Reason})";
        return $"Node {node} is unreachable{reason}. Check that it is running and connected to the network.";
    }
}
