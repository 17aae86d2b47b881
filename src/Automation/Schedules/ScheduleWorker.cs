using Jarvis.Platform.Core;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// Queues due runs and records missed ones. Reads the database only after a change, when a run is due, or when the
/// clock was set back.
/// </summary>
internal sealed class ScheduleWorker(
    ScheduleStore store,
    ScheduleRunner runner,
    ScheduleQueue queue,
    ScheduleRunRecorder recorder,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "schedules")
{
    private long? _version;
    private DateTimeOffset? _nextDue;
    private DateTimeOffset _lastTickAt;
    private bool _isRecovered;

    /// <summary>Whether a missed single run would be due again if the clock were set back.</summary>
    private bool _hasMissedSingleRun;

    protected override bool ActsForUsers => true;

    protected override TimeSpan Period => TimeSpan.FromSeconds(10);

    // A run is handed to the recorder before it leaves the queue, so the order of the last two matters.
    protected override bool IsIdle =>
        _version == store.Version
        && _nextDue is null
        && !_hasMissedSingleRun
        && queue.IsEmpty
        && !recorder.HasPendingRuns;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        store.Changed += Wake;
        return base.StartAsync(cancellationToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await recorder.ProcessPendingAsync();
        var version = store.Version;
        var now = time.GetUtcNow();
        if (now < _lastTickAt)
        {
            _version = null;
        }

        _lastTickAt = now;
        if (version == _version && !(_nextDue <= now))
        {
            return;
        }

        if (!_isRecovered)
        {
            await runner.RecoverAsync(cancellationToken);
            _isRecovered = true;
        }

        var schedules = await store.ListAsync(cancellationToken);
        var lastRuns = await store.GetLastRunsAsync(cancellationToken);
        foreach (var schedule in schedules.OrderBy(s => s.NextRunAt))
        {
            var lastRun = lastRuns.GetValueOrDefault(schedule.Id);
            if (schedule.NextRunAt <= now)
            {
                await StartDueRunAsync(schedule, lastRun, now, cancellationToken);
            }
            else if (DueRuns.FindEarlierRun(schedule, lastRun, now) is { } next)
            {
                await store.MoveNextRunAsync(schedule, next, cancellationToken);
            }
        }

        _hasMissedSingleRun = schedules.Exists(s => DueRuns.WasMissedForGood(s, lastRuns.GetValueOrDefault(s.Id)));

        // These are the times before the claims, so the next tick reads the new ones.
        (_version, _nextDue) = (version, schedules.Min(s => s.NextRunAt));
    }

    private async Task StartDueRunAsync(
        StoredSchedule schedule,
        ScheduleRunRow? lastRun,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var (runs, next) = CreateRuns(schedule, lastRun, now);
        if (!await store.ClaimAsync(schedule, next, runs, cancellationToken))
        {
            return;
        }

        foreach (var run in runs)
        {
            if (run.Status is ScheduleRunStatus.Running)
            {
                _ = runner.RunAsync(schedule, run, cancellationToken);
            }
            else
            {
                await recorder.ReportAsync(run);
            }
        }
    }

    private (List<ScheduleRunRow> Runs, DateTimeOffset? Next) CreateRuns(
        StoredSchedule schedule,
        ScheduleRunRow? lastRun,
        DateTimeOffset now
    )
    {
        var firstDue = schedule.NextRunAt!.Value;
        DueRuns due;
        try
        {
            var timing = schedule.GetTiming();
            // After a clock that was behind is corrected, the runs up to the last one are neither due nor missed.
            var coveredUntil = lastRun?.DueAt ?? schedule.CreatedAt;
            if (firstDue < coveredUntil && coveredUntil <= now)
            {
                firstDue = timing.GetNext(coveredUntil) ?? firstDue;
            }

            due = DueRuns.Find(timing, firstDue, now);
        }
        catch (FormatException e)
        {
            return ([CreateRun(firstDue, $"The schedule has ended. {e.Message}")], null);
        }

        List<ScheduleRunRow> runs = [];
        if (due.Missed > 0)
        {
            var atLeast = due.Missed == DueRuns.MaxMissedCount ? "at least " : "";
            var count = due.Missed == 1 ? "the run was" : $"{atLeast}{due.Missed} runs were";
            runs.Add(
                CreateRun(
                    firstDue,
                    $"The server was stopped, could not read its database or had its clock changed when {count} due."
                )
            );
        }

        if (due.RunAt is { } runAt)
        {
            runs.Add(
                CreateRun(
                    runAt,
                    queue.HasWaitingRun(schedule.Id) ? "The previous run was still waiting, and takes its place." : null
                )
            );
        }

        return (runs, due.Next);

        ScheduleRunRow CreateRun(DateTimeOffset dueAt, string? missedBecause) =>
            new()
            {
                ScheduleId = schedule.Id,
                Cluster = schedule.Cluster,
                Tool = schedule.Tool,
                Targets = schedule.Targets,
                DueAt = dueAt,
                Status = missedBecause is null ? ScheduleRunStatus.Running : ScheduleRunStatus.Missed,
                Message = missedBecause,
                WaitUntil = missedBecause is null ? dueAt + DueRuns.MaxDelay : null,
                FinishedAt = missedBecause is null ? null : now,
            };
    }
}
