using System.Collections.Concurrent;
using System.Data.Common;
using System.Reflection;

namespace Jarvis.Platform.Core;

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

    private readonly ConcurrentDictionary<JobKey, Failure> _failures = new();

    public TimeProvider Clock => time;

    /// <summary>The names of the jobs whose last run failed, in alphabetical order.</summary>
    public IReadOnlyList<string> FailingJobs =>
        [
            .. _failures
                .Where(entry => IsCurrent(entry.Value))
                .Select(entry => entry.Key.Job)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Runs one step of a job. Returns false if the step failed or was canceled.</summary>
    public Task<bool> RunAsync(string job, Func<CancellationToken, Task> step, CancellationToken stoppingToken) =>
        RunAsync(new JobKey(job, null), step, stoppingToken);

    /// <summary>
    /// Runs the step for one of several subjects, such as clusters. The job is failing while it fails for any of them.
    /// Call <see cref="ForgetOtherSubjects"/> regularly if subjects can be removed.
    /// </summary>
    public Task<bool> RunAsync(
        string job,
        string subject,
        Func<CancellationToken, Task> step,
        CancellationToken stoppingToken
    ) => RunAsync(new JobKey(job, subject), step, stoppingToken);

    /// <summary>Drops the failures of subjects that no longer exist.</summary>
    public void ForgetOtherSubjects(string job, IEnumerable<string> subjects)
    {
        foreach (var (key, _) in _failures)
        {
            if (key.Job == job && key.Subject is not null && !subjects.Contains(key.Subject))
            {
                _failures.TryRemove(key, out _);
            }
        }
    }

    /// <summary>Reports a worker that ended with an exception and will be restarted.</summary>
    public void ReportRestart(string job, Exception exception) =>
        Report(new(job, null), exception, time.GetTimestamp());

    /// <summary>Reports a consumer that could not keep up with the events. That is not a failure.</summary>
    public void ReportLag(string job) => LogLagged(job);

    private async Task<bool> RunAsync(JobKey job, Func<CancellationToken, Task> step, CancellationToken stoppingToken)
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
            LogRecovered(job.Name);
        }

        return true;
    }

    private void Report(JobKey job, Exception exception, long? restartedAt)
    {
        var errors = exception is AggregateException aggregate
            ? [.. aggregate.Flatten().InnerExceptions]
            : new[] { exception };
        var logged = _failures.TryGetValue(job, out var previous) && IsCurrent(previous) ? previous.Causes : [];
        _failures[job] = new([.. errors.Select(Cause.Of)], restartedAt);
        foreach (var error in errors.ExceptBy(logged, Cause.Of))
        {
            if (error is DbException or IStoreOutage)
            {
                LogStoreUnavailable(job.Name, error.Message);
            }
            else
            {
                LogFailed(error, job.Name);
            }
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "The background job '{Job}' fell behind the events and resumes")]
    private partial void LogLagged(string job);

    private sealed record JobKey(string Job, string? Subject)
    {
        public string Name => Subject is null ? Job : $"{Job} ({Subject})";
    }

    /// <summary>Identifies a repeated exception. Messages are not compared, because they can contain times and IDs.</summary>
    private sealed record Cause(Type Type, MethodBase? Origin)
    {
        public static Cause Of(Exception exception) => new(exception.GetType(), exception.TargetSite);
    }

    private sealed record Failure(Cause[] Causes, long? RestartedAt);
}
