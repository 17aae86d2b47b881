using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.HostConfig;

/// <summary>Runs the daily configuration backups, and deletes the backups of a cluster when it is removed.</summary>
internal sealed partial class HostConfigWorker(
    HostConfigService backups,
    LiveClusters clusters,
    TimeProvider time,
    ILogger<HostConfigWorker> log
) : BackgroundService
{
    internal static readonly TimeSpan CheckInterval = TimeSpan.FromHours(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var previous = clusters.All;
        using var subscription = clusters.Subscribe(current =>
        {
            foreach (var key in previous.Select(c => c.Key).Except(current.Select(c => c.Key), StringComparer.Ordinal))
            {
                _ = RunAsync(() => backups.DeleteAsync(key, null, stoppingToken));
            }

            previous = current;
        });
        using var timer = new PeriodicTimer(CheckInterval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await RunAsync(() => backups.BackUpDueNodesAsync(stoppingToken));
        }
    }

    private async Task RunAsync(Func<Task> action)
    {
        try
        {
            await action();
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // An exception that left this worker would stop the server.
            LogFailed(e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot update the host configuration backups: {Reason}")]
    private partial void LogFailed(string reason);
}
