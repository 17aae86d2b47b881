using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The memory that a node can give to guests. Proxmox counts the ZFS ARC as used, but the ARC shrinks on demand. Pages
/// that KSM shares or a balloon has returned are not part of the used memory.
/// </summary>
/// <param name="Bytes">Free memory plus the ARC; null if the node's memory is unknown.</param>
/// <param name="IsEstimate">The node uses ZFS and does not report its ARC size, so <paramref name="Bytes"/> is an upper bound.</param>
internal sealed record MemoryHeadroom(long? Bytes, bool IsEstimate)
{
    [Limit("Memory that a new or migrated guest must leave free on its node, or a sixteenth if that is less")]
    private const long MaxReserve = 1L << 30;

    /// <summary>ZFS shrinks its cache to keep about a thirty-second of the memory free.</summary>
    [Limit("Memory usage of a node from which a ZFS cache of unknown size counts as used")]
    private const double ExhaustedShare = 0.97;

    [Limit("Swap usage of a node from which a ZFS cache of unknown size counts as used")]
    private const double SwappingShare = 0.5;

    /// <summary>The part of <see cref="Bytes"/> that the node should keep for itself: 1 GiB, or a sixteenth of a small node.</summary>
    public long Reserve { get; init; } = MaxReserve;

    /// <summary>The part of <see cref="Bytes"/> that is free without the ARC.</summary>
    public long Free { get; init; }

    /// <summary>The memory that a running guest takes on its node, which can exceed what its balloon driver reports.</summary>
    public static long? GetUsage(GuestView guest) => guest.MemoryHost ?? guest.Memory;

    /// <summary>A lower bound that takes an unknown ARC as empty.</summary>
    public static MemoryHeadroom FromPolledArc(NodeView node) => Calculate(node, node.ArcSize, usesZfs: false, 0);

    /// <summary>Uses only the polled state, which has the ARC size of nodes that use at least half their memory.</summary>
    /// <param name="view">The unfiltered state: guests outside a caller's scope use the node's memory too.</param>
    /// <param name="node">The node.</param>
    public static MemoryHeadroom FromState(ClusterView view, NodeView node) =>
        Calculate(
            node,
            node.ArcSize,
            view.Storages.Any(s => s is { Missing: false, Type: "zfspool" } && s.Node == node.Name),
            view.Guests.Where(g => g.Node == node.Name && g.MayBeRunning()).Sum(g => GetUsage(g) ?? 0)
        );

    /// <summary>
    /// Returns the part of the used memory that is probably ARC, for a ZFS node that does not report it. The node's own
    /// reserve is not. Null if the node shows that no cache is giving way: its memory is exhausted, or it swaps heavily.
    /// </summary>
    public static long? EstimateArc(ClusterView view, NodeView node)
    {
        var headroom = FromState(view, node);
        var isUnderPressure =
            node.Memory >= node.MaxMemory * ExhaustedShare || node.Swap > node.MaxSwap * SwappingShare;
        return headroom is { IsEstimate: true, Bytes: { } available } && !isUnderPressure
            ? Math.Max(0, available - headroom.Free - headroom.Reserve)
            : null;
    }

    /// <summary>Reads the ARC size if the poller does not have it and <paramref name="needed"/> does not fit without it.</summary>
    public static async Task<MemoryHeadroom> GetAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        NodeView node,
        long? needed,
        CancellationToken cancellationToken
    )
    {
        var known = FromPolledArc(node);
        if (node.ArcSize is not null || !known.IsTooSmallFor(needed))
        {
            return known;
        }

        var arcSize = await ReadArcSizeAsync(client, node.Name, cancellationToken);
        return FromState(cluster.Unfiltered.View, node with { ArcSize = arcSize });
    }

    /// <summary>Whether guests of this size would leave the node less than its reserve. False if either is unknown.</summary>
    public bool IsTooSmallFor(long? needed) => needed > 0 && needed > Bytes - Reserve;

    /// <summary>For example "8 GiB of memory available, of which the node needs 1 GiB".</summary>
    public string Describe() =>
        Bytes > Reserve
            ? $"{Sizes.FormatGib(Bytes)} of memory available, of which the node needs {Sizes.FormatGib(Reserve)}"
            : $"{Sizes.FormatGib(Bytes)} of memory available";

    /// <summary>Describes the memory that remains after guests take <paramref name="needed"/>. It is only a note if they fit.</summary>
    public PlanWarning DescribeUse(string node, long needed)
    {
        var use = new MemoryUse(this, node, needed);
        return use.Describe() with { Uses = use };
    }

    internal static MemoryHeadroom Calculate(NodeView node, long? arcSize, bool usesZfs, long guestMemory)
    {
        if (node is not { Memory: { } used, MaxMemory: { } total })
        {
            return new(null, false);
        }

        // An unknown ARC is at most what the guests do not use, and by default at most half of the memory.
        var isEstimate = arcSize is null && usesZfs;
        var arc = isEstimate ? Math.Clamp(used - guestMemory, 0, total / 2) : arcSize;
        return new((node with { ArcSize = arc }).AvailableMemory(), isEstimate)
        {
            Reserve = Math.Min(MaxReserve, total / 16),
            Free = total - used,
        };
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

    private sealed record MemoryUse(MemoryHeadroom Headroom, string Node, long Bytes)
        : ResourceUse($"memory of {Node}", Bytes)
    {
        public override PlanWarning Describe()
        {
            if (Headroom.Bytes is not { } available)
            {
                return PlanWarning.Note($"The free memory of {Node} is unknown.");
            }

            var needed = Sizes.FormatGib(Bytes);
            if (Headroom.IsTooSmallFor(Bytes))
            {
                return $"{Node} has only {Headroom.Describe()}. This can take up to {needed}.";
            }

            // Without the size of the ARC, only the free memory is certain.
            var certain = Headroom.IsEstimate ? Headroom.Free : available;
            var kind =
                certain > Headroom.Free ? "available, including its ZFS cache" : "free, not counting any ZFS cache";
            return Bytes > certain - Headroom.Reserve
                ? $"{Node} reports {Sizes.FormatGib(certain)} of free memory, and this can take up to {needed}. "
                    + "It fits only if the ZFS cache (ARC), whose size is unknown, frees enough."
                : PlanWarning.Note($"{Node} will have at least {Sizes.FormatGib(certain - Bytes)} of memory {kind}.");
        }
    }
}
