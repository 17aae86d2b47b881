using Jarvis.Platform.Core;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// The runs of a schedule that have become due: at most one to start now, and the missed ones before it.
/// </summary>
internal sealed record DueRuns(DateTimeOffset? RunAt, int Missed, DateTimeOffset? Next)
{
    public const int MaxMissedCount = 1000;

    /// <summary>
    /// How late a run may be, unless it waits for other work: a reboot for 03:00 must not happen at noon.
    /// </summary>
    [Limit("Time for which a scheduled run waits for a lock, an offline node or an unreachable cluster")]
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Returns the next run if it is earlier than the stored one, which means that the clock was set back. The time of
    /// the last run is not repeated, unless that run was missed.
    /// </summary>
    public static DateTimeOffset? FindEarlierRun(StoredSchedule schedule, ScheduleRunRow? lastRun, DateTimeOffset now)
    {
        if (schedule.NextRunAt is null && !WasMissedForGood(schedule, lastRun))
        {
            return null;
        }

        var done = lastRun?.Status is ScheduleRunStatus.Missed ? null : lastRun?.DueAt;
        var next = schedule.TryGetTiming()?.GetRunsAfter(now).Cast<DateTimeOffset?>().FirstOrDefault(at => at != done);
        return next < (schedule.NextRunAt ?? DateTimeOffset.MaxValue) ? next : null;
    }

    /// <summary>Whether the schedule has ended with a missed run, as a single run does if the clock jumps past it.</summary>
    public static bool WasMissedForGood(StoredSchedule schedule, ScheduleRunRow? lastRun) =>
        schedule is { NextRunAt: null, Paused: false, PausedReason: null }
        && lastRun?.Status is ScheduleRunStatus.Missed;

    public static DueRuns Find(ScheduleTiming timing, DateTimeOffset due, DateTimeOffset now)
    {
        var earliest = due > now - MaxDelay ? due : now - MaxDelay;
        var runAt = GetRunsFrom(earliest).Select(at => (DateTimeOffset?)at).LastOrDefault();
        var missed = GetRunsFrom(due).TakeWhile(at => at != runAt).Take(MaxMissedCount).Count();
        return new(runAt, missed, timing.GetNext(now));

        IEnumerable<DateTimeOffset> GetRunsFrom(DateTimeOffset start) =>
            timing.GetRunsAfter(start.AddSeconds(-1)).TakeWhile(at => at <= now);
    }
}
