using Jarvis.Proxmox;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Operations.Migration;

/// <summary>The memory that a node can give to guests. Proxmox counts the ZFS ARC as used, but the ARC shrinks on demand.</summary>
/// <param name="Bytes">Free memory plus the ARC; null if the node's memory is unknown.</param>
/// <param name="IsEstimate">The node uses ZFS and does not report its ARC size, so <paramref name="Bytes"/> is an upper bound.</param>
internal sealed record MemoryHeadroom(long? Bytes, bool IsEstimate)
{
    /// <summary>Reads the ARC size only if the free memory is less than <paramref name="needed"/>.</summary>
    public static async Task<MemoryHeadroom> GetAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        NodeView node,
        long? needed,
        CancellationToken cancellationToken
    )
    {
        var free = node.MaxMemory - node.Memory;
        if (!(needed > free))
        {
            return new(free, false);
        }

        // All guests use the node's memory, including those outside the caller's scope.
        var view = cluster.Unfiltered.View;
        return Calculate(
            node,
            await ReadArcSizeAsync(client, node.Name, cancellationToken),
            view.Storages.Any(s => s is { Missing: false, Type: "zfspool" } && s.Node == node.Name),
            view.Guests.Where(g => g.Node == node.Name && g.MayBeRunning()).Sum(g => g.Memory ?? 0)
        );
    }

    internal static MemoryHeadroom Calculate(NodeView node, long? arcSize, bool usesZfs, long guestMemory)
    {
        if (node is not { Memory: { } used, MaxMemory: { } total })
        {
            return new(null, false);
        }

        if (arcSize is not null || !usesZfs)
        {
            return new(total - used + Math.Min(arcSize ?? 0, used), false);
        }

        // The ARC is at most what the guests do not use, and by default at most half of the memory.
        return new(total - used + Math.Clamp(used - guestMemory, 0, total / 2), true);
    }

    private static async Task<long?> ReadArcSizeAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // The node's graphs have arcsize from Proxmox VE 9.
            var points = await client.GetNodeRrdAsync(node, RrdSpan.Hour, RrdFold.Average, cancellationToken);
            return (long?)points.LastOrDefault(p => p.ArcSize is not null)?.ArcSize;
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }
}
