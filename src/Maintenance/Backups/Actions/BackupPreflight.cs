using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A storage's retention and the unprotected backups of one guest that count against it.</summary>
internal sealed record RetentionUsage(string Storage, BackupRetention Retention, IReadOnlyList<StorageVolume> Backups)
{
    public bool IsFull => Retention.Limit > 0 && Backups.Count >= Retention.Limit;

    public string Describe() =>
        $"the retention of {Storage} ({Retention}) allows {Retention.Limit} per guest, and the guest "
        + $"has {Backups.Count}";
}

/// <summary>Predicts how vzdump will treat a backup request.</summary>
internal static class BackupPreflight
{
    /// <exception cref="ProxmoxException">The retention or the backups cannot be read.</exception>
    public static async Task<RetentionUsage> ReadRetentionAsync(
        GuestHandle handle,
        string storage,
        CancellationToken cancellationToken
    )
    {
        var retention = new BackupRetention(
            await handle.Client.GetBackupRetentionAsync(handle.Guest.Node, storage, cancellationToken)
        );
        if (retention.Limit == 0)
        {
            return new(storage, retention, []);
        }

        var type = handle.Type is ApiGuestType.Qemu ? "qemu" : "lxc";
        var backups = await handle.Client.GetGuestBackupsNowAsync(
            handle.Guest.Node,
            storage,
            handle.Vmid,
            cancellationToken
        );
        return new(storage, retention, [.. backups.Where(b => (b.SubType ?? type) == type && b.Protected is not true)]);
    }

    /// <summary>Explains why vzdump would switch a running container from snapshot to suspend mode; null if it would not.</summary>
    public static async Task<string?> FindSuspendReasonAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        if (handle.Type is not ApiGuestType.Lxc)
        {
            return null;
        }

        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        return GuestVolume
            .From(config)
            .Where(v => v is { IsBackedUp: true, IsHostPath: false })
            .Select(v => SnapshotRules.FindObstacle(handle, v))
            .FirstOrDefault(reason => reason is not null);
    }

    /// <exception cref="WrongStateException">A backup without pruning would fail.</exception>
    public static void RequireRoomInRetention(GuestHandle handle, RetentionUsage usage)
    {
        if (usage.IsFull)
        {
            var obstacle = $"Cannot back up {handle.DisplayName}: {usage.Describe()}.";
            throw new WrongStateException(
                $"{obstacle} Back up with prune to delete old backups, which needs approval, or choose another storage."
            )
            {
                Obstacle = obstacle,
            };
        }
    }
}
