using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The difference between two cluster views: changed rows in full, changed guest metrics by column, and the keys of
/// removed rows.
/// </summary>
[SerializeOnce]
public sealed record ClusterDelta
{
    public ClusterHeader? Header { get; init; }

    /// <summary>Null until the first successful poll.</summary>
    public required DateTimeOffset? ObservedAt { get; init; }
    public IReadOnlyList<NodeView>? Nodes { get; init; }
    public IReadOnlyList<GuestView>? Guests { get; init; }
    public GuestNumbers? GuestNumbers { get; init; }
    public IReadOnlyList<StorageView>? Storages { get; init; }
    public IReadOnlyList<TaskView>? Tasks { get; init; }
    public IReadOnlyList<string>? RemovedNodes { get; init; }
    public IReadOnlyList<int>? RemovedGuests { get; init; }
    public IReadOnlyList<string>? RemovedStorages { get; init; }
    public IReadOnlyList<string>? RemovedTasks { get; init; }
}

/// <summary>
/// Changed guest metrics: one array per field, each as long as <c>Vmids</c>. CPU is in thousandths, memory and disk are
/// in MiB, and rates are in bytes per second with three significant digits. -1 means unknown.
/// </summary>
public sealed record GuestNumbers
{
    public required IReadOnlyList<int> Vmids { get; init; }
    public required IReadOnlyList<int> Cpu { get; init; }
    public required IReadOnlyList<int> Memory { get; init; }
    public required IReadOnlyList<int> MemoryHost { get; init; }
    public required IReadOnlyList<int> Disk { get; init; }
    public required IReadOnlyList<long> NetIn { get; init; }
    public required IReadOnlyList<long> NetOut { get; init; }
    public required IReadOnlyList<long> DiskRead { get; init; }
    public required IReadOnlyList<long> DiskWrite { get; init; }

    /// <summary>Returns the metrics of the selected guests, or null if none of them changed.</summary>
    public GuestNumbers? Filter(Func<int, bool> includeVmid)
    {
        int[] rows = [.. Enumerable.Range(0, Vmids.Count).Where(i => includeVmid(Vmids[i]))];
        return rows.Length == 0
            ? null
            : new()
            {
                Vmids = Pick(Vmids, rows),
                Cpu = Pick(Cpu, rows),
                Memory = Pick(Memory, rows),
                MemoryHost = Pick(MemoryHost, rows),
                Disk = Pick(Disk, rows),
                NetIn = Pick(NetIn, rows),
                NetOut = Pick(NetOut, rows),
                DiskRead = Pick(DiskRead, rows),
                DiskWrite = Pick(DiskWrite, rows),
            };
    }

    private static T[] Pick<T>(IReadOnlyList<T> column, int[] rows) => [.. rows.Select(i => column[i])];
}
