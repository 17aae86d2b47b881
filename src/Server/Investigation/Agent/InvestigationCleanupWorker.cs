using Jarvis.Server.Events;

namespace Jarvis.Server.Investigation.Agent;

/// <summary>Deletes the investigations of a cluster when the cluster is removed.</summary>
internal sealed partial class InvestigationCleanupWorker(
    EventLog events,
    InvestigationStore store,
    TimeProvider time,
    ILogger<InvestigationCleanupWorker> log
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
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(e.Message);
            }

            await Task.Delay(RetryDelay, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Investigations of a removed cluster may remain: {Reason}")]
    private partial void LogFailed(string reason);
}
