using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>The reason why a run cannot start yet.</summary>
/// <param name="Text">Shown while the run waits, also to viewers.</param>
/// <param name="IsWork">Whether it is work in progress, which a run waits for beyond its usual delay.</param>
internal sealed record RunObstacle(string Text, bool IsWork = false)
{
    /// <summary>The outcome to record if the obstacle stays. Null if the run is then missed.</summary>
    public ToolOutcome? Outcome { get; init; }

    /// <summary>Whether it took a plan or a request to find it, so that it is checked less often.</summary>
    public bool IsRefusal { get; init; }

    /// <summary>
    /// Returns an obstacle if the call changed nothing and can succeed in a moment, and otherwise null.
    /// </summary>
    public static RunObstacle? FromOutcome(ScheduledAction action, ToolOutcome? outcome) =>
        DescribeRetry(action, outcome) is { } text ? new(text) { Outcome = outcome, IsRefusal = true } : null;

    /// <summary>
    /// Whether a refusal is likely to end by itself. Others are final: if "start at 07:00" were retried because the
    /// guest is running, it would undo a shutdown at 07:05.
    /// </summary>
    public static bool IsTransient(Verdict verdict) => verdict.Cause?.IsTemporary() is true;

    private static string? DescribeRetry(ScheduledAction action, ToolOutcome? outcome) =>
        outcome switch
        {
            ToolOutcome.Refused refused when IsTransient(refused.Verdict) => refused.Why,
            ToolOutcome.Failed failed
                when action.Facts.Has(ToolTraits.SingleRequest)
                    && (failed.Cause is CauseCode.GuestLocked || GuestLockWaiter.IsLockError(failed.Why)) =>
                "The guest is locked by another operation.",
            _ => null,
        };
}
