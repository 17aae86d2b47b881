using Jarvis.Server.Monitoring.Storage;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>Logs failed evaluations, so that they do not stop the monitor. A store outage is logged once.</summary>
internal sealed partial class MonitorErrorHandler(ILogger<ClusterMonitor> log)
{
    private string? _storeError;

    public async Task RunGuardedAsync(
        string tier,
        Func<CancellationToken, Task> check,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await check(cancellationToken);
        }
        catch (EventStoreUnavailableException e)
        {
            ReportStoreError(e.Message);
        }
        catch (Exception exception)
            when (exception is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            LogFailed(exception, tier);
        }
    }

    public void ReportStoreError(string? error)
    {
        if (Interlocked.Exchange(ref _storeError, error) == error)
        {
            return;
        }

        if (error is null)
        {
            LogStoreRecovered();
        }
        else
        {
            LogStoreUnavailable(error);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Alerts and fixes are suspended because the event store is unavailable: {Reason}"
    )]
    private partial void LogStoreUnavailable(string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "The alert and incident stores are available again")]
    private partial void LogStoreRecovered();

    [LoggerMessage(Level = LogLevel.Error, Message = "The {Tier} checks failed. They will run again as scheduled.")]
    private partial void LogFailed(Exception exception, string tier);
}
