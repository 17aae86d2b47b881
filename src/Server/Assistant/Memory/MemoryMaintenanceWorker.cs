using System.Data.Common;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>Deletes expired memories and computes missing embeddings every hour.</summary>
internal sealed partial class MemoryMaintenanceWorker(
    MemoryStore memoryStore,
    MemorySearch search,
    TimeProvider time,
    ILogger<MemoryMaintenanceWorker> log
) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await memoryStore.ExpireAsync(stoppingToken);
                await search.UpdateEmbeddingsAsync(stoppingToken);
            }
            catch (Exception e) when (e is DbException or IOException)
            {
                LogFailed(e.Message);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Memory cleanup failed and will be retried in an hour: {Reason}"
    )]
    private partial void LogFailed(string reason);
}
