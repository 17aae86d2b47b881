using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks;

namespace Jarvis.Server.Backups;

/// <summary>Combines the backups of clusters with the monitor's thresholds, alerts and dismissed findings.</summary>
internal sealed class BackupCoverageService(
    BackupStatusReader statusReader,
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
        var statuses = await Task.WhenAll(clusters.Select(c => statusReader.GetAsync(c, cancellationToken)));

        List<GuestBackupCoverage> items = [];
        List<UnavailableBackupSource> unavailable = [];
        foreach (var (cluster, status) in clusters.Zip(statuses))
        {
            var view = cluster.Current.View;
            var evaluator = new BackupCoverageEvaluator(
                view,
                status,
                new(view, status, alerts.Active),
                settings,
                healthScans.Findings.Open,
                time.GetUtcNow()
            );
            items.AddRange(view.Guests.Where(g => !g.Template && !g.Missing).Select(evaluator.Evaluate));
            unavailable.AddRange(
                status
                    .UnreadableStorages.Where(s =>
                        cluster.CanSeeAll() || cluster.Current.Storage(s.Storage) is not null
                    )
                    .Select(s => new UnavailableBackupSource(cluster.Key, s.Storage, s.Why))
            );
            if (status.Error is { } error)
            {
                unavailable.Add(new(cluster.Key, null, error));
            }
        }

        return new([.. items.OrderBy(item => item.State)], unavailable);
    }
}
