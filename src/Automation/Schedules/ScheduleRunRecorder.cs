using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// Stores and reports the outcome of runs. It tries again while the disk is full, and corrects an unknown outcome once
/// the gate has determined it.
/// </summary>
internal sealed partial class ScheduleRunRecorder(
    SafetyKernel kernel,
    ScheduleStore store,
    LiveClusters clusters,
    EventLog events,
    TimeProvider time,
    ILogger<ScheduleRunRecorder> log
)
{
    private const int MaxMessageLength = 1000;

    /// <summary>How long a finished run is still worth an event, and its unknown outcome is looked up.</summary>
    [Limit("Time in which the unknown result of a scheduled run can still be corrected")]
    private static readonly TimeSpan FollowUpTime = TimeSpan.FromDays(2);

    private readonly ConcurrentQueue<PendingRun> _pending = new();

    public bool HasPendingRuns => !_pending.IsEmpty;

    public Task FinishAsync(ScheduleRunRow run, ToolOutcome? outcome)
    {
        var (status, message) = Summarize(run.Tool, outcome);
        return FinishAsync(run, status, message);
    }

    public Task FinishAsync(ScheduleRunRow run, ScheduleRunStatus status, string? message)
    {
        SetResult(run, status, message);
        return ProcessAsync(new(run));
    }

    /// <summary>Ends a waiting run whose schedule a user has stopped, which needs no notification.</summary>
    public Task CancelAsync(ScheduleRunRow run, string message)
    {
        SetResult(run, ScheduleRunStatus.Missed, message);
        return ProcessAsync(new(run) { IsExpected = true });
    }

    /// <summary>Reports a run that was stored as finished.</summary>
    public Task ReportAsync(ScheduleRunRow run) => ProcessAsync(new(run) { IsSaved = true });

    /// <summary>Follows up a stored run whose outcome is unknown.</summary>
    public Task FollowUpAsync(ScheduleRunRow run) => ProcessAsync(new(run) { IsSaved = true, IsReported = true });

    public async Task ProcessPendingAsync()
    {
        for (var count = _pending.Count; count > 0 && _pending.TryDequeue(out var pending); count--)
        {
            await ProcessAsync(pending);
        }
    }

    public async Task<bool> TrySaveAsync(ScheduleRunRow run)
    {
        try
        {
            await store.SaveRunAsync(run, CancellationToken.None);
            return true;
        }
        catch (DbException e)
        {
            LogNotSaved(run.ScheduleId, e.Message);
            return false;
        }
    }

    /// <summary>Removes the task IDs and the tool's name from a message of the gate.</summary>
    public static string ToUserText(string tool, string message)
    {
        var text = InternalNames.ReplaceTaskIds(message);
        var hasInternalName = tool.Contains('_', StringComparison.Ordinal);
        return PlainText.Shown(
            hasInternalName ? text.Replace(tool, $"“{ToolTitles.Describe(tool)}”", StringComparison.Ordinal) : text,
            MaxMessageLength
        );
    }

    internal static (ScheduleRunStatus Status, string? Message) Summarize(string tool, ToolOutcome? outcome) =>
        outcome switch
        {
            ToolOutcome.Completed completed when ToolCommandResult.FindFailure(completed.Output) is { } failure => (
                ScheduleRunStatus.Failed,
                failure
            ),
            { Summary: { Result: RunResult.NothingToDo } summary } => (
                ScheduleRunStatus.NothingToDo,
                $"{summary.Headline}."
            ),
            ToolOutcome.Failed { Summary: { Result: RunResult.PartlyDone } summary } failed => (
                ScheduleRunStatus.PartlyDone,
                summary.Explain(failed.Why)
            ),
            // The gate reads nothing back after a restart, but it has seen the Proxmox task succeed.
            ToolOutcome.Completed
            {
                IsReconciled: true,
                Verification: { State: VerificationState.NotConfirmed } verification
            } when ToolFacts.Get(tool).Has(ToolTraits.EndsWithTask) => (
                ScheduleRunStatus.Succeeded,
                $"The action completed. {verification.Describe()}"
            ),
            ToolOutcome.Completed { Verification: { State: VerificationState.NotConfirmed } verification } => (
                ScheduleRunStatus.Unknown,
                verification.Describe()
            ),
            ToolOutcome.Completed => (ScheduleRunStatus.Succeeded, outcome.Verification?.Describe()),
            ToolOutcome.Failed failed => (ScheduleRunStatus.Failed, failed.Why),
            ToolOutcome.Refused refused => (ScheduleRunStatus.Refused, refused.Why),
            ToolOutcome.Unknown unknown => (ScheduleRunStatus.Unknown, unknown.Why),
            _ => (ScheduleRunStatus.Unknown, "The outcome was not recorded. Check the tasks."),
        };

    private void SetResult(ScheduleRunRow run, ScheduleRunStatus status, string? message)
    {
        run.Status = status;
        run.Message = message is null ? null : ToUserText(run.Tool, message);
        run.FinishedAt ??= time.GetUtcNow();
        run.WaitUntil = null;
    }

    private async Task ProcessAsync(PendingRun pending)
    {
        var run = pending.Run;
        var isRecent = time.GetUtcNow() - run.FinishedAt < FollowUpTime;
        var (status, message) = Summarize(run.Tool, IsUnresolved(run) ? kernel.Invoker.Find(run.AuditId!) : null);
        if (status is not ScheduleRunStatus.Unknown)
        {
            SetResult(run, status, message);
            pending = new(run);
        }

        pending.IsSaved = pending.IsSaved || await TrySaveAsync(run);
        pending.IsReported = pending.IsReported || !isRecent || await TryReportAsync(pending);
        if (!pending.IsSaved || !pending.IsReported || (isRecent && IsUnresolved(run)))
        {
            _pending.Enqueue(pending);
        }
    }

    private static bool IsUnresolved(ScheduleRunRow run) =>
        run is { Status: ScheduleRunStatus.Unknown, AuditId: not null };

    /// <summary>Posts the event of a finished run. A problem is a warning, which is notified.</summary>
    private async Task<bool> TryReportAsync(PendingRun pending)
    {
        if (!events.Health.Available)
        {
            return false;
        }

        var run = pending.Run;
        var subject = $"The scheduled action {ScheduleService.Describe(run.Tool, run.GetCurrentTargets(clusters))}";
        // Events reach viewers and notification channels, so they leave out errors that can quote a command's output.
        var (type, summary) = run.Status switch
        {
            ScheduleRunStatus.Succeeded => ("schedule.succeeded", $"{subject} succeeded."),
            ScheduleRunStatus.NothingToDo => ("schedule.succeeded", $"{subject} had nothing to do."),
            ScheduleRunStatus.PartlyDone => (
                "schedule.failed",
                $"{subject} is only partly done. See Automation → Runs."
            ),
            ScheduleRunStatus.Missed => ("schedule.missed", $"{subject} was missed. {run.Message}"),
            ScheduleRunStatus.Refused => ("schedule.refused", $"{subject} was refused. {run.Message}"),
            ScheduleRunStatus.Failed => ("schedule.failed", $"{subject} failed. See Automation → Runs."),
            _ => ("schedule.unknown", $"{subject} has an unknown outcome. See Automation → Runs."),
        };
        var isProblem = !pending.IsExpected && await HasNewProblemAsync(run);
        try
        {
            await events.AppendAsync(
                new()
                {
                    Type = type,
                    Severity = isProblem ? Severity.Warning : Severity.Info,
                    Source = Source.System,
                    Cluster = run.Cluster.Length == 0 ? null : run.Cluster,
                    Summary = PlainText.Shown($"{summary} {run.Warning}".TrimEnd(), 400),
                    Correlation = run.ScheduleId,
                },
                CancellationToken.None
            );
            return true;
        }
        catch (EventLogUnavailableException)
        {
            return false;
        }
    }

    // Every run repeats its warning, or the error of one broken target, but only the first one is notified.
    private async Task<bool> HasNewProblemAsync(ScheduleRunRow run)
    {
        try
        {
            return run.Status switch
            {
                ScheduleRunStatus.Succeeded or ScheduleRunStatus.NothingToDo => run.Warning is not null
                    && run.Warning != await store.GetPreviousWarningAsync(run, CancellationToken.None),
                ScheduleRunStatus.PartlyDone => run.Message
                    != await store.GetPreviousMessageAsync(run, CancellationToken.None),
                _ => true,
            };
        }
        catch (DbException)
        {
            return true;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save a run of schedule {Id}: {Reason}")]
    private partial void LogNotSaved(string id, string reason);

    private sealed class PendingRun(ScheduleRunRow run)
    {
        public ScheduleRunRow Run => run;
        public bool IsExpected { get; init; }
        public bool IsSaved { get; set; }
        public bool IsReported { get; set; }
    }
}
