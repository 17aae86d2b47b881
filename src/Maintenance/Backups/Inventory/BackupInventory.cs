using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backups on all storages that could be listed, and the storages that could not.</summary>
internal sealed class BackupInventory(IReadOnlyList<BackupFile> files, IReadOnlyList<StorageView> unreadableStorages)
{
    private readonly ILookup<int?, BackupFile> _byVmid = files
        .Where(f => f.Volume.CTime is > 0 and <= TimestampLimits.MaxUnixSeconds)
        .OrderByDescending(f => f.Volume.CTime)
        .ToLookup(f => f.Volume.VmId);

    /// <summary>
    /// Fills in unreadable storages from an earlier listing, so that one failed read does not make backups disappear.
    /// </summary>
    public BackupInventory WithFallback(BackupInventory? previous)
    {
        var unreadableIds = unreadableStorages.Select(s => s.Id).ToHashSet();
        return previous is null || unreadableIds.Count == 0
            ? this
            : new([.. files, .. previous.Files.Where(f => unreadableIds.Contains(f.StorageId))], unreadableStorages)
            {
                Ledger = Ledger,
            };
    }

    public IReadOnlyList<BackupFile> Files => files;

    public GuestLedger Ledger { get; init; } = new();

    /// <summary>Newest first.</summary>
    public IEnumerable<BackupFile> GetBackups(GuestView guest) =>
        _byVmid[guest.Vmid].Where(f => BackupOwner.BelongsTo(f.Volume, guest, Ledger));

    /// <summary>The backups with the guest's VMID and type that are not its own, newest first.</summary>
    public IEnumerable<BackupFile> GetEarlierBackups(GuestView guest) =>
        _byVmid[guest.Vmid]
            .Where(f => BackupOwner.HasIdAndType(f.Volume, guest) && !BackupOwner.Find(f.Volume, Ledger).IsCurrent);

    /// <summary>When the guest's backups were taken, newest first, without those that cannot be restored.</summary>
    public IReadOnlyList<DateTimeOffset> GetRestorableTimes(GuestView guest) =>
        [
            .. GetBackups(guest)
                .Where(f => f.IsRestorable)
                .Select(f => DateTimeOffset.FromUnixTimeSeconds(f.Volume.CTime!.Value)),
        ];

    /// <summary>Whether some of the guest's backups are known only from an earlier listing.</summary>
    public bool HasUnreadableBackups(GuestView guest) =>
        unreadableStorages.Any(s => GetBackups(guest).Any(f => f.StorageId == s.Id));

    /// <summary>
    /// Unreadable storages that the guest's node can write to, and that may therefore contain newer backups.
    /// </summary>
    public IReadOnlyList<string> GetUnreadableStorages(GuestView guest) =>
        [.. unreadableStorages.Where(s => s.StatusOn(guest.Node) is not null).Select(s => s.Id)];
}
