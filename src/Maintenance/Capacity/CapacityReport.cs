using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Capacity;

public sealed record CapacityReport(
    string Cluster,
    IReadOnlyList<NodeAllocation> Nodes,
    IReadOnlyList<StorageAllocation> Storages
);

/// <summary>A node's resources, and those allocated to its running guests. The figures are null unless it is online.</summary>
public sealed record NodeAllocation(string Node, NodeStatus Status)
{
    [Unit(UnitKind.Count)]
    public int? Cpus { get; init; }

    [Unit(UnitKind.Count)]
    public double? AllocatedCpus { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? MemoryBytes { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? AllocatedMemoryBytes { get; init; }

    /// <summary>The memory that the stopped guests would add.</summary>
    [Unit(UnitKind.Bytes)]
    public long? StoppedMemoryBytes { get; init; }

    /// <summary>The memory that Proxmox shows as unused. It counts the ZFS cache as used.</summary>
    [Unit(UnitKind.Bytes)]
    public long? FreeMemoryBytes { get; init; }

    /// <summary>The ZFS cache, which shrinks when guests need the memory. It can be an estimate.</summary>
    [Unit(UnitKind.Bytes)]
    public long? ZfsCacheBytes { get; init; }

    /// <summary>Free memory plus the ZFS cache.</summary>
    [Unit(UnitKind.Bytes)]
    public long? AvailableMemoryBytes { get; init; }
    public StorageTrend Trend { get; init; }

    [Unit(UnitKind.Days)]
    public double? DaysUntilFull { get; init; }

    internal static NodeAllocation Create(
        ClusterView view,
        NodeView node,
        MemoryHeadroom headroom,
        UsageSamples? samples
    )
    {
        if (node.Status is not NodeStatus.Online)
        {
            return new(node.Name, node.Status);
        }

        var guests = view
            .Guests.Where(g => g is { Missing: false, Template: false } && g.Node == node.Name)
            .ToLookup(g => g.MayBeRunning());
        var allocation = new NodeAllocation(node.Name, node.Status)
        {
            Cpus = node.MaxCpu,
            AllocatedCpus = guests[true].Sum(g => g.MaxCpu),
            MemoryBytes = node.MaxMemory,
            AllocatedMemoryBytes = guests[true].Sum(g => g.MaxMemory),
            StoppedMemoryBytes = guests[false].Sum(g => g.MaxMemory),
            FreeMemoryBytes = headroom.Bytes is null ? null : headroom.Free,
            ZfsCacheBytes = headroom.Bytes - headroom.Free,
            AvailableMemoryBytes = headroom.Bytes,
        };
        if (samples is null || headroom.Bytes is not { } available)
        {
            return allocation;
        }

        var forecast = Forecast.FromSamples(samples.Times, samples.Memory);
        return allocation with
        {
            Trend = forecast is null ? StorageTrend.Stable : StorageTrend.Growing,
            DaysUntilFull = forecast?.DaysLeft(available),
        };
    }
}

/// <summary>A storage's size and usage. <c>AllocatedBytes</c> is the total size of its guest disks.</summary>
public sealed record StorageAllocation(
    string Id,
    [Unit(UnitKind.Bytes)] long? TotalBytes,
    [Unit(UnitKind.Bytes)] long? UsedBytes,
    [Unit(UnitKind.Bytes)] long? AllocatedBytes,
    StorageTrend Trend,
    [Unit(UnitKind.Days)] double? DaysUntilFull
)
{
    internal static async Task<StorageAllocation> ReadAsync(
        ClusterReaders readers,
        LiveCluster cluster,
        StorageView storage,
        StorageOutlook? outlook,
        CancellationToken cancellationToken
    )
    {
        if (storage.Status is not StorageStatus.Available)
        {
            return new(storage.Id, null, null, null, StorageTrend.Unknown, null);
        }

        return new(
            storage.Id,
            storage.Total,
            storage.Used,
            await ReadAllocatedAsync(readers, cluster, storage, cancellationToken),
            outlook?.Trend ?? StorageTrend.Unknown,
            outlook?.DaysUntilFull
        );
    }

    private static async Task<long?> ReadAllocatedAsync(
        ClusterReaders readers,
        LiveCluster cluster,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        if (!storage.Content.Any(IsGuestDisk))
        {
            return 0;
        }

        if ((storage.Node ?? storage.QueryNode) is not { } node)
        {
            return null;
        }

        var volumes = await readers
            .For(cluster, CallerScope.Current)
            .ReadAsync(
                TimeSpan.FromMinutes(1),
                client => client.GetStorageContentAsync(node, storage.Name, null, null, cancellationToken),
                cancellationToken
            );
        return volumes.Value?.Where(v => IsGuestDisk(v.Content)).Sum(v => v.Size);
    }

    private static bool IsGuestDisk(string? content) => content is "images" or "rootdir";
}
