using System.Collections.Concurrent;
using System.Data.Common;

namespace Jarvis.Server.Platform.Workers;

/// <summary>Marks an exception that only says that a store is unavailable. The store logs the cause itself.</summary>
internal interface IStoreOutage;

/// <summary>
/// The error policy of all background work. An exception never leaves its job: it is logged once, and the job is listed
/// as failing until it works again.
/// </summary>
internal sealed partial class WorkerSupervisor(TimeProvider time, ILogger<WorkerSupervisor> log)
{
    /// <summary>How long a restarted worker must run without an exception to count as recovered.</summary>
    internal static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, Failure> _failures = new(StringComparer.Ordinal);

    public TimeProvider Clock => time;

    /// <summary>The names of the jobs whose last run failed, in alphabetical order.</summary>
    public IReadOnlyList<string> FailingJobs =>
        [.. _failures.Where(entry => IsCurrent(entry.Value)).Select(entry => entry.Key).Order(StringComparer.Ordinal)];

    /// <summary>Runs one step of a job. Returns false if the step failed or was canceled.</summary>
    public async Task<bool> RunAsync(string job, Func<CancellationToken, Task> step, CancellationToken stoppingToken)
    {
        try
        {
            await step(stoppingToken);
        }
        catch (Exception exception)
        {
            if (!stoppingToken.IsCancellationRequested)
            {
                Report(job, exception, restartedAt: null);
            }

            return false;
        }

        if (_failures.TryRemove(job, out var failure) && IsCurrent(failure))
        {
            LogRecovered(job);
        }

        return true;
    }

    /// <summary>Reports a worker that ended with an exception and will be restarted.</summary>
    public void ReportRestart(string job, Exception exception) => Report(job, exception, time.GetTimestamp());

    private void Report(string job, Exception exception, long? restartedAt)
    {
        var isRepeated =
            _failures.TryGetValue(job, out var previous) && IsCurrent(previous) && previous.Type == exception.GetType();
        _failures[job] = new(exception.GetType(), restartedAt);
        if (isRepeated)
        {
            return;
        }

        if (exception is DbException or IStoreOutage)
        {
            LogStoreUnavailable(job, exception.Message);
        }
        else
        {
            LogFailed(exception, job);
        }
    }

    private bool IsCurrent(Failure failure) =>
        failure.RestartedAt is not { } restartedAt || time.GetElapsedTime(restartedAt) < RecoveryTime;

    [LoggerMessage(Level = LogLevel.Error, Message = "The background job '{Job}' failed and will be retried")]
    private partial void LogFailed(Exception exception, string job);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The background job '{Job}' is waiting for storage: {Reason}")]
    private partial void LogStoreUnavailable(string job, string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "The background job '{Job}' works again")]
    private partial void LogRecovered(string job);

    private sealed record Failure(Type Type, long? RestartedAt);
}
