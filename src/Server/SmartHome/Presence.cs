namespace Jarvis.Server.SmartHome;

/// <summary>Where somebody has been since when. Who was not seen to come or go has been there for nobody knows how long.</summary>
internal sealed record Whereabouts(bool IsHome, DateTimeOffset Since, bool Moved);

/// <summary>From whether somebody is seen to where they are.</summary>
internal static class Presence
{
    /// <summary>So long somebody has just come or gone; who is back before that was never away.</summary>
    public static readonly TimeSpan Just = TimeSpan.FromMinutes(10);

    public static readonly TimeSpan Long = TimeSpan.FromHours(24);

    /// <summary>The same as before when nothing changed.</summary>
    public static Whereabouts Seen(Whereabouts? before, bool isHome, DateTimeOffset now) =>
        before is null ? new(isHome, now, Moved: false)
        : before.IsHome == isHome ? before
        : new(isHome, now, Moved: !isHome || !before.Moved || now - before.Since >= Just);

    public static PresenceState StateOf(Whereabouts at, DateTimeOffset now) =>
        (at.IsHome, now - at.Since) switch
        {
            (true, var since) => at.Moved && since < Just ? PresenceState.JustArrived : PresenceState.Home,
            (false, var since) when since >= Long => PresenceState.ExtendedAway,
            (false, var since) => at.Moved && since < Just ? PresenceState.JustLeft : PresenceState.Away,
        };
}
