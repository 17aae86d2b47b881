using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads the QDevice for plans. Each node has its own connection, and the vote helps only connected nodes.</summary>
internal static class QDeviceReader
{
    /// <summary>Returns the worst status among the reachable nodes that are not ignored, or null without a QDevice.</summary>
    /// <exception cref="ProxmoxException">The node in use cannot be read.</exception>
    public static async Task<QDeviceStatus?> GetWorstQDeviceAsync(
        this ProxmoxClient client,
        IReadOnlyCollection<string> ignoredNodes,
        CancellationToken cancellationToken
    )
    {
        if (await client.GetQDeviceAsync(cancellationToken) is not { } status)
        {
            return null;
        }

        var responses = await Task.WhenAll(
            client.GetAddresses().Select(address => TryReadAsync(client, address, cancellationToken))
        );
        var worst = responses
            .OfType<NodeQDeviceStatus>()
            .Where(response => !ignoredNodes.Contains(response.Node ?? ""))
            .MinBy(response => response.Status?.IsConnected is true);
        return worst switch
        {
            null => status,
            { Status: null } => status with { State = $"daemon not running on {worst.Node}" },
            _ => worst.Status,
        };
    }

    private static async Task<NodeQDeviceStatus?> TryReadAsync(
        ProxmoxClient client,
        Uri address,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await client.GetQDeviceAtAsync(address, cancellationToken);
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }
}
