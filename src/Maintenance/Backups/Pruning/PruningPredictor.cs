using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Predicts what Proxmox's pruning deletes. It prunes all backups of a VMID and guest type on a storage, whichever job
/// created them, and whichever guest had the VMID then.
/// </summary>
internal sealed class PruningPredictor(LiveCluster cluster, ProxmoxClient client)
{
    /// <summary>A retention that loses less of its reach to another job's backups still does what it says.</summary>
    private const double MinReachShare = 0.75;

    [Limit("Time for which a plan waits for the list of backups that pruning can delete")]
    private static readonly TimeSpan ListingTimeout = TimeSpan.FromSeconds(20);

    /// <summary>A newer backup can be the first one of a new guest, from an earlier step of the same request.</summary>
    private static readonly TimeSpan MinHistoryAge = TimeSpan.FromHours(6);

    /// <summary>The cluster after the planned change.</summary>
    public ClusterView View { get; init; } = cluster.Current.View;

    /// <summary>Set if the planned change replaces the retention of the pruner's storage.</summary>
    public BackupRetention? StorageRetention { get; init; }

    public async Task<PruningForecast> PredictAsync(Pruner pruner, CancellationToken cancellationToken)
    {
        if (pruner.Guests.Count == 0)
        {
            return new(pruner);
        }

        if (pruner.Storage is not { } storage)
        {
            return new(pruner) { Error = "the job names no storage" };
        }

        var (jobs, jobsError) = await ReadAsync(client.GetBackupJobsNowAsync, cancellationToken);
        var others = (jobs ?? [])
            .Where(job => job.Id != pruner.JobId && job.Enabled is not false && job.Storage == storage)
            .Select(job => BackupJobSettings.FromJob(job).ToPruner(job.Id, View))
            .ToList();
        var parts = await Task.WhenAll(
            pruner
                .Guests.GroupBy(guest => BackupStorageRules.Find(View, storage, guest.Node))
                .Select(guests =>
                    PredictAsync(pruner with { Guests = [.. guests] }, guests.Key, others, cancellationToken)
                )
        );
        var isListed = View.Storages.Any(row => row.Name == storage && !row.Missing);
        return Merge(pruner, parts) with
        {
            Error = isListed ? FindError(parts) : $"{storage} is not available",
            JobsError = jobsError,
        };
    }

    private static string? FindError(IEnumerable<PruningForecast> parts) =>
        parts.Select(part => part.Error).FirstOrDefault(error => error is not null);

    private static PruningForecast Merge(Pruner pruner, IReadOnlyList<PruningForecast> parts) =>
        new(pruner)
        {
            Guests = [.. parts.SelectMany(part => part.Guests).OrderBy(guest => guest.Guest.Vmid)],
            Conflicts = [.. parts.SelectMany(part => part.Conflicts)],
            Error = FindError(parts),
        };

    /// <summary>Predicts for the guests of one storage: a shared one, or the local one of a node.</summary>
    private async Task<PruningForecast> PredictAsync(
        Pruner pruner,
        StorageView? storage,
        List<Pruner> others,
        CancellationToken cancellationToken
    )
    {
        // A guest whose node does not have the storage gets no backup, and so no pruning.
        var guests = pruner.Guests.Where(guest => storage?.StatusOn(guest.Node) is not null).ToList();
        if (storage is null || guests.Count == 0)
        {
            return new(pruner);
        }

        var listing = new Lazy<Task<Result<Listing, string>>>(() => ListAsync(pruner, storage, cancellationToken));
        var parts = await Task.WhenAll(
            guests
                .GroupBy(guest => storage.StatusOn(guest.Node) is StorageStatus.Available ? guest.Node : null)
                .Select(PredictOnNodeAsync)
        );
        return Merge(pruner, parts);

        // Without a retention of the job or the storage, that of the node's vzdump.conf applies.
        async Task<PruningForecast> PredictOnNodeAsync(IGrouping<string?, GuestView> onNode)
        {
            var inherited = StorageRetention;
            if (inherited is null && others.Append(pruner).Any(job => job.Retention is null))
            {
                var node = onNode.Key ?? storage.QueryNode!;
                (inherited, var readError) = await ReadAsync(
                    async token => new BackupRetention(await client.GetBackupRetentionAsync(node, storage.Name, token)),
                    cancellationToken
                );
                if (inherited is null)
                {
                    return new(pruner) { Error = readError };
                }
            }

            var own = GetRetention(pruner, inherited);
            var (backups, error) = pruner.Prunes && own.Limit > 0 ? await listing.Value : new(value: Listing.Empty);
            backups ??= Listing.Empty;
            var predicted = onNode.Select(guest => PredictForGuest(pruner, guest, own, backups)).ToList();
            var conflicts = others.SelectMany(other =>
                FindConflicts(pruner, predicted, other, GetRetention(other, inherited), backups.NextRun)
            );
            return new(pruner)
            {
                Guests = predicted,
                Conflicts = [.. conflicts],
                Error = error,
            };
        }
    }

    private static BackupRetention GetRetention(Pruner pruner, BackupRetention? inherited) =>
        pruner.Retention is null ? inherited! : new(pruner.Retention);

    private GuestPruning PredictForGuest(Pruner pruner, GuestView guest, BackupRetention retention, Listing listing)
    {
        var backups = listing
            .ByVmid[guest.Vmid]
            .Where(backup => BackupOwner.HasIdAndType(backup, guest))
            .Select(backup => BackupRetention.IsRenamed(backup) ? backup with { Protected = true } : backup)
            .ToList();
        var restorable = backups.Where(b => !UnfinishedBackup.Matches(b) && b.Verification?.State is not "failed");
        var atRisk = BackupOwner.ListAtRisk(restorable, cluster.Ledger);
        var counted = backups.Where(backup => backup.Protected is not true).Except(atRisk).ToList();
        return new(guest, retention)
        {
            Counted = counted,
            Pruned = retention.SelectPruned(counted, listing.NextRun, countsNewBackup: !pruner.Protects),
            AtRisk = atRisk,
            HasHistory = counted.Exists(backup => (backup.CTime ?? 0) < listing.Now - MinHistoryAge.TotalSeconds),
        };
    }

    private static IEnumerable<RetentionConflict> FindConflicts(
        Pruner pruner,
        List<GuestPruning> predicted,
        Pruner other,
        BackupRetention theirs,
        NodeTime nextRun
    )
    {
        var common = predicted.IntersectBy(other.Guests.Select(guest => guest.Vmid), p => p.Guest.Vmid).ToList();
        if (common.Count == 0)
        {
            yield break;
        }

        var own = common[0].Retention;
        var theirRate = other.GetRunsPerDay() is > 0 and var scheduled ? scheduled : 1;
        var rate = theirRate + (pruner.Protects ? 0 : pruner.GetRunsPerDay());
        RetentionConflict conflict = new(
            ConflictKind.DeletesTheirs,
            other,
            [.. common.Select(p => p.Guest)],
            own,
            theirs
        );
        if (pruner.Schedule is not null && other.Prunes && !pruner.Protects && !theirs.Preserves(own, rate))
        {
            yield return conflict with
            {
                Kind = ConflictKind.LosesOwn,
            };
        }

        if (other.Protects)
        {
            yield break;
        }

        var deletedCount = common.Sum(p =>
            p.Pruned.Except(theirs.SelectPruned(p.Counted, nextRun, countsNewBackup: !pruner.Protects)).Count()
        );
        var breaksTheirs = pruner.Prunes && !own.Preserves(theirs, rate);
        if (breaksTheirs || deletedCount > 0)
        {
            // A job without any retention keeps all backups, but not because a user chose that.
            var isChosen = other.Retention is not null || theirs.Limit > 0;
            yield return conflict with
            {
                DeletedCount = deletedCount,
                LosesHistory = breaksTheirs && isChosen && own.GetReach(rate) < theirs.GetReach(theirRate),
            };
        }
        else if (other.Prunes && theirs.GetReach(rate) < theirs.GetReach(theirRate) * MinReachShare)
        {
            yield return conflict with
            {
                Kind = ConflictKind.ShortensTheirs,
            };
        }
    }

    private async Task<Result<Listing, string>> ListAsync(
        Pruner pruner,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        if (storage is not { Status: StorageStatus.Available, QueryNode: { } node })
        {
            return $"{storage.Id} is not available";
        }

        return await OptionalPlanRead.TryAsync(
            ReadListingAsync,
            ListingTimeout,
            client.TimeoutClock,
            cancellationToken
        );

        async Task<Listing> ReadListingAsync(CancellationToken token)
        {
            var backups = pruner.Guests is [var only]
                ? await client.GetGuestBackupsNowAsync(node, storage.Name, only.Vmid, token)
                : await client.GetStorageContentNowAsync(node, storage.Name, "backup", token);
            var clock = await client.GetNodeTimeAsync(node, token);
            return new(backups.ToLookup(backup => backup.VmId), clock.Time, GetNextRun(pruner, clock));
        }
    }

    private static NodeTime GetNextRun(Pruner pruner, NodeTime clock)
    {
        if (pruner.RunsNow || pruner.Schedule is not { } schedule || TimeZones.Find(clock.TimeZone) is not { } zone)
        {
            return clock;
        }

        var next = NodeSchedule.FindFirstRun(schedule, zone, DateTimeOffset.FromUnixTimeSeconds(clock.Time));
        return next is { } at ? clock with { Time = at.ToUnixTimeSeconds(), LocalTime = null } : clock;
    }

    private Task<Result<T, string>> ReadAsync<T>(
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    ) => OptionalPlanRead.TryAsync(read, OptionalPlanRead.Timeout, client.TimeoutClock, cancellationToken);

    /// <summary>A storage's backups, with the time of the listing and of the next run by the node's clock.</summary>
    private sealed record Listing(ILookup<int?, StorageVolume> ByVmid, long Now, NodeTime NextRun)
    {
        public static Listing Empty { get; } =
            new(Array.Empty<StorageVolume>().ToLookup(backup => backup.VmId), 0, new() { Time = 0 });
    }
}
