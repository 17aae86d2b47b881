using Jarvis.Server.Events;

namespace Jarvis.Server.Automation.RollingUpdates;

/// <summary>Deletes the rolling updates of a cluster when the cluster is removed.</summary>
internal sealed partial class RollingUpdateCleanupWorker(
    EventLog events,
    RollingUpdateStore store,
    TimeProvider time,
    ILogger<RollingUpdateCleanupWorker> log
) : BackgroundService
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await foreach (var row in events.SubscribeAsync(stoppingToken))
                {
                    if (row.Event is { Type: "cluster.removed", Cluster: { } cluster })
                    {
                        await store.DeleteClusterAsync(cluster, stoppingToken);
                    }
                }
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception e)
            {
                LogFailed(e.Message);
            }

            await Task.Delay(RetryDelay, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not clean up rolling updates: {Reason}")]
    private partial void LogFailed(string reason);
}
