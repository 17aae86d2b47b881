using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Backups.HostConfig;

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
