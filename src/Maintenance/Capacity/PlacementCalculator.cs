using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Capacity;

/// <summary>The nodes, best first.</summary>
public sealed record GuestPlacement(IReadOnlyList<NodeFit> Items);

/// <summary>Whether a guest fits on a node. <c>Fits</c> is null if that is unknown.</summary>
public sealed record NodeFit(string Cluster, string Node, bool? Fits)
{
    /// <summary>Free memory plus the ZFS cache. A guest fits if it leaves the node a reserve of this.</summary>
    [Unit(UnitKind.Bytes)]
    public long? AvailableMemoryBytes { get; init; }

    /// <summary>The storage with the most free space, if a disk size was given and fits.</summary>
    public string? Storage { get; init; }
    public IReadOnlyList<string> Problems { get; init; } = [];
    public IReadOnlyList<string> Warnings { get; init; } = [];
}

internal sealed record GuestDemand(long MemoryBytes, int? Cores, long? DiskBytes, bool IsContainer)
{
    public const int MaxMemoryMib = 1 << 26;
    public const int MaxCores = 8_192;
    public const int MaxDiskGib = 1 << 20;
}

/// <summary>Checks a guest's size against a node's memory, CPUs and storages.</summary>
internal static class PlacementCalculator
{
    public static NodeFit Check(
        ClusterView view,
        NodeView node,
        MemoryHeadroom headroom,
        GuestDemand size,
        bool isInMaintenance = false
    )
    {
        if (node.Status is NodeStatus.Offline && view.Header.UnreachableSince is null)
        {
            return new(view.Key, node.Name, false) { Problems = ["offline"] };
        }

        if (headroom.Bytes is not { } available)
        {
            return new(view.Key, node.Name, null) { Problems = ["no data"] };
        }

        List<string> problems = isInMaintenance ? ["in HA maintenance mode"] : [];
        if (headroom.IsTooSmallFor(size.MemoryBytes))
        {
            problems.Add($"only {headroom.Describe()}");
        }

        // Only the size of the guest is known, so the other requirements do not apply yet.
        var settings = new Dictionary<string, string> { ["cores"] = PlanText.FormatNumber(size.Cores ?? 1) };
        var guest = new GuestNeeds(!size.IsContainer, settings);
        problems.AddRange(
            GuestRequirements
                .Check(guest, new(view, node.Name))
                .Where(unmet => unmet.IsCertain)
                .Select(unmet => unmet.Reason)
        );

        var storage = size.DiskBytes is null ? null : FindLargestStorage(view, node, size.IsContainer);
        var hasSpace = size.DiskBytes <= storage?.Free;
        if (size.DiskBytes is not null && !hasSpace)
        {
            problems.Add($"no storage with {Sizes.Format(size.DiskBytes)} free");
        }

        if (view.Header.Quorate is false)
        {
            problems.Add("the cluster has no quorum");
        }

        return new(view.Key, node.Name, problems.Count == 0)
        {
            AvailableMemoryBytes = available,
            Storage = hasSpace ? storage?.Name : null,
            Problems = problems,
            Warnings = problems.Count == 0 ? [.. GetWarnings(view, node, headroom, size)] : [],
        };
    }

    private static StorageView? FindLargestStorage(ClusterView view, NodeView node, bool isContainer) =>
        view.Storages.Where(s => s.CanStore(node.Name, isContainer ? "rootdir" : "images")).MaxBy(s => s.Free);

    private static IEnumerable<string> GetWarnings(
        ClusterView view,
        NodeView node,
        MemoryHeadroom headroom,
        GuestDemand size
    )
    {
        var allocated = view.Guests.Where(g => g.Node == node.Name && g.MayBeRunning()).Sum(g => g.MaxMemory ?? 0);
        if (allocated + size.MemoryBytes > node.MaxMemory)
        {
            yield return $"memory would be overcommitted, with {Sizes.Format(allocated + size.MemoryBytes)} allocated of "
                + Sizes.Format(node.MaxMemory);
        }

        if (size.IsContainer && size.Cores > node.MaxCpu)
        {
            yield return $"the container gets only the node's {node.MaxCpu} CPUs";
        }

        if (headroom.IsEstimate)
        {
            yield return "the size of the ZFS cache is estimated";
        }
    }
}
