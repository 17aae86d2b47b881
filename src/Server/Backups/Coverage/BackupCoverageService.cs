using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>Combines the backups of clusters with the monitor's thresholds, alerts and dismissed findings.</summary>
internal sealed class BackupCoverageService(
    CoverageSourceReader sourceReader,
    MonitorSettingsStore settingsStore,
    AlertStore alerts,
    HealthScanWorker healthScans,
    TimeProvider time
)
{
    public async Task<BackupCoverage> GetAsync(IReadOnlyList<LiveCluster> clusters, CancellationToken cancellationToken)
    {
        var settings = await settingsStore.ReadAsync(cancellationToken);
        await healthScans.Findings.TryCatchUpAsync(cancellationToken);
        await healthScans.Findings.WaitForWritesAsync(cancellationToken);
        var allSources = await Task.WhenAll(clusters.Select(c => sourceReader.ReadAsync(c, cancellationToken)));

        List<GuestBackupCoverage> items = [];
        List<UnavailableBackupSource> unavailable = [];
        foreach (var (cluster, sources) in clusters.Zip(allSources))
        {
            var view = cluster.Current.View;
            var status = sources.Status;
            var evaluator = new BackupCoverageEvaluator(
                view,
                status,
                new(GetUnscopedView(cluster), status, alerts.Active) { HideJobErrors = !cluster.CanSeeAll() },
                settings,
                healthScans.Findings.Open,
                time.GetUtcNow()
            )
            {
                Config = sources.Config,
                SharedGroups = sources.SharedGroups,
                RestoreTests = sources.RestoreTests,
            };
            items.AddRange(
                view.Guests.Where(g => !g.Template && !g.Missing)
                    .Select(evaluator.Evaluate)
                    .Select(item =>
                        item.LastTask is { } task && !cluster.CanSeeTask(task) ? item with { LastTask = null } : item
                    )
            );
            unavailable.AddRange(
                status
                    .UnreadableStorages.Where(s =>
                        cluster.CanSeeAll() || cluster.Current.Storage(s.Storage) is not null
                    )
                    .Select(s => new UnavailableBackupSource(cluster.Key, s.Storage, s.Reason))
            );
            if (status.Error is { } error)
            {
                unavailable.Add(new(cluster.Key, null, error));
            }
        }

        return new([.. items.OrderBy(item => item.State)], unavailable);
    }

    // A scope hides jobs with several guests, but their failure must not leave a guest in the scope looking healthy.
    private static ClusterView GetUnscopedView(LiveCluster cluster)
    {
        using var unscoped = AmbientScope.Enter(null);
        return cluster.Current.View;
    }
}
