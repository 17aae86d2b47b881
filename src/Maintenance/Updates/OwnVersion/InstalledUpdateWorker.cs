using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>Closes the recommendation of an update at the start that follows it, hours before the next health check.</summary>
internal sealed class InstalledUpdateWorker(
    AptPackageReader apt,
    HealthScanWorker scans,
    RecommendationCleanup recommendations,
    WorkerSupervisor supervisor
) : Worker(supervisor, "check of the installed update")
{
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        if (!apt.HasRepository || !await scans.Recommendations.TryCatchUpAsync(cancellationToken))
        {
            return;
        }

        try
        {
            if (
                scans.Recommendations.Open.Any(recommendation => recommendation.Kind == JarvisUpdateScan.UpdateKind)
                && (await apt.ReadAsync(cancellationToken))?.Update is null
            )
            {
                await recommendations.TryResolveAsync(JarvisUpdateScan.UpdateKind);
            }
        }
        catch (IOException)
        {
            // The next health check reports the error.
        }
    }

    protected override Task WorkAsync(CancellationToken stoppingToken) => CheckAsync(stoppingToken);
}
