using Jarvis.Server.Events;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Deletes the guest updates of a cluster when the cluster is removed.</summary>
internal sealed partial class GuestUpdateCleanupWorker(
    EventLog events,
    GuestUpdateStore store,
    TimeProvider time,
    ILogger<GuestUpdateCleanupWorker> log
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not clean up guest updates: {Reason}")]
    private partial void LogFailed(string reason);
}
