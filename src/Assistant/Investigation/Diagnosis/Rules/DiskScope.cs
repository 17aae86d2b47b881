using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>The physical disks that a fault's guest or storage cannot depend on. Where the layout is unknown, there are none.</summary>
internal sealed class DiskScope(IReadOnlyCollection<string> relatedNames, IReadOnlyCollection<string> unrelatedNames)
{
    public static DiskScope For(FaultCase fault)
    {
        var local = fault
            .RelatedStorages.Where(storage => storage.Node is not null || storage.Type is "rbd" or "cephfs")
            .ToList();
        if (fault.Node?.Layout is not { } layout || fault is { Guest: null, StorageName: null } || local.Count == 0)
        {
            return new([], []);
        }

        // A folder can be on any disk that is in use.
        var pools = local.ConvertAll(storage => storage.FindPool(layout));
        var isKnown =
            fault.Guest?.HasHostPaths() is not true
            && pools.TrueForAll(pool =>
                pool?.Devices.All(device => device.Disk is not null || !device.IsWorking) is true
            );
        var own = pools.OfType<PoolLayout>().SelectMany(pool => pool.Devices).Select(device => device.Disk).ToHashSet();
        var inPools = layout.Pools.SelectMany(pool => pool.Devices).Select(device => device.Disk).ToHashSet();
        var disks = layout.Disks.ToLookup(disk =>
            own.Contains(disk.DevPath) || (!isKnown && (disk.Used is { Length: > 0 } || inPools.Contains(disk.DevPath)))
        );
        return new(
            [.. disks[true].SelectMany(DiskNames.ListAliases)],
            [.. disks[false].SelectMany(DiskNames.ListAliases)]
        );
    }

    public bool Excludes(JournalEntry entry) => Excludes(entry.Message);

    /// <summary>Whether the text names only disks that are known to be unrelated.</summary>
    public bool Excludes(string text) =>
        DiskNames.IsNamed(text, unrelatedNames) && !DiskNames.IsNamed(text, relatedNames);
}
