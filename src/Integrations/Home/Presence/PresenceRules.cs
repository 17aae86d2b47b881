namespace Jarvis.Integrations.Home;

/// <summary>
/// Whether a resident is home, and since when. Without an observed arrival or departure, the real start time is
/// unknown.
/// </summary>
internal sealed record PresenceStatus(bool IsHome, DateTimeOffset Since, bool IsTransition);

/// <summary>Derives presence states from observations.</summary>
internal static class PresenceRules
{
    /// <summary>
    /// How long an arrival or departure counts as recent. A resident who returns within this period was never away.
    /// </summary>
    [Limit("Time for which a resident has just left or just arrived")]
    public static readonly TimeSpan TransitionPeriod = TimeSpan.FromMinutes(10);

    [Limit("Absence after which a resident is away for a while")]
    public static readonly TimeSpan ExtendedAwayAfter = TimeSpan.FromHours(24);

    /// <summary>Applies an observation. Returns the previous status if nothing changed.</summary>
    public static PresenceStatus Update(PresenceStatus? previous, bool isHome, DateTimeOffset now)
    {
        if (previous is null)
        {
            return new(isHome, now, IsTransition: false);
        }

        if (previous.IsHome == isHome)
        {
            return previous;
        }

        var isTransition = !isHome || !previous.IsTransition || now - previous.Since >= TransitionPeriod;
        return new(isHome, now, isTransition);
    }

    public static PresenceState GetState(PresenceStatus status, DateTimeOffset now) =>
        (status.IsHome, now - status.Since) switch
        {
            (true, var elapsed) => status.IsTransition && elapsed < TransitionPeriod
                ? PresenceState.JustArrived
                : PresenceState.Home,
            (false, var elapsed) when elapsed >= ExtendedAwayAfter => PresenceState.ExtendedAway,
            (false, var elapsed) => status.IsTransition && elapsed < TransitionPeriod
                ? PresenceState.JustLeft
                : PresenceState.Away,
        };
}
