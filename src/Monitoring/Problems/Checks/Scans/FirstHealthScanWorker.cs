using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Runs the health check of a cluster that has no recommendations yet, as soon as its alerts are known.</summary>
internal sealed class FirstHealthScanWorker(
    LiveClusters clusters,
    FirstCheckTracker checks,
    HealthScanWorker scans,
    WorkerSupervisor supervisor
) : Worker(supervisor, "first health check")
{
    private readonly ConditionalWeakTable<LiveCluster, object> _seen = [];
    private readonly Channel<bool> _signals = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        checks.Finished += Signal;
        try
        {
            _signals.Writer.TryWrite(true);
            await foreach (var _ in _signals.Reader.ReadAllAsync(stoppingToken))
            {
                await RunStepAsync(ScanNewClustersAsync, stoppingToken);
            }
        }
        finally
        {
            checks.Finished -= Signal;
        }
    }

    private void Signal(LiveCluster cluster) => _signals.Writer.TryWrite(true);

    private async Task ScanNewClustersAsync(CancellationToken cancellationToken)
    {
        foreach (var cluster in clusters.All.Where(checks.HaveFinished))
        {
            await scans.Recommendations.TryCatchUpAsync(cancellationToken);
            if (_seen.TryAdd(cluster, cluster) && !scans.HasRecommendations(cluster))
            {
                await scans.ScanNewClusterAsync(cluster, cancellationToken);
            }
        }
    }
}
