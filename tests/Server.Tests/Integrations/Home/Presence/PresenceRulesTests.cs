using Jarvis.Integrations.Home;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Home;

public sealed class PresenceRulesTests
{
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private PresenceStatus? _status;

    [Fact]
    public void Presence_moves_through_all_states_over_a_day()
    {
        Assert.Equal(PresenceState.Home, Observe(true));
        Assert.Equal(PresenceState.JustLeft, Observe(false));
        Assert.Equal(PresenceState.JustLeft, ObserveAfter(TimeSpan.FromMinutes(9.9), false));
        Assert.Equal(PresenceState.Away, ObserveAfter(TimeSpan.FromMinutes(0.1), false));
        Assert.Equal(PresenceState.Away, ObserveAfter(TimeSpan.FromHours(23.8), false));
        Assert.Equal(PresenceState.ExtendedAway, ObserveAfter(TimeSpan.FromHours(0.2), false));
        Assert.Equal(PresenceState.JustArrived, Observe(true));
        Assert.Equal(PresenceState.JustArrived, ObserveAfter(TimeSpan.FromMinutes(9.9), true));
        Assert.Equal(PresenceState.Home, ObserveAfter(TimeSpan.FromMinutes(0.1), true));
    }

    [Fact]
    public void A_resident_who_returns_within_ten_minutes_was_never_away()
    {
        Observe(true);
        Observe(false);
        Assert.Equal(PresenceState.Home, ObserveAfter(TimeSpan.FromMinutes(5), true));
    }

    [Fact]
    public void A_resident_first_observed_as_away_has_not_just_left() =>
        Assert.Equal(PresenceState.Away, Observe(false));

    [Fact]
    public void An_unchanged_status_keeps_its_start_time()
    {
        Observe(true);
        var since = _status!.Since;
        ObserveAfter(TimeSpan.FromHours(5), true);
        Assert.Equal(since, _status.Since);
    }

    private PresenceState ObserveAfter(TimeSpan time, bool isHome)
    {
        _time.Advance(time);
        return Observe(isHome);
    }

    private PresenceState Observe(bool isHome)
    {
        _status = PresenceRules.Update(_status, isHome, _time.GetUtcNow());
        return PresenceRules.GetState(_status, _time.GetUtcNow());
    }
}
