using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

public sealed class RelayRulesTests
{
    private static readonly DateTimeOffset LastAnswer = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Now = LastAnswer.AddHours(1);

    private static readonly Alert Crash = new()
    {
        Id = "a1",
        Kind = AlertKinds.GuestCrashed,
        Cluster = "lab",
        Target = "guest/102",
        Name = "db (102)",
        Severity = AlertSeverity.Critical,
        Summary = "db (102) stopped unexpectedly.",
        RaisedAt = LastAnswer.AddSeconds(-10),
    };

    private static readonly Alert LaterCrash = Crash with { RaisedAt = LastAnswer.AddMinutes(30) };

    /// <summary>Another kind of the same family.</summary>
    private static readonly MainAlert Known = new(
        "lab",
        AlertKinds.GuestFlapping,
        "guest/102",
        AlertSeverity.Critical,
        IsDependent: false,
        IsAnnounced: true,
        SilencedUntil: null
    );

    [Fact]
    public void A_new_alert_is_reported_unless_it_has_a_cause_or_is_only_recorded()
    {
        Assert.True(ShouldReport(Crash));
        Assert.True(ShouldReport(Crash, Known with { Cluster = "office" }, Known with { Target = "guest/103" }));
        Assert.False(ShouldReport(Crash with { Cause = "a0" }));
        Assert.False(ShouldReport(Crash with { SilencedUntil = DateTimeOffset.MaxValue }));
    }

    [Fact]
    public void An_old_alert_that_the_main_instance_did_not_raise_is_not_reported() =>
        Assert.False(ShouldReport(Crash with { RaisedAt = LastAnswer.AddMinutes(-10) }));

    [Fact]
    public void A_known_problem_is_reported_only_if_it_was_not_delivered_is_worse_or_has_returned()
    {
        Assert.False(ShouldReport(Crash, Known));
        Assert.True(ShouldReport(Crash, Known with { IsAnnounced = false }));
        Assert.True(ShouldReport(Crash, Known with { Severity = AlertSeverity.Warning }));
        Assert.True(ShouldReport(LaterCrash, Known));
    }

    [Fact]
    public void A_silence_also_covers_a_return_of_the_problem_until_it_ends()
    {
        Assert.False(ShouldReport(LaterCrash, Known with { SilencedUntil = Now.AddMinutes(1) }));
        Assert.True(ShouldReport(Crash, Known with { SilencedUntil = Now.AddMinutes(-1) }));
    }

    [Fact]
    public void The_main_instance_resolves_only_a_problem_for_which_it_has_its_own_message()
    {
        Assert.True(RelayRules.IsResolvedByMain(Crash, CreateState(Known)));
        Assert.False(RelayRules.IsResolvedByMain(LaterCrash, CreateState(Known)));
        Assert.False(RelayRules.IsResolvedByMain(Crash, CreateState(Known with { IsAnnounced = false })));
        Assert.True(RelayRules.IsTakenOver(LaterCrash, CreateState(Known with { IsAnnounced = false })));
        Assert.False(RelayRules.IsTakenOver(Crash, CreateState(Known with { IsDependent = true })));
    }

    private static bool ShouldReport(Alert alert, params MainAlert[] known) =>
        RelayRules.ShouldReport(alert, CreateState(known), Now);

    private static WatchState CreateState(params MainAlert[] known) =>
        new()
        {
            LastAnswerAt = LastAnswer,
            LastHealthyAt = LastAnswer,
            MainAlerts = known,
        };
}
