using System.Data.Common;
using System.Globalization;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Waits until a claimed run can start, and sends it through the safety gate.</summary>
internal sealed partial class ScheduleRunner(
    SafetyKernel kernel,
    ScheduleStore store,
    ScheduleOwnership ownership,
    ScheduleQueue queue,
    RunObstacleFinder obstacles,
    ScheduleRunRecorder recorder,
    TargetResolver resolver,
    TimeProvider time,
    ILogger<ScheduleRunner> log
)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan WaitInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(30);

    /// <summary>The time after a run's deadline in which its last attempt may begin.</summary>
    private static readonly TimeSpan LastAttemptTime = TimeSpan.FromMinutes(1);

    private static readonly RunObstacle DatabaseUnavailable = new("The database is unavailable, or the disk is full.");

    /// <summary>
    /// Queues the run before it returns, and never throws. If the server stops, the run stays unfinished for
    /// <see cref="RecoverAsync"/>.
    /// </summary>
    /// <param name="schedule">Null if it was deleted.</param>
    /// <param name="run">A run that is waiting, or that the gate resumes.</param>
    /// <param name="cancellationToken">Signals that the server stops.</param>
    public async Task RunAsync(StoredSchedule? schedule, ScheduleRunRow run, CancellationToken cancellationToken)
    {
        QueuedRun? queued = null;
        try
        {
            var approval = schedule?.Approval;
            var guests = (approval?.Guests ?? []).Select(guest => $"{guest.Target.Cluster}/guest/{guest.Target.Id}");
            queued = new(run, new(run.Tool, approval?.Arguments ?? "{}"), guests.ToHashSet(StringComparer.Ordinal))
            {
                HasResources = run.WaitUntil is null,
            };
            queue.Add(queued);
            await (
                run.WaitUntil is null ? FollowAsync(run, cancellationToken) : WaitAndRunAsync(queued, cancellationToken)
            );
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            var status = run.WaitUntil is null ? ScheduleRunStatus.Unknown : ScheduleRunStatus.Failed;
            await recorder.FinishAsync(run, status, kernel.Redacted(e.Message));
        }
        catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
        {
            LogInterrupted(run.ScheduleId);
        }
        finally
        {
            if (queued is not null)
            {
                queue.Remove(queued);
            }
        }
    }

    /// <summary>
    /// Queues the runs again that were waiting when the server stopped, and follows those that the gate resumes. A
    /// started run is never repeated.
    /// </summary>
    public async Task RecoverAsync(CancellationToken cancellationToken)
    {
        var schedules = await store.ListAsync(cancellationToken);
        foreach (var run in await store.ListUnresolvedRunsAsync(cancellationToken))
        {
            if (run.Status is ScheduleRunStatus.Unknown)
            {
                await recorder.FollowUpAsync(run);
            }
            else if (run.WaitUntil is null && !IsResumed(run))
            {
                await recorder.FinishAsync(
                    run,
                    ScheduleRunStatus.Unknown,
                    "The server stopped during the run. It is not repeated: check the tasks and the audit log."
                );
            }
            else
            {
                _ = RunAsync(schedules.Find(s => s.Id == run.ScheduleId), run, cancellationToken);
            }
        }
    }

    /// <summary>After a restart, only a job can still be running.</summary>
    private bool IsResumed(ScheduleRunRow run) =>
        run.AuditId is not null && kernel.Invoker.Find(run.AuditId) is ToolOutcome.Running;

    private async Task FollowAsync(ScheduleRunRow run, CancellationToken cancellationToken)
    {
        var current = kernel.Invoker.Find(run.AuditId!);
        await recorder.FinishAsync(
            run,
            current is null ? null : await WaitForEndAsync(run.Tool, current, cancellationToken)
        );
    }

    private async Task WaitAndRunAsync(QueuedRun queued, CancellationToken cancellationToken)
    {
        var (run, action) = (queued.Run, queued.Action);
        var deadline = run.WaitUntil!.Value;
        var retryUntil = time.GetUtcNow() + DueRuns.MaxDelay;
        while (time.GetUtcNow() <= deadline + LastAttemptTime)
        {
            if (time.GetUtcNow() < run.DueAt - DueRuns.MaxDelay)
            {
                await recorder.FinishAsync(
                    run,
                    ScheduleRunStatus.Missed,
                    "The server's clock was set back while the run was waiting."
                );
                return;
            }

            var removal = queue.NextRemoval;
            var isLastAttempt = time.GetUtcNow() >= retryUntil || time.GetUtcNow() >= deadline;
            if (await TryRunAsync(queued, isLastAttempt, cancellationToken) is not { } obstacle)
            {
                return;
            }

            // One busy guest must not hold up the others, unless the order matters, as for a shutdown and a start.
            queue.Release(queued, yields: obstacle.IsWork && queued.GuestCount > 1 && !action.IsPowerAction);
            if (obstacle.IsWork)
            {
                deadline = run.DueAt + action.MaxWait;
                retryUntil = time.GetUtcNow() + DueRuns.MaxDelay;
            }
            else if (isLastAttempt)
            {
                await (
                    obstacle.Outcome is null
                        ? recorder.FinishAsync(run, ScheduleRunStatus.Missed, obstacle.Text)
                        : recorder.FinishAsync(run, obstacle.Outcome)
                );
                return;
            }

            var message = ScheduleRunRecorder.ToUserText(run.Tool, obstacle.Text);
            if (run.Message != message || run.WaitUntil != deadline)
            {
                (run.Message, run.WaitUntil, run.AuditId) = (message, deadline, null);
                await recorder.TrySaveAsync(run);
            }

            var interval = obstacle.IsRefusal ? RetryInterval : WaitInterval;
            await removal
                .WaitAsync(interval, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }

        var duration = Durations.Format(deadline - run.DueAt);
        await recorder.FinishAsync(
            run,
            ScheduleRunStatus.Missed,
            $"The run could not start within {duration}. {run.Message ?? "The server was stopped."}"
        );
    }

    /// <summary>Returns what the run must wait for, or null if it has finished.</summary>
    private async Task<RunObstacle?> TryRunAsync(
        QueuedRun queued,
        bool isLastAttempt,
        CancellationToken cancellationToken
    )
    {
        var run = queued.Run;
        try
        {
            var schedule = await store.FindAsync(run.ScheduleId, cancellationToken);
            if (schedule is not { Paused: false })
            {
                await CancelAsync(run, schedule);
                return null;
            }

            var (caller, refusal) = await ownership.CreateCallerAsync(schedule, cancellationToken);
            if (caller is null)
            {
                await recorder.FinishAsync(run, ScheduleRunStatus.Refused, refusal);
                return null;
            }

            ActionGuests? found;
            using (AmbientScope.Enter(caller.Access))
            {
                found = queued.Action.FindGuests(resolver);
            }

            return await FindObstacleAsync(queued, found, isLastAttempt, cancellationToken)
                ?? await InvokeAsync(queued, schedule, caller, found, isLastAttempt, cancellationToken);
        }
        catch (Exception e) when (e is DbException or StoreUnavailableException && run.WaitUntil is not null)
        {
            return DatabaseUnavailable;
        }
    }

    private async Task<RunObstacle?> FindObstacleAsync(
        QueuedRun queued,
        ActionGuests? found,
        bool isLastAttempt,
        CancellationToken cancellationToken
    )
    {
        var (run, action) = (queued.Run, queued.Action);
        queued.GuestCount = found?.Guests.Count ?? 0;
        if (queue.TryAcquire(queued, found is null ? queued.Resources : GetResources(action, found)) is { } blocker)
        {
            // The other run's targets can be outside the scope of this schedule's owner.
            return blocker.Run.ScheduleId == run.ScheduleId
                ? new("The previous run was still in progress.")
                : new($"A scheduled “{ToolTitles.Describe(blocker.Run.Tool)}” comes first.", IsWork: true);
        }

        if (await obstacles.FindShutdownAsync(run.Cluster, found, cancellationToken) is { } shutdown)
        {
            return shutdown;
        }

        if (obstacles.FindUnreadCluster(run.Cluster) is { } unread)
        {
            return isLastAttempt ? null : unread;
        }

        if (found is null or { Cluster.Entry.Paused: true })
        {
            return null;
        }

        // A job waits for whatever one of its steps would wait for.
        foreach (var part in action.Steps.DefaultIfEmpty(action))
        {
            var guests = part == action ? found : part.FindGuests(resolver);
            if (
                guests is not null
                && await FindWorkOrDelayAsync(part, guests, isLastAttempt, cancellationToken) is { } obstacle
            )
            {
                return obstacle;
            }
        }

        return null;
    }

    private async Task<RunObstacle?> FindWorkOrDelayAsync(
        ScheduledAction action,
        ActionGuests found,
        bool isLastAttempt,
        CancellationToken cancellationToken
    ) =>
        await obstacles.FindWorkAsync(action, found, cancellationToken)
        ?? (isLastAttempt ? null : await obstacles.FindDelayAsync(action, found, cancellationToken));

    private async Task<RunObstacle?> InvokeAsync(
        QueuedRun queued,
        StoredSchedule schedule,
        Caller.Schedule caller,
        ActionGuests? found,
        bool isLastAttempt,
        CancellationToken cancellationToken
    )
    {
        var (run, action) = (queued.Run, queued.Action);
        var arguments = Encoding.UTF8.GetBytes(caller.Approval.Arguments);

        // A dry run shows the targets, and keeps the retries out of the audit log.
        var preview = await kernel.Invoker.PreviewAsync(
            run.Tool,
            arguments,
            caller,
            new("schedule", schedule.Id),
            cancellationToken
        );
        if (!isLastAttempt && RunObstacle.IsTransient(preview.Verdict))
        {
            return new(preview.Verdict.Why) { IsRefusal = true };
        }

        List<string> warnings = [.. preview.Plan?.WarningDetails.Where(w => w.IsOmission).Select(w => w.Text) ?? []];
        if (action.HasSelector && found is not null)
        {
            warnings.Insert(0, SelectionHistory.DescribeMissing(schedule, found.Guests, found.Cluster) ?? "");
            schedule = SelectionHistory.Add(schedule, found.Guests);
            await store.UpdateAsync(
                schedule.Id,
                stored => SelectionHistory.Add(stored, found.Guests),
                cancellationToken
            );
        }

        // The run is stored as started before the gate sees it, so that a crash cannot repeat it.
        var (waitUntil, waitReason) = (run.WaitUntil, run.Message);
        var warning = string.Join(' ', warnings).Trim();
        run.Targets = preview.Targets.Count > 0 ? ScheduleService.DescribeTargets(preview.Targets) : schedule.Targets;
        run.Warning = warning.Length == 0 ? null : ScheduleRunRecorder.ToUserText(run.Tool, warning);
        (run.WaitUntil, run.Message) = (null, null);
        if (!await recorder.TrySaveAsync(run))
        {
            (run.WaitUntil, run.Message) = (waitUntil, waitReason);
            return DatabaseUnavailable;
        }

        var turn = new Turn("schedule", schedule.Id)
        {
            AnswerAtOnce = true,
            IdempotencyKey = string.Create(CultureInfo.InvariantCulture, $"{run.DueAt:O} {run.Id} {queued.Attempts++}"),
            Seen = preview.Seen,
        };
        var started = await kernel.Invoker.InvokeAsync(run.Tool, arguments, caller, turn, cancellationToken);
        run.AuditId = started.AuditId;
        await recorder.TrySaveAsync(run);
        var outcome = await WaitForEndAsync(run.Tool, started, cancellationToken);
        if (RunObstacle.FromOutcome(action, outcome) is { } obstacle)
        {
            return obstacle;
        }

        // To a caller with a scope, a guest outside of it does not exist.
        var lostGuests = found is null && (action.HasSelector || action.GetArgument("guest") is not null);
        if (outcome is ToolOutcome.Refused && lostGuests && caller.Access != schedule.Scope)
        {
            run.Warning = "The scope of the schedule's creator or approver has changed since it was approved.";
        }

        await recorder.FinishAsync(run, outcome);
        return null;
    }

    private static HashSet<string> GetResources(ScheduledAction action, ActionGuests found)
    {
        var cluster = found.Cluster.Key;
        var resources = found
            .Guests.Select(guest => string.Create(CultureInfo.InvariantCulture, $"{cluster}/guest/{guest.Vmid}"))
            .ToHashSet(StringComparer.Ordinal);
        if (action.IsBackup)
        {
            resources.UnionWith(found.Guests.Select(guest => $"{cluster}/backup/{guest.Node}"));
        }

        // The plan of a second drill would miss the memory and space that the first one uses for a few minutes.
        if (action.IsDrill)
        {
            resources.Add($"{cluster}/drill");
        }

        return resources;
    }

    private Task CancelAsync(ScheduleRunRow run, StoredSchedule? schedule) =>
        recorder.CancelAsync(
            run,
            $"The schedule was {(schedule is null ? "deleted" : "paused")} before the run started."
        );

    private async Task<ToolOutcome?> WaitForEndAsync(
        string tool,
        ToolOutcome started,
        CancellationToken cancellationToken
    )
    {
        var maxDuration = 2 * (kernel.Invoker.Catalogue.Find(tool)?.Timeout ?? TimeSpan.Zero);
        var startedAt = time.GetTimestamp();
        ToolOutcome? outcome = started;
        // The limit applies if the gate could not record the end of the run.
        while (outcome is ToolOutcome.Running && time.GetElapsedTime(startedAt) < maxDuration)
        {
            // Asking again at once leaves no gap in which an outcome that cannot be stored would be lost.
            var requestedAt = time.GetTimestamp();
            outcome = await kernel.Invoker.EndOfAsync(started.AuditId, cancellationToken);
            if (outcome is ToolOutcome.Running && time.GetElapsedTime(requestedAt) < PollInterval)
            {
                await Task.Delay(PollInterval, time, cancellationToken);
            }
        }

        return outcome;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The server stopped during a run of schedule {Id}")]
    private partial void LogInterrupted(string id);
}
