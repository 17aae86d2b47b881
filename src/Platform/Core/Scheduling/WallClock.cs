namespace Jarvis.Platform.Core;

/// <summary>Comparisons with earlier readings of a clock that can be set back.</summary>
internal static class WallClock
{
    /// <summary>
    /// Whether a wait goes on. An end that is further away than the longest wait was computed before the clock was set
    /// back, and counts as reached.
    /// </summary>
    public static bool IsWaiting(DateTimeOffset until, DateTimeOffset now, TimeSpan maxWait) =>
        now < until && until - now <= maxWait;
}
