using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;

namespace Jarvis.Server.Tests.Monitoring;

public sealed class StateTrackerTests
{
    private const string Crashed = "guest-crashed guest/101";

    [Fact]
    public void A_guest_that_stops_without_a_reason_is_looked_into_and_told_of_as_what_it_was()
    {
        var views = new Views();
        Assert.Empty(views.Look());
        views.Set(101, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        Assert.Equal(101, Assert.Single(views.Questions).Guest.Vmid);
        views.Tracker.Answer(101, new GuestEnd(EndOfGuest.Crashed, "kvm[1]: segfault", true));
        var wrong = Assert.Single(views.Wrong(0));
        Assert.Equal((Kinds.GuestCrashed, AlertSeverity.Critical), (wrong.Kind, wrong.Severity));
        Assert.Contains(wrong.Why, w => w is { What: "proof of a crash", Seen: "kvm[1]: segfault" });
        Assert.Equal([Crashed], views.Look());
        views.Set(101, GuestStatus.Running);
        Assert.Empty(views.Look());
    }

    [Fact]
    public void A_guest_that_shut_itself_down_is_left_in_peace()
    {
        var views = new Views();
        views.Look();
        views.Set(101, GuestStatus.Stopped);
        views.Look();
        views.Tracker.Answer(
            101,
            new GuestEnd(EndOfGuest.ShutDownInside, "101.scope: Deactivated successfully.", true)
        );
        Assert.Empty(views.Look(0));
        Assert.Empty(views.Look(600));
    }

    [Fact]
    public void Where_nobody_answers_a_stop_is_a_crash_that_may_have_been_meant()
    {
        var views = new Views();
        views.Look();
        views.Set(101, GuestStatus.Stopped);
        views.Look();
        Assert.Empty(views.Look());
        var wrong = Assert.Single(views.Wrong());
        Assert.Equal((Kinds.GuestCrashed, AlertSeverity.Warning), (wrong.Kind, wrong.Severity));
        Assert.Contains(wrong.Why, w => w.Seen.Contains("shut down from inside", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("qmstop", "101")]
    [InlineData("qmshutdown", "101")]
    [InlineData("vzstop", "101")]
    [InlineData("vzshutdown", "101")]
    [InlineData("hastop", "101")]
    [InlineData("qmrollback", "101")]
    [InlineData("qmrestore", "101")]
    [InlineData("stopall", "")]
    public void What_somebody_asked_for_is_no_crash(string type, string target)
    {
        var views = new Views();
        views.Look();
        var task = views.Begin(type, target);
        Assert.Empty(views.Look());
        views.End(task);
        Assert.Empty(views.Look());
        views.Set(101, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        Assert.Empty(views.Questions);
        Assert.Empty(views.Look(3600));
    }

    [Theory]
    [InlineData("vzdump", "101")]
    [InlineData("vzmigrate", "101")]
    [InlineData("qmreboot", "101")]
    [InlineData("hamigrate", "101")]
    [InlineData("vzsnapshot", "101")]
    public void What_a_task_holds_is_awaited_and_missed_when_it_does_not_come_back(string type, string target)
    {
        var views = new Views();
        views.Look();
        var task = views.Begin(type, target);
        views.Set(101, GuestStatus.Stopped);
        for (var minute = 0; minute < 60; minute++)
        {
            Assert.Empty(views.Look(60));
        }

        views.End(task);
        Assert.Empty(views.Look());
        views.Look(50);
        views.Look(60);
        Assert.Equal([Crashed], views.Look(20));
        views.Set(101, GuestStatus.Running);
        Assert.Empty(views.Look());
    }

    [Fact]
    public void A_backup_job_of_many_guests_explains_the_one_that_it_holds()
    {
        var views = new Views();
        views.Look();
        views.Begin("vzdump", "");
        views.Set(101, g => g with { Status = GuestStatus.Stopped, Lock = "backup" });
        views.Set(102, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        Assert.Equal(102, Assert.Single(views.Questions).Guest.Vmid);
    }

    [Fact]
    public void Who_starts_a_guest_again_does_not_want_it_off()
    {
        var views = new Views();
        views.Look();
        views.End(views.Begin("qmstop", "101"));
        views.Look(1);
        views.Begin("qmstart", "101");
        views.Look(1);
        views.Set(101, GuestStatus.Stopped);
        views.Look(5);
        Assert.Single(views.Questions);
    }

    [Fact]
    public void A_task_from_before_the_first_look_explains_nothing_now()
    {
        var views = new Views();
        views.End(views.Begin("qmstop", "101"));
        views.Look();
        views.Set(101, GuestStatus.Stopped);
        views.Look();
        Assert.Single(views.Questions);
    }

    [Fact]
    public void What_is_off_at_the_first_sight_is_meant_so()
    {
        var views = new Views();
        views.Set(101, GuestStatus.Stopped);
        views.Set("pve2", NodeStatus.Offline);
        for (var i = 0; i < 10; i++)
        {
            Assert.Empty(views.Look());
        }
    }

    [Fact]
    public void High_availability_has_time_to_start_its_guest_again()
    {
        var views = new Views();
        views.Set(101, g => g with { HaState = "started" });
        views.Look();
        views.Set(101, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        Assert.Empty(views.Look(120));
        views.Look(90);
        Assert.Equal([Crashed], views.Look(20));
    }

    [Fact]
    public void A_guest_in_a_window_is_left_in_peace_and_stays_so_after_it()
    {
        var views = new Views();
        views.Look();
        views.Window = (target, _) => target == "guest/101" ? "maintenance" : null;
        views.Set(101, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        views.Window = (_, _) => null;
        Assert.Empty(views.Look(3600));
    }

    [Fact]
    public void A_crash_that_somebody_says_is_meant_is_over()
    {
        var views = new Views();
        views.Look();
        views.Set(101, GuestStatus.Stopped);
        views.Look();
        Assert.Equal([Crashed], views.Look(20));
        views.Window = (target, _) => target == "guest/101" ? "off on purpose" : null;
        Assert.Empty(views.Look());
    }

    [Fact]
    public void Three_crashes_in_ten_minutes_are_a_loop_until_it_holds_for_as_long()
    {
        var views = new Views();
        views.Look();
        for (var i = 0; i < 3; i++)
        {
            Assert.DoesNotContain("guest-flapping guest/101", views.Look());
            views.Set(101, GuestStatus.Stopped);
            views.Look();
            views.Look(20);
            views.Set(101, GuestStatus.Running);
        }

        Assert.Equal(["guest-flapping guest/101"], views.Look());
        Assert.Equal(["guest-flapping guest/101"], views.Look(300));
        Assert.Empty(views.Look(300));
    }

    [Fact]
    public void A_guest_that_a_loop_has_left_off_stays_in_it_until_somebody_starts_it_or_wants_it_off()
    {
        var views = new Views();
        views.Look();
        for (var i = 0; i < 3; i++)
        {
            views.Set(101, GuestStatus.Running);
            views.Look();
            views.Set(101, GuestStatus.Stopped);
            views.Look();
            views.Look(20);
        }

        for (var hour = 0; hour < 5; hour++)
        {
            Assert.Equal(["guest-flapping guest/101"], views.Look(3600));
        }

        views.Window = (_, _) => "off on purpose";
        Assert.Empty(views.Look());
        views.Window = (_, _) => null;
        views.Set(101, GuestStatus.Running);
        Assert.Empty(views.Look());
    }

    [Fact]
    public void A_guest_that_somebody_paused_is_fine()
    {
        var views = new Views();
        views.Look();
        views.Begin("qmpause", "101");
        views.Set(101, GuestStatus.Paused);
        Assert.Empty(views.Look());
    }

    [Fact]
    public void A_guest_on_the_move_is_one_guest()
    {
        var views = new Views();
        views.Look();
        views.Begin("qmigrate", "101");
        views.Set(101, g => g with { Lock = "migrate" });
        Assert.Empty(views.Look());
        views.Set(101, g => g with { Node = "pve3", Lock = null });
        Assert.Empty(views.Look());
    }

    [Fact]
    public void A_guest_missing_from_three_answers_has_vanished()
    {
        var views = new Views();
        views.Look();
        views.Set(101, g => g with { Missing = true, Status = GuestStatus.Unknown });
        Assert.Empty(views.Look());
        Assert.Empty(views.Look());
        Assert.Equal(["guest-missing guest/101"], views.Look());
        views.Set(101, g => g with { Missing = false, Status = GuestStatus.Running });
        Assert.Empty(views.Look());
    }

    [Fact]
    public void A_guest_that_was_destroyed_is_forgotten()
    {
        var views = new Views();
        views.Look();
        views.Set(101, GuestStatus.Stopped);
        views.Look();
        Assert.Equal([Crashed], views.Look(20));
        views.Now = views.Now with { Guests = [.. views.Now.Guests.Where(g => g.Vmid != 101)] };
        Assert.Empty(views.Look());
    }

    [Fact]
    public void What_is_wrong_before_a_restart_is_so_after_it()
    {
        var before = new Views();
        before.Look();
        before.Set(101, GuestStatus.Stopped);
        before.Look();
        var wrong = before.Wrong(20).Single();
        var alert = new Alert
        {
            Id = "1",
            Kind = wrong.Kind,
            Cluster = "lab",
            Target = wrong.Target,
            Name = wrong.Name,
            Severity = wrong.Severity,
            Summary = wrong.Summary,
            RaisedAt = default,
        };

        var after = new Views(null, alert);
        after.Set(101, GuestStatus.Stopped);
        Assert.Equal([Crashed], after.Look());
        Assert.Equal([Crashed], after.Look(3600));
        after.Set(101, GuestStatus.Running);
        Assert.Empty(after.Look());
    }

    [Theory]
    [InlineData(EndOfGuest.Asked, null, false)]
    [InlineData(EndOfGuest.Asked, "kvm[1]: segfault", false)]
    [InlineData(EndOfGuest.ShutDownInside, "kvm[1]: segfault", false)]
    [InlineData(EndOfGuest.ShutDownInside, null, true)]
    [InlineData(EndOfGuest.Crashed, "kvm[1]: segfault", true)]
    [InlineData(EndOfGuest.Unknown, "kvm[1]: segfault", true)]
    public void Who_was_down_before_a_restart_is_looked_into_once_before_anybody_acts(
        EndOfGuest since,
        string? proof,
        bool isWrong
    )
    {
        var views = new Views(
            null,
            new Alert
            {
                Id = "1",
                Kind = Kinds.GuestCrashed,
                Cluster = "lab",
                Target = "guest/101",
                Name = "guest-101 (101)",
                Severity = AlertSeverity.Critical,
                Summary = "",
                RaisedAt = default,
                Why = proof is null ? [] : [new(Evidence.ProofOfCrash, proof)],
            }
        );
        views.Set(101, GuestStatus.Stopped);
        Assert.Equal([Crashed], views.Look());
        Assert.Equal(101, Assert.Single(views.Questions).Guest.Vmid);
        Assert.Equal([Crashed], views.Look());
        Assert.Empty(views.Questions);
        Assert.False(views.Settled);
        views.Tracker.Answer(101, new GuestEnd(since, null, true));
        Assert.Equal(isWrong ? [Crashed] : (string[])[], views.Look());
        Assert.True(views.Settled);
        Assert.Empty(views.Questions);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public void A_clock_that_jumps_an_hour_changes_nothing(int hours)
    {
        var views = new Views();
        views.Look();
        var backup = views.Begin("vzdump", "102");
        views.Set(102, GuestStatus.Stopped);
        views.Look();
        views.Jump = TimeSpan.FromHours(hours);
        Assert.Empty(views.Look());
        views.End(backup);
        Assert.Empty(views.Look());
        views.Set(102, GuestStatus.Running);
        Assert.Empty(views.Look());
        views.End(views.Begin("qmstop", "101"));
        views.Set(101, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        Assert.Empty(views.Questions);
    }
}
