using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>Gives the evaluator the monitor's thresholds, alerts and dismissed recommendations.</summary>
/// <remarks>The health check runs the evaluator and owns the recommendations, so its worker is resolved on first use.</remarks>
internal sealed class BackupEvaluatorFactory(
    MonitorSettingsStore settingsStore,
    AlertStore alerts,
    IServiceProvider services,
    TimeProvider time
)
{
    public async Task<BackupEvaluator> CreateAsync(
        LiveCluster cluster,
        CoverageSources sources,
        CancellationToken cancellationToken
    ) =>
        await CreateAsync(
            cluster,
            sources,
            await settingsStore.ReadAsync(cancellationToken),
            [.. alerts.Active.Where(alert => alert.Cluster == cluster.Key).Select(AlertCondition.From)],
            cancellationToken
        );

    public async Task<BackupEvaluator> CreateAsync(
        LiveCluster cluster,
        CoverageSources sources,
        MonitorSettings settings,
        IReadOnlyList<AlertCondition> active,
        CancellationToken cancellationToken
    )
    {
        var recommendations = services.GetRequiredService<HealthScanWorker>().Recommendations;
        await recommendations.TryCatchUpAsync(cancellationToken);
        await recommendations.WaitForWritesAsync(cancellationToken);

        // A scope hides jobs with several guests, but their failure must not leave a guest in the scope looking healthy.
        var view = cluster.Unfiltered.View;
        var now = time.GetUtcNow();
        var attempts = new BackupAttempts(view, sources.Status, sources.Runs, active, now)
        {
            HideJobErrors = !cluster.CanSeeAll(),
        };
        return new(view, sources, attempts, settings, recommendations.Open, now);
    }
}
