using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>Runs the <see cref="BackupEvaluator"/> for a user's request, within the user's scope.</summary>
internal sealed class BackupCoverageService(CoverageSourceReader sourceReader, BackupEvaluatorFactory evaluators)
{
    public async Task<BackupCoverage> GetAsync(IReadOnlyList<LiveCluster> clusters, CancellationToken cancellationToken)
    {
        var allSources = await Task.WhenAll(
            clusters.Select(c => sourceReader.ReadAsync(c, BackupStatusReader.CacheDuration, cancellationToken))
        );
        List<GuestBackupCoverage> items = [];
        List<UnavailableBackupSource> unavailable = [];
        List<AbsentGuest> absent = [];
        foreach (var (cluster, sources) in clusters.Zip(allSources))
        {
            var evaluator = await evaluators.CreateAsync(cluster, sources, cancellationToken);
            items.AddRange(
                evaluator.EvaluateAll(cluster.Current.View).Select(verdict => LimitToScope(cluster, verdict.Coverage))
            );
            unavailable.AddRange(GetUnavailable(cluster, sources.Status));
            absent.AddRange(
                from backups in BackupGroup
                    .List(cluster, sources.Status.Inventory)
                    .Where(backups => backups.Holder is null && !backups.IsOfDeletedGuest)
                    .DistinctBy(backups => (backups.Vmid, backups.Type))
                where
                    !cluster.Current.View.Guests.Any(guest =>
                        backups.IsNamedAfter(guest) && backups.MayLiveOnAs(cluster, guest)
                    )
                select new AbsentGuest(cluster.Key, backups.Vmid, backups.Type, backups.Files[0].CreatedAt!.Value)
            );
        }

        return new([.. items.OrderBy(item => item.State)], unavailable)
        {
            AbsentGuests = absent,
            ListedAt = allSources.Min(sources => sources.Status.ListedAt),
        };
    }

    public static GuestBackupCoverage LimitToScope(LiveCluster cluster, GuestBackupCoverage item) =>
        item.LastTask is { } task && !cluster.CanSeeAll() && !cluster.CanSeeTask(task)
            ? item with
            {
                LastTask = null,
            }
            : item;

    public static IEnumerable<UnavailableBackupSource> GetUnavailable(LiveCluster cluster, BackupStatus status) =>
        status.Error is { } error
            ? [new(cluster.Key, null, error)]
            : status
                .UnreadableStorages.Where(s => cluster.CanSeeAll() || cluster.Current.Storage(s.Storage) is not null)
                .Select(s => new UnavailableBackupSource(cluster.Key, s.Storage, s.Reason));
}
