using Jarvis.Server.Monitoring;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>Virtual machines that stand still although their process runs.</summary>
public sealed class HaltAlertTests
{
    [Theory]
    [InlineData("io-error", Kinds.GuestDiskError)]
    [InlineData("internal-error", Kinds.GuestInternalError)]
    [InlineData("guest-panicked", Kinds.GuestInternalError)]
    public void A_machine_that_fails_is_told_of_at_once_whatever_is_being_done_to_it(string halt, string kind)
    {
        var views = new Views();
        views.Look();
        views.Begin("vzdump", "101");
        views.Halt(101, halt);
        Assert.Equal([$"{kind} guest/101"], views.Look());
        Assert.Empty(views.Questions);
        views.Halt(101, null);
        Assert.Empty(views.Look());
    }

    [Fact]
    public void Of_a_machine_that_is_paused_it_is_found_out_first_whether_somebody_wants_it_so()
    {
        var views = new Views();
        views.Look();
        foreach (var vmid in (int[])[101, 102])
        {
            views.Halt(vmid, "paused");
        }

        Assert.Empty(views.Look());
        Assert.All(views.Questions, q => Assert.True(q.Halted));
        foreach (var asked in views.Questions)
        {
            views.Tracker.Ask(asked.Guest.Vmid);
        }

        Assert.Empty(views.Look(60));
        views.Tracker.Answer(101, wanted: true);
        views.Tracker.Answer(102, wanted: false);
        Assert.Equal(["guest-paused guest/102"], views.Look());

        // Who was let go on may fail before anybody saw it run.
        views.Halt(101, "io-error");
        Assert.Equal(["guest-io-error guest/101", "guest-paused guest/102"], views.Look());
    }

    [Fact]
    public void A_machine_that_sleeps_by_its_own_wish_is_fine()
    {
        var views = new Views();
        views.Look();
        views.Halt(101, "suspended");
        Assert.Empty(views.Look());
        Assert.Empty(views.Questions);
    }

    [Fact]
    public void A_machine_that_had_failed_when_the_server_stopped_keeps_its_alert_only_if_it_is_still_halted()
    {
        var (before, after) = (new Views(), new List<string>());
        before.Look();
        foreach (var vmid in (int[])[101, 102, 103])
        {
            before.Halt(vmid, "io-error");
        }

        var views = new Views(null, [.. before.Wrong().Select(AlertOf)]);
        views.Halt(101, "io-error");
        Assert.Equal(["guest-io-error guest/101"], views.Look());
        Assert.Equal(["guest-io-error guest/101"], views.Look(200));
    }

    private static Alert AlertOf(Condition wrong) =>
        new()
        {
            Id = wrong.Target,
            Kind = wrong.Kind,
            Cluster = "lab",
            Target = wrong.Target,
            Name = wrong.Name,
            Severity = wrong.Severity,
            Summary = wrong.Summary,
            Why = wrong.Why,
            RaisedAt = default,
        };
}
