using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Operations.Guests;

/// <summary>The memory and the space that the target nodes have left while guests are assigned to them.</summary>
internal sealed class TargetCapacity(IReadOnlyDictionary<string, MemoryHeadroom> headroom)
{
    private const int MaxListedNodes = 3;

    private readonly Dictionary<string, (long Used, long Max)> _memory = new(StringComparer.Ordinal);
    private readonly List<(string Target, StorageView Source, long Bytes)> _disks = [];

    public static long GetMaxMemory(GuestView guest) => IsActive(guest) ? guest.MaxMemory ?? 0 : 0;

    public MemoryHeadroom GetHeadroom(string node) => headroom[node];

    /// <summary>
    /// A guest fits by the memory that it uses. Of the nodes where it fits, it takes the one that has the most left if
    /// all arriving guests use their maximum.
    /// </summary>
    public string? SelectNode(GuestView guest, IEnumerable<string> nodes, string? lastChoice) =>
        nodes
            .Where(node => GetUsedMemory(guest) <= GetAvailable(node) - _memory.GetValueOrDefault(node).Used)
            .OrderBy(node => node == lastChoice)
            .ThenByDescending(node => GetAvailable(node) - _memory.GetValueOrDefault(node).Max)
            .ThenBy(node => node, StringComparer.Ordinal)
            .FirstOrDefault();

    public void ReserveMemory(GuestView guest, string node) => AddMemory(guest, node, 1);

    public void ReleaseMemory(GuestView guest, string node) => AddMemory(guest, node, -1);

    /// <summary>Says why the guest fits on none of these nodes.</summary>
    public string DescribeShortage(GuestView guest, IReadOnlyCollection<string> nodes)
    {
        var fitsAlone = nodes.Any(node => GetUsedMemory(guest) <= GetAvailable(node));
        var names = NameList.Format(nodes, MaxListedNodes);
        return $"There is not enough free memory on {names}{(fitsAlone ? " after the other migrations" : "")}.";
    }

    /// <summary>Reserves space for the guest's disks. Returns the ID of a storage that is too small instead, or null.</summary>
    public string? TryReserveSpace(PreparedMigration migration)
    {
        var target = migration.Target;
        var added = migration
            .LocalDisks.Select(disk =>
                (Target: target, Source: disk.Storage, Bytes: StorageSpace.GetSize([disk.Volume]))
            )
            .ToList();
        foreach (var name in added.Select(disk => disk.Source.Name).Distinct(StringComparer.Ordinal))
        {
            // Thin disks can be larger than their storage, but hold no more data than it does.
            var needed = _disks
                .Concat(added)
                .Where(disk => disk.Target == target && disk.Source.Name == name)
                .GroupBy(disk => disk.Source.Id)
                .Sum(disks => Math.Min(disks.Sum(disk => disk.Bytes), disks.First().Source.Used ?? long.MaxValue));
            var storage = NodeStorages.Find(migration.Handle.Cluster, target, name);
            if (needed > storage?.Free)
            {
                return storage!.Id;
            }
        }

        _disks.AddRange(added);
        return null;
    }

    private static bool IsActive(GuestView guest) => guest.Status is GuestStatus.Running or GuestStatus.Paused;

    private static long GetUsedMemory(GuestView guest) => IsActive(guest) ? MemoryHeadroom.GetUsage(guest) ?? 0 : 0;

    private long GetAvailable(string node) => headroom[node].Bytes ?? 0;

    private void AddMemory(GuestView guest, string node, int sign)
    {
        var (used, max) = _memory.GetValueOrDefault(node);
        _memory[node] = (used + (sign * GetUsedMemory(guest)), max + (sign * GetMaxMemory(guest)));
    }
}
