namespace Jarvis.Platform.Core;

/// <summary>Decides on which tick of a timer to repeat work that has a longer interval than the timer.</summary>
internal static class TickSchedule
{
    /// <summary>
    /// Whether this tick is the closest to the due time. Without half a tick of tolerance, timer jitter and the duration
    /// of the last run would postpone the work by a whole tick. A last run in the future means that the clock was set back.
    /// </summary>
    public static bool IsDue(TimeSpan sinceLastRun, TimeSpan interval, TimeSpan tick) =>
        sinceLastRun >= interval - (tick / 2) || sinceLastRun < -tick;
}
