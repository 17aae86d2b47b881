using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Runs the daily configuration backups.</summary>
internal sealed class HostConfigWorker(
    HostConfigService backups,
    LiveClusters clusters,
    SshHostResolver hosts,
    SshAccessStore accessStore,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "host configuration backups")
{
    internal static readonly TimeSpan CheckInterval = TimeSpan.FromHours(1);

    protected override TimeSpan Period => CheckInterval;

    protected override bool IsIdle => !hosts.IsSetUp;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => Wake());
        accessStore.Saved += Wake;
        await base.WorkAsync(stoppingToken);
    }

    protected override Task TickAsync(CancellationToken cancellationToken) =>
        backups.BackUpDueNodesAsync(cancellationToken);
}
