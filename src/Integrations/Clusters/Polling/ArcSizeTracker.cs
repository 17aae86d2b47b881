using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>The size of each node's ZFS cache (ARC). Proxmox counts it as used memory and reports it separately only in
/// the node's RRD data, from version 9 on. Used by one poller loop.</summary>
internal sealed class ArcSizeTracker(TimeProvider clock)
{
    private const double MinMemoryShare = 0.5;
    private const double HighMemoryShare = 0.8;
    private const double MaxMemoryChange = 0.2;
    private const int MaxPointAgeSeconds = 300;
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MaxWaitForFirstRead = TimeSpan.FromMinutes(3);
    private readonly Dictionary<string, (long? Bytes, Freshness Age)> _sizes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Freshness> _neededSince = new(StringComparer.Ordinal);

    /// <summary>Whether the size is worth a call.</summary>
    public static bool IsNeeded(NodeView node) =>
        node.Memory >= node.MaxMemory * MinMemoryShare && node.Version is not ['6' or '7' or '8', '.', ..];

    public static bool IsUrgent(NodeView node) => node.Memory >= node.MaxMemory * HighMemoryShare;

    public static RrdPoint? FindLatest(IReadOnlyList<RrdPoint> points)
    {
        // The newest rows may be empty until their interval is complete.
        var newest = points.Max(p => (long?)p.Time);
        return points.Where(p => p.ArcSize >= 0 && newest - p.Time <= MaxPointAgeSeconds).MaxBy(p => p.Time);
    }

    public void Record(NodeView node, IReadOnlyList<RrdPoint> points)
    {
        var point = FindLatest(points);
        if (
            node is { Memory: { } used, MaxMemory: { } total }
            && point?.MemUsed is { } usedAtPoint
            && Math.Abs(used - usedAtPoint) > total * MaxMemoryChange
        )
        {
            // The point is from before a large change in memory use, so the cache may have shrunk since.
            return;
        }

        _sizes[node.Name] = ((long?)point?.ArcSize, Freshness.FromNow(clock));
    }

    public ClusterView ApplyTo(ClusterView view)
    {
        var nodes = view.Nodes.Select(ApplyTo).Select(node => WithEstimate(view, node)).ToList();
        return nodes.SequenceEqual(view.Nodes) ? view : view with { Nodes = nodes };
    }

    private static NodeView WithEstimate(ClusterView view, NodeView node)
    {
        var isNeeded = !node.IsArcPending && node.Memory >= node.MaxMemory * MinMemoryShare;
        return node with { EstimatedArcSize = isNeeded ? MemoryHeadroom.EstimateArc(view, node) : null };
    }

    private NodeView ApplyTo(NodeView node)
    {
        if (!IsNeeded(node))
        {
            _sizes.Remove(node.Name);
            _neededSince.Remove(node.Name);
            return node with { ArcSize = null, IsArcPending = false };
        }

        if (_sizes.TryGetValue(node.Name, out var size))
        {
            return node with { ArcSize = size.Age.IsWithin(MaxAge) ? size.Bytes : null, IsArcPending = false };
        }

        _neededSince.TryAdd(node.Name, Freshness.FromNow(clock));
        return node with { IsArcPending = _neededSince[node.Name].IsWithin(MaxWaitForFirstRead) };
    }
}
