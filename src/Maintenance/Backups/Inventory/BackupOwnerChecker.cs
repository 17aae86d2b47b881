using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Finds out whose the backups are that precede what Jarvis has seen of a guest. It compares the configuration in the
/// newest of them with the guest's, once.
/// </summary>
internal sealed class BackupOwnerChecker(ClusterReaders readers, ClusterClients clients, TimeProvider clock)
{
    private const int MaxChecksPerCall = 10;

    /// <summary>The two reads of a check, and two calls that stay free for other background work.</summary>
    private const int MinSpareCalls = 4;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan ConfigAge = TimeSpan.FromSeconds(5);

    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<int, Freshness>> _failures = [];

    public async Task CheckAsync(LiveCluster cluster, BackupInventory inventory, CancellationToken cancellationToken)
    {
        using var unscoped = AmbientScope.Enter(null);
        if (
            BackupStatusReader.DescribeUnavailable(cluster, cluster.Key) is not null
            || clients.Find(cluster) is not { } connection
        )
        {
            return;
        }

        var failures = _failures.GetOrCreateValue(cluster);
        var view = cluster.Current.View;
        var due =
            from guest in view.Guests
            let record = cluster.Ledger.Find(guest.Vmid)
            where record is { IsListed: true, NeedsReading: false } && guest.Lock is not ("create" or "clone")
            where failures.GetValueOrDefault(guest.Vmid)?.IsWithin(RetryInterval) is not true
            let backup = FindBackup(inventory, guest, record.Last)
            where backup is not null
            orderby record.Last.Succession is Succession.Presumed
            select (Guest: guest, Tenure: record.Last, Backup: backup);
        foreach (var (guest, tenure, backup) in due.Take(MaxChecksPerCall))
        {
            if (tenure.Succession is Succession.Unchecked)
            {
                connection.Budget.MarkAsBurst();
            }
            else if (connection.Budget.GetSpareBackgroundCalls() < MinSpareCalls)
            {
                return;
            }

            if (await CompareAsync(cluster, guest, backup, cancellationToken) is not { } match)
            {
                failures[guest.Vmid] = Freshness.FromNow(clock);
                continue;
            }

            cluster.Ledger.Update(guest.Vmid, record =>
                record.Last.FirstSeenAt == tenure.FirstSeenAt && record.Last.Succession == tenure.Succession
                    ? SuccessionRules.ApplyBackup(record, match, backup.CreatedAt!.Value)
                    : record
            );
        }
    }

    /// <summary>The backups of a guest that was always there are opened only if their notes do not name it.</summary>
    private static BackupFile? FindBackup(BackupInventory inventory, GuestView guest, GuestTenure tenure)
    {
        if (tenure.Succession is Succession.Unchecked)
        {
            return inventory.GetEarlierBackups(guest).FirstOrDefault(file => file.IsRestorable);
        }

        if (tenure is not { Succession: Succession.Presumed, Marks: not null })
        {
            return null;
        }

        var newest = inventory
            .GetBackups(guest)
            .FirstOrDefault(file => file.IsRestorable && file.CreatedAt < tenure.FirstSeenAt);
        return newest?.Volume.Notes?.Trim() == guest.Name ? null : newest;
    }

    /// <summary>Returns null if either configuration cannot be read.</summary>
    private async Task<MarkMatch?> CompareAsync(
        LiveCluster cluster,
        GuestView guest,
        BackupFile backup,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Current.Storage(backup.StorageId) is not { Status: StorageStatus.Available } storage)
        {
            return null;
        }

        if (cluster.Ledger.Find(guest.Vmid)?.Last.Marks is null)
        {
            var type = guest.GetApiType();
            var current = await readers
                .For(cluster, CallerScope.Jarvis)
                .ReadAsync(
                    ConfigAge,
                    client => client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, cancellationToken),
                    cancellationToken
                );
            if (current.Value is null || !cluster.Ledger.Recognize(guest.Vmid, current.Value.Settings))
            {
                return null;
            }
        }

        var stored = await BackupConfigQuery.ReadAsync(readers, cluster, storage, backup, cancellationToken);
        return stored.Value is { } config
            ? cluster.Ledger.Find(guest.Vmid)?.Last.Marks?.Compare(GuestMarks.From(config.Settings))
            : null;
    }
}
