using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tools;

/// <summary>A storage's retention and the unprotected backups of one guest that count against it.</summary>
internal sealed record RetentionUsage(string Storage, BackupRetention Retention, IReadOnlyList<StorageVolume> Backups)
{
    public bool IsFull => Retention.Limit > 0 && Backups.Count >= Retention.Limit;

    public string Describe() =>
        $"the retention of {Storage} ({Retention}) allows {Retention.Limit} per guest, and the guest has {Backups.Count}";
}

/// <summary>Predicts how vzdump will treat a backup request.</summary>
internal static class BackupPreflight
{
    private const int MaxParallelChecks = 4;

    /// <exception cref="ProxmoxException">The retention or the backups cannot be read.</exception>
    public static async Task<RetentionUsage> ReadRetentionAsync(
        Reached to,
        string storage,
        CancellationToken cancellationToken
    )
    {
        var retention = new BackupRetention(
            await to.Client.GetBackupRetentionAsync(to.Guest.Node, storage, cancellationToken)
        );
        if (retention.Limit == 0)
        {
            return new(storage, retention, []);
        }

        var type = to.Type is GuestType.Qemu ? "qemu" : "lxc";
        var backups = await to.Client.GetGuestBackupsNowAsync(to.Guest.Node, storage, to.Vmid, cancellationToken);
        return new(storage, retention, [.. backups.Where(b => b.Protected is not true && (b.SubType ?? type) == type)]);
    }

    /// <summary>Explains why vzdump would switch a running container from snapshot to suspend mode; null if it would not.</summary>
    public static async Task<string?> FindSuspendReasonAsync(Reached to, CancellationToken cancellationToken)
    {
        if (to.Type is not GuestType.Lxc)
        {
            return null;
        }

        var config = await to.Client.GetGuestConfigNowAsync(to.Guest.Node, to.Type, to.Vmid, cancellationToken);
        return GuestVolume
            .From(config)
            .Where(v => !v.IsHostPath && (v.Slot == "rootfs" || v.GetFlag("backup") is true))
            .Select(v => SnapshotRules.FindObstacle(to, v))
            .FirstOrDefault(reason => reason is not null);
    }

    /// <summary>Returns the plan warnings for snapshot-mode backups of several guests, and the containers that will be suspended.</summary>
    public static async Task<(IReadOnlyList<string> Warnings, IReadOnlyList<int> Suspended)> CheckManyAsync(
        IReadOnlyList<Reached> guests,
        CancellationToken cancellationToken
    )
    {
        var retention = new string?[guests.Count];
        var suspension = new string?[guests.Count];
        using var listingLimit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        listingLimit.CancelAfter(OptionalPlanRead.Timeout);
        await Parallel.ForAsync(
            0,
            guests.Count,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelChecks, CancellationToken = cancellationToken },
            async (i, token) =>
            {
                var to = guests[i];
                try
                {
                    if (
                        to.Guest.Status is Cluster.GuestStatus.Running
                        && await FindSuspendReasonAsync(to, token) is { } reason
                    )
                    {
                        suspension[i] = $"Proxmox will suspend {to.Called} during its backup: {reason}.";
                    }

                    if (
                        await ReadRetentionAsync(to, BackupTools.Onto(to, null).Name, listingLimit.Token) is
                        { IsFull: true } usage
                    )
                    {
                        retention[i] =
                            $"The backup of {to.Called} will fail: {usage.Describe()}. Use backup_guest with prune.";
                    }
                }
                catch (ProxmoxException e)
                {
                    retention[i] =
                        $"Could not check the backup of {to.Called} in advance: {e.Reason ?? e.Kind.ToString()}";
                }
                catch (OperationCanceledException) when (!token.IsCancellationRequested)
                {
                    retention[i] = $"Could not check the retention for {to.Called} in time.";
                }
            }
        );
        return (
            [.. retention.Concat(suspension).OfType<string>()],
            [.. guests.Where((_, i) => suspension[i] is not null).Select(g => g.Vmid)]
        );
    }
}
