using Jarvis.Server.Platform.Scheduling;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>
/// The runs of a schedule that have become due: at most one to start now, and the missed ones before it.
/// </summary>
internal sealed record DueRuns(DateTimeOffset? RunAt, int Missed, DateTimeOffset? Next)
{
    public const int MaxMissedCount = 1000;

    /// <summary>
    /// How late a run may be, unless it waits for other work: a reboot for 03:00 must not happen at noon.
    /// </summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(10);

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
