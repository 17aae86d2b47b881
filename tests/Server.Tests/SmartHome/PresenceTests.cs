using Jarvis.Server.SmartHome;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.SmartHome;

public sealed class PresenceTests
{
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private Whereabouts? _at;

    [Fact]
    public void A_day_of_coming_and_going()
    {
        Assert.Equal(PresenceState.Home, See(true));
        Assert.Equal(PresenceState.JustLeft, See(false));
        Assert.Equal(PresenceState.JustLeft, After(TimeSpan.FromMinutes(9.9), false));
        Assert.Equal(PresenceState.Away, After(TimeSpan.FromMinutes(0.1), false));
        Assert.Equal(PresenceState.Away, After(TimeSpan.FromHours(23.8), false));
        Assert.Equal(PresenceState.ExtendedAway, After(TimeSpan.FromHours(0.2), false));
        Assert.Equal(PresenceState.JustArrived, See(true));
        Assert.Equal(PresenceState.JustArrived, After(TimeSpan.FromMinutes(9.9), true));
        Assert.Equal(PresenceState.Home, After(TimeSpan.FromMinutes(0.1), true));
    }

    [Fact]
    public void Who_is_back_within_ten_minutes_was_never_away()
    {
        See(true);
        See(false);
        Assert.Equal(PresenceState.Home, After(TimeSpan.FromMinutes(5), true));
    }

    [Fact]
    public void Of_who_was_away_when_it_began_nobody_says_that_they_just_left() =>
        Assert.Equal(PresenceState.Away, See(false));

    [Fact]
    public void What_does_not_change_keeps_since_when_it_is_so()
    {
        See(true);
        var since = _at!.Since;
        After(TimeSpan.FromHours(5), true);
        Assert.Equal(since, _at.Since);
    }

    private PresenceState After(TimeSpan time, bool isHome)
    {
        _time.Advance(time);
        return See(isHome);
    }

    private PresenceState See(bool isHome)
    {
        _at = Presence.Seen(_at, isHome, _time.GetUtcNow());
        return Presence.StateOf(_at, _time.GetUtcNow());
    }
}
