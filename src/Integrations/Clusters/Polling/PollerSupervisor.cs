namespace Jarvis.Integrations.Clusters;

/// <summary>Runs one poller per monitored cluster and restarts it after a crash. Not thread-safe.</summary>
internal sealed partial class PollerSupervisor(
    ClusterClients clients,
    ChangeRecorder recorder,
    GuestTracker guests,
    TimeProvider clock,
    ILogger<PollerSupervisor> logger
)
{
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(10);

    private readonly Dictionary<LiveCluster, (CancellationTokenSource Stop, Task Run)> _running = [];

    /// <param name="cluster">The cluster. Its connection must be open.</param>
    /// <param name="onEndpointsLearned">
    /// Called after the addresses and certificates of the other nodes were requested from Proxmox.
    /// </param>
    public void Start(LiveCluster cluster, Action? onEndpointsLearned)
    {
        if (_running.ContainsKey(cluster) || clients.Find(cluster) is not { } connection)
        {
            return;
        }

        var cancellation = new CancellationTokenSource();
        // The poller is reused after a crash. It must keep the time of the last successful poll, or an unreachable
        // cluster would go unnoticed.
        var poller = new ClusterPoller(cluster, connection, onEndpointsLearned, recorder, guests, clock, logger);
        _running[cluster] = (cancellation, Task.Run(() => SuperviseAsync(poller, cluster.Key, cancellation.Token)));
    }

    /// <summary>Completes when the poller has stopped publishing.</summary>
    public async Task StopAsync(LiveCluster cluster)
    {
        if (!_running.Remove(cluster, out var running))
        {
            return;
        }

        await running.Stop.CancelAsync();
        await running.Run;
        running.Stop.Dispose();
    }

    public Task StopAllAsync() => Task.WhenAll(_running.Keys.ToList().Select(StopAsync));

    private async Task SuperviseAsync(ClusterPoller poller, string cluster, CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await poller.RunAsync(stoppingToken);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception exception)
            {
                LogCrashed(exception, cluster);
                recorder.RecordReadFailure(
                    cluster,
                    "cluster",
                    "the poller crashed and will restart in 10 s; see the server log for details"
                );
                await Task.Delay(RestartDelay, clock, stoppingToken)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The poller of cluster {Cluster} crashed and will restart.")]
    private partial void LogCrashed(Exception bug, string cluster);
}
