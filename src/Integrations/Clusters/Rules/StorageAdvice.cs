namespace Jarvis.Integrations.Clusters;

/// <summary>Ways to free space that fit a storage. Only a storage that holds backups gets advice about backups.</summary>
internal static class StorageAdvice
{
    public const string FreeReservations =
        "Find the reservations with `zfs list -o name,refreservation,reservation`. `zfs set refreservation=none VOLUME` frees one at "
        + "once, but its disk can then run out of space. For new disks, turn on Thin provision in the storage's settings in Proxmox.";

    private const double MinReservedShare = 0.3;

    /// <summary>Returns the advice for the kinds of use that were found, in their order, and then how to enlarge the storage.</summary>
    public static List<string> ForUses(string type, IEnumerable<StorageUseKind> kinds, bool isMostlyReserved = false)
    {
        // Trimming frees no reservation.
        var advice = kinds
            .Distinct()
            .Select(kind => isMostlyReserved && kind is StorageUseKind.Disk ? null : Describe(type, kind));
        return [.. advice.Prepend(isMostlyReserved ? FreeReservations : null).OfType<string>(), DescribeGrowth(type)];
    }

    public static bool IsMostlyReserved(double? reserved, double? used) => reserved > MinReservedShare * used;

    /// <summary>Returns the advice for a storage whose volumes were not listed.</summary>
    /// <param name="type">The storage's type.</param>
    /// <param name="content">Its content types. If they are unknown, those that its type supports are assumed.</param>
    public static string ForContent(string type, IReadOnlyList<string>? content)
    {
        content ??= type switch
        {
            "pbs" => ["backup"],
            _ when StorageTypes.HoldsImageFiles(type) || type is "cephfs" or "btrfs" => ["backup", "images"],
            _ => ["images"],
        };
        (bool Applies, string Name)[] candidates =
        [
            (content.Contains("backup"), "old backups"),
            (content.Any(kind => kind is "images" or "rootdir"), "snapshots and unused disks"),
            (content.Any(kind => kind is "iso" or "vztmpl" or "import"), "ISO images and templates"),
        ];
        var names = candidates.Where(c => c.Applies).Select(c => c.Name).DefaultIfEmpty("unused files");
        return $"Delete {string.Join(", or ", names)}. {DescribeGrowth(type)}";
    }

    private static string? Describe(string type, StorageUseKind kind) =>
        kind switch
        {
            StorageUseKind.Disk when StorageTypes.IsThin(type) =>
                "Reclaim space, which runs fstrim in the guests, or move a large disk to another storage.",
            StorageUseKind.Disk => "Move a large disk to another storage.",
            StorageUseKind.UnusedDisk => "Delete unused disks on the guest's Hardware tab.",
            StorageUseKind.OrphanedDisk =>
                "If no other cluster uses the storage, run `pvesm free VOLUME` on a node for each orphaned disk.",
            StorageUseKind.Snapshot => "Delete snapshots that you no longer need. They grow as the disks change.",
            StorageUseKind.Backups when type is "pbs" =>
                "Prune old backups, then run garbage collection on the backup server, which frees their space.",
            StorageUseKind.Backups => "Delete old backups, or shorten the retention of the backup jobs.",
            StorageUseKind.InstallMedia => "Delete ISO images and templates that you can download again.",
            _ => null,
        };

    private static string DescribeGrowth(string type) =>
        type switch
        {
            "zfspool" => "For more space, add disks to the ZFS pool.",
            "lvmthin" => "For more space, extend the thin pool with lvextend.",
            "lvm" => "For more space, add a disk to the volume group.",
            "rbd" or "cephfs" => "For more space, add OSDs to Ceph.",
            "nfs" or "cifs" => "For more space, enlarge the share on its server.",
            "pbs" => "For more space, enlarge the datastore on the backup server.",
            _ => "For more space, enlarge the storage.",
        };
}
