namespace Jarvis.Integrations.Clusters;

/// <summary>The value by which a resource list is sorted. <c>FreeMemory</c> and <c>Guests</c> apply to nodes.</summary>
public enum ResourceSort
{
    Cpu,
    Memory,
    FreeMemory,
    Disk,
    Network,
    DiskIo,
    Cores,
    Uptime,
    Guests,
}

internal static class ResourceSortExtensions
{
    /// <summary>Rows without the value come last in both directions.</summary>
    public static IEnumerable<ResourceRow> Apply(this ResourceSort sort, IEnumerable<ResourceRow> rows, bool ascending)
    {
        var sign = ascending ? 1 : -1;
        return rows.OrderBy(row => (sign * GetValue(sort, row)) ?? double.MaxValue);
    }

    // The usage of a stopped guest is zero, which would lead every ascending list.
    private static double? GetValue(ResourceSort sort, ResourceRow row) =>
        sort switch
        {
            ResourceSort.Cores => row.Cores,
            ResourceSort.Guests => row.GuestCount,
            _ when row.Status is "stopped" or "template" or "offline" => null,
            ResourceSort.Cpu => row.CpuFraction,
            ResourceSort.Memory => row.MemoryBytes,
            ResourceSort.FreeMemory => row.AvailableMemoryBytes,
            ResourceSort.Disk => row.DiskFraction,
            ResourceSort.Network => row.NetworkRate,
            ResourceSort.DiskIo => row.DiskRate,
            _ => -row.StartedAt?.ToUnixTimeSeconds(),
        };
}
