using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Ends the HA maintenance modes that a run could not end, such as those of a process that crashed.</summary>
internal sealed class HaMaintenanceCleanupWorker : PeriodicWorker
{
    private readonly LiveClusters _clusters;
    private readonly MaintenanceFlagLog _flags;
    private readonly HaMaintenanceMode _mode;
    private readonly SafetyKernel _kernel;
    private volatile bool _hasWork = true;

    public HaMaintenanceCleanupWorker(
        LiveClusters clusters,
        MaintenanceFlagLog flags,
        HaMaintenanceMode mode,
        SafetyKernel kernel,
        WorkerSupervisor supervisor
    )
        : base(supervisor, "HA maintenance mode cleanup")
    {
        _clusters = clusters;
        _flags = flags;
        _mode = mode;
        _kernel = kernel;
        flags.Abandoned += () =>
        {
            _hasWork = true;
            Wake();
        };
    }

    protected override TimeSpan Period => TimeSpan.FromSeconds(30);

    protected override bool IsIdle => !_hasWork;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        _hasWork = false;
        foreach (var cluster in _clusters.All)
        {
            foreach (
                var (use, _) in await _flags.FindAbandonedAsync(MaintenanceFlag.HaMode, cluster, cancellationToken)
            )
            {
                // The next tick finds out whether it worked.
                _hasWork = true;
                if (!cluster.Entry.Paused && !_kernel.KillSwitch.State.Active)
                {
                    await _mode.TryEndAbandonedAsync(cluster, use.Node, cancellationToken);
                }
            }
        }
    }
}
