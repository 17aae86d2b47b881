using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Memory;

/// <summary>Each hour forgets what has had its time, and measures what was not yet.</summary>
internal sealed partial class Upkeep(Memories memories, Recall recall, TimeProvider time, ILogger<Upkeep> log)
    : BackgroundService
{
    private static readonly TimeSpan Pause = TimeSpan.FromHours(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Pause, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await memories.ExpireAsync(stoppingToken);
                await recall.MeasureAsync(stoppingToken);
            }
            catch (Exception e) when (e is SqliteException or IOException)
            {
                LogFailed(e.Message);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "What has had its time is not forgotten yet; it is tried again in an hour. {Why}"
    )]
    private partial void LogFailed(string why);
}
