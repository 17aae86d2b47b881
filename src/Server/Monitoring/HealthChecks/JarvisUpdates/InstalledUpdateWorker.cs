using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Monitoring.HealthChecks.JarvisUpdates;

/// <summary>Closes the recommendation of an update at the start that follows it, hours before the next health check.</summary>
internal sealed class InstalledUpdateWorker(
    AptPackageReader apt,
    HealthScanWorker scans,
    FindingCleanup findings,
    WorkerSupervisor supervisor
) : Worker(supervisor, "check of the installed update")
{
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        if (!apt.HasRepository || !await scans.Findings.TryCatchUpAsync(cancellationToken))
        {
            return;
        }

        try
        {
            if (
                scans.Findings.Open.Any(finding => finding.Kind == JarvisUpdateScan.UpdateKind)
                && (await apt.ReadAsync(cancellationToken))?.Update is null
            )
            {
                await findings.TryResolveAsync(JarvisUpdateScan.UpdateKind);
            }
        }
        catch (IOException)
        {
            // The next health check reports the error.
        }
    }

    protected override Task WorkAsync(CancellationToken stoppingToken) => CheckAsync(stoppingToken);
}
