using Jarvis.Safety;

namespace Jarvis.Server.Gate;

/// <summary>Periodically determines the outcome of runs whose completion was not observed.</summary>
internal sealed partial class RunReconciliationWorker(
    SafetyKernel kernel,
    TimeProvider time,
    ILogger<RunReconciliationWorker> log
) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await kernel.ReconcileAsync(stoppingToken);
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(e.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not determine the outcome of unfinished runs: {Reason}")]
    private partial void LogFailed(string reason);
}
