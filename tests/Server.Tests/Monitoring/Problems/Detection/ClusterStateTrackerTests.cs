using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class ClusterStateTrackerTests
{
    private const string Crashed = "guest-crashed guest/101";

    [Fact]
    public void An_unexplained_stop_is_probed_and_reported_as_a_crash()
    {
        var harness = new TrackerHarness();
        Assert.Empty(harness.Evaluate());
        harness.Set(101, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Equal(101, Assert.Single(harness.ProbeRequests).Guest.Vmid);
        harness.Tracker.CompleteProbe(101, new GuestStopAnalysis(GuestStopCause.Crashed, "kvm[1]: segfault", true));
        var condition = Assert.Single(harness.EvaluateConditions(0));
        Assert.Equal((AlertKinds.GuestCrashed, AlertSeverity.Critical), (condition.Kind, condition.Severity));
        Assert.Contains(condition.Evidence, w => w is { Label: "log entry", Value: "kvm[1]: segfault" });
        Assert.Equal([Crashed], harness.Evaluate());
        harness.Set(101, GuestStatus.Running);
        Assert.Empty(harness.Evaluate());
    }

    [Theory]
    [InlineData(GuestStopCause.Crashed, "guest-101 (101) stopped unexpectedly.")]
    [InlineData(GuestStopCause.Unknown, "guest-101 (101) did not restart after Backup of 101")]
    public void A_backup_is_not_blamed_for_a_proven_crash(GuestStopCause cause, string summary)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        var task = harness.BeginTask("vzdump", "101");
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        harness.EndTask(task);
        harness.Evaluate();
        harness.Evaluate(50);
        harness.Evaluate(60);

        harness.Tracker.CompleteProbe(101, new GuestStopAnalysis(cause, "kvm[1]: segfault", true));

        Assert.StartsWith(summary, Assert.Single(harness.EvaluateConditions()).Summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_crash_is_not_resolved_by_an_outage_of_the_node(bool restartsDuringOutage)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        harness.Tracker.CompleteProbe(101, new GuestStopAnalysis(GuestStopCause.Crashed, "kvm[1]: segfault", true));
        Assert.Equal([Crashed], harness.Evaluate());

        harness.Set("pve1", NodeStatus.Offline);
        for (var poll = 0; poll < 12; poll++)
        {
            if (restartsDuringOutage && poll == 6)
            {
                harness.Restart();
            }

            Assert.Null(Assert.Single(harness.EvaluateConditions(), c => c is { Target: "guest/101" }).Parent);
            Assert.Contains(Crashed, harness.Evaluate());
        }

        harness.Set("pve1", NodeStatus.Online);
        harness.Set(101, GuestStatus.Stopped);
        Assert.Contains(Crashed, harness.Evaluate());
        harness.Set(101, GuestStatus.Running);
        Assert.DoesNotContain(Crashed, harness.Evaluate());
    }

    [Theory]
    [InlineData(false, false, null, false)]
    [InlineData(true, false, null, true)]
    [InlineData(null, false, null, true)]
    [InlineData(false, true, null, true)]
    [InlineData(false, false, "jarvis-keep-running", true)]
    public void A_stop_that_looks_like_a_shutdown_is_a_warning_if_the_guest_should_be_running(
        bool? startsOnBoot,
        bool hasServiceCheck,
        string? tag,
        bool isAlerted
    )
    {
        var harness = new TrackerHarness();
        harness.GuestsWithServiceChecks.Add(hasServiceCheck ? 101 : 102);
        harness.Evaluate();
        harness.Set(101, g => g with { Status = GuestStatus.Stopped, Tags = tag is null ? [] : [tag] });
        harness.Evaluate();
        harness.Tracker.CompleteProbe(
            101,
            new GuestStopAnalysis(
                GuestStopCause.ShutDownFromInside,
                "101.scope: Deactivated successfully.",
                startsOnBoot
            )
        );
        AlertSeverity[] expected = isAlerted ? [AlertSeverity.Warning] : [];
        Assert.Equal(expected, harness.EvaluateConditions(0).Select(c => c.Severity));
        Assert.Equal(expected, harness.EvaluateConditions(600).Select(c => c.Severity));
    }

    [Theory]
    [InlineData("vzrollback", "vzstart")]
    [InlineData("qmrollback", "qmstart")]
    [InlineData("vzrestore", "vzstart")]
    [InlineData("vzstop", "vzstart")]
    public void A_slow_start_after_a_task_is_not_a_crash(string type, string startType)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.EndTask(harness.BeginTask(type, "101"));
        var start = harness.BeginTask(startType, "101");
        harness.Set(101, GuestStatus.Stopped);
        for (var poll = 0; poll < 12; poll++)
        {
            Assert.Empty(harness.Evaluate());
            Assert.Empty(harness.ProbeRequests);
        }

        harness.EndTask(start);
        Assert.Empty(harness.Evaluate());
        harness.Set(101, GuestStatus.Running);
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_stop_without_a_probe_result_is_a_warning_that_may_be_a_shutdown()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        Assert.Empty(harness.Evaluate());
        var condition = Assert.Single(harness.EvaluateConditions());
        Assert.Equal((AlertKinds.GuestCrashed, AlertSeverity.Warning), (condition.Kind, condition.Severity));
        Assert.Contains(condition.Evidence, w => w.Value.Contains("shut down from inside", StringComparison.Ordinal));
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
    public void A_requested_stop_is_not_a_crash(string type, string target)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        var task = harness.BeginTask(type, target);
        Assert.Empty(harness.Evaluate());
        harness.EndTask(task);
        Assert.Empty(harness.Evaluate());
        harness.Set(101, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.ProbeRequests);
        Assert.Empty(harness.Evaluate(3600));
    }

    [Theory]
    [InlineData("vzshutdown", "vzsnapshot", "101")]
    [InlineData("qmstop", "qmsnapshot", "101")]
    [InlineData("qmshutdown", "vzdump", "101")]
    [InlineData("qmshutdown", "qmigrate", "101")]
    [InlineData("vzstop", "vzmigrate", "101")]
    [InlineData("hastop", "hamigrate", "101")]
    [InlineData("qmrollback", "qmsnapshot", "101")]
    [InlineData("qmshutdown", "migrateall", "")]
    public void A_requested_stop_stays_requested_if_a_later_task_does_not_start_the_guest(
        string stopType,
        string laterType,
        string laterTarget
    )
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.EndTask(harness.BeginTask(stopType, "101"));
        harness.Evaluate(3);
        harness.EndTask(harness.BeginTask(laterType, laterTarget));
        harness.Set(101, GuestStatus.Stopped);
        for (var poll = 0; poll < 30; poll++)
        {
            Assert.Empty(harness.Evaluate());
            Assert.Empty(harness.ProbeRequests);
        }
    }

    [Fact]
    public void A_guest_that_was_stopped_and_started_must_return_after_a_backup()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        foreach (var type in (string[])["vzstop", "vzstart", "vzdump"])
        {
            harness.EndTask(harness.BeginTask(type, "101"));
            harness.Evaluate(3);
        }

        harness.Set(101, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        harness.Evaluate(120);
        Assert.Equal([Crashed], harness.Evaluate(20));
    }

    [Theory]
    [InlineData("vzdump", "101")]
    [InlineData("vzmigrate", "101")]
    [InlineData("qmreboot", "101")]
    [InlineData("hamigrate", "101")]
    [InlineData("vzsnapshot", "101")]
    public void A_guest_interrupted_by_a_task_is_alerted_only_if_it_does_not_return(string type, string target)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        var task = harness.BeginTask(type, target);
        harness.Set(101, GuestStatus.Stopped);
        for (var minute = 0; minute < 60; minute++)
        {
            Assert.Empty(harness.Evaluate(60));
        }

        harness.EndTask(task);
        Assert.Empty(harness.Evaluate());
        harness.Evaluate(50);
        harness.Evaluate(60);
        Assert.Equal([Crashed], harness.Evaluate(20));
        harness.Set(101, GuestStatus.Running);
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_backup_job_of_several_guests_explains_only_the_locked_one()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.BeginTask("vzdump", "");
        harness.Set(101, g => g with { Status = GuestStatus.Stopped, Lock = "backup" });
        harness.Set(102, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Equal(102, Assert.Single(harness.ProbeRequests).Guest.Vmid);
    }

    [Fact]
    public void A_later_start_task_cancels_an_earlier_stop_request()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.EndTask(harness.BeginTask("qmstop", "101"));
        harness.Evaluate(1);
        harness.EndTask(harness.BeginTask("qmstart", "101"));
        harness.Evaluate(1);
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate(5);
        Assert.Single(harness.ProbeRequests);
    }

    [Fact]
    public void A_task_that_ended_before_the_first_evaluation_does_not_explain_a_stop()
    {
        var harness = new TrackerHarness();
        harness.EndTask(harness.BeginTask("qmstop", "101"));
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        Assert.Single(harness.ProbeRequests);
    }

    [Fact]
    public void Guests_and_nodes_that_are_off_at_the_first_evaluation_raise_no_alert()
    {
        var harness = new TrackerHarness();
        harness.Set(101, GuestStatus.Stopped);
        harness.Set("pve2", NodeStatus.Offline);
        for (var i = 0; i < 10; i++)
        {
            Assert.Empty(harness.Evaluate());
        }
    }

    [Fact]
    public void HA_gets_a_grace_period_to_restart_its_guest()
    {
        var harness = new TrackerHarness();
        harness.Set(101, g => g with { HaState = "started" });
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate(120));
        harness.Evaluate(90);
        Assert.Equal([Crashed], harness.Evaluate(20));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_a_guest_that_crashed_during_a_maintenance_window_is_reported_at_its_end(bool restarts)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.IsInWindow = (_, _) => true;
        harness.EndTask(harness.BeginTask("qmshutdown", "102"));
        harness.Set(101, GuestStatus.Stopped);
        harness.Set(102, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate(3600));
        if (restarts)
        {
            harness.Restart();
            Assert.Empty(harness.Evaluate());
        }

        harness.IsInWindow = (_, _) => false;
        Assert.Equal([Crashed], harness.Evaluate(20));
    }

    [Fact]
    public void A_guest_that_runs_again_at_the_end_of_a_maintenance_window_has_no_crash_loop()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.IsInWindow = (_, _) => true;
        for (var i = 0; i < 4; i++)
        {
            harness.Set(101, GuestStatus.Stopped);
            harness.Evaluate();
            Assert.Empty(harness.Evaluate(20));
            harness.Set(101, GuestStatus.Running);
            harness.Evaluate();
        }

        harness.IsInWindow = (_, _) => false;
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_maintenance_window_of_the_node_keeps_an_earlier_crash_alert()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        Assert.Equal([Crashed], harness.Evaluate(20));
        harness.IsInWindow = (_, node) => node == "pve1";
        Assert.Equal([Crashed], harness.Evaluate());
    }

    [Fact]
    public void A_maintenance_window_clears_a_crash_alert()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        Assert.Equal([Crashed], harness.Evaluate(20));
        harness.IsInWindow = (target, _) => target == "guest/101";
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void Three_crashes_in_ten_minutes_are_a_crash_loop_until_the_guest_is_stable_for_as_long()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        for (var i = 0; i < 3; i++)
        {
            Assert.DoesNotContain("guest-flapping guest/101", harness.Evaluate());
            harness.Set(101, GuestStatus.Stopped);
            harness.Evaluate();
            harness.Evaluate(20);
            harness.Set(101, GuestStatus.Running);
        }

        Assert.Equal(["guest-flapping guest/101"], harness.Evaluate());
        Assert.Equal(["guest-flapping guest/101"], harness.Evaluate(300));
        Assert.Empty(harness.Evaluate(300));
    }

    [Fact]
    public void A_guest_that_is_down_after_a_crash_loop_stays_alerted_until_it_is_started_or_marked_as_off()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        for (var i = 0; i < 3; i++)
        {
            harness.Set(101, GuestStatus.Running);
            harness.Evaluate();
            harness.Set(101, GuestStatus.Stopped);
            harness.Evaluate();
            harness.Evaluate(20);
        }

        for (var hour = 0; hour < 5; hour++)
        {
            Assert.Equal(["guest-flapping guest/101"], harness.Evaluate(3600));
        }

        harness.IsInWindow = (_, _) => true;
        Assert.Empty(harness.Evaluate());
        harness.IsInWindow = (_, _) => false;
        harness.Set(101, GuestStatus.Running);
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_requested_pause_raises_no_alert()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.BeginTask("qmpause", "101");
        harness.Set(101, GuestStatus.Paused);
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_migration_raises_no_alert()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.BeginTask("qmigrate", "101");
        harness.Set(101, g => g with { Lock = "migrate" });
        Assert.Empty(harness.Evaluate());
        harness.Set(101, g => g with { Node = "pve3", Lock = null });
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_guest_missing_from_three_polls_is_alerted()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(101, g => g with { Missing = true, Status = GuestStatus.Unknown });
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate());
        Assert.Equal(["guest-missing guest/101"], harness.Evaluate());
        harness.Set(101, g => g with { Missing = false, Status = GuestStatus.Running });
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_destroyed_guest_is_no_longer_tracked()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();
        Assert.Equal([Crashed], harness.Evaluate(20));
        harness.View = harness.View with { Guests = [.. harness.View.Guests.Where(g => g.Vmid != 101)] };
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_crash_alert_survives_a_server_restart()
    {
        var before = new TrackerHarness();
        before.Evaluate();
        before.Set(101, GuestStatus.Stopped);
        before.Evaluate();
        var condition = before.EvaluateConditions(20).Single();
        var alert = new Alert
        {
            Id = "1",
            Kind = condition.Kind,
            Cluster = "lab",
            Target = condition.Target,
            Name = condition.Name,
            Severity = condition.Severity,
            Summary = condition.Summary,
            RaisedAt = default,
        };

        var after = new TrackerHarness(null, alert);
        after.Set(101, GuestStatus.Stopped);
        Assert.Equal([Crashed], after.Evaluate());
        Assert.Equal([Crashed], after.Evaluate(3600));
        after.Set(101, GuestStatus.Running);
        Assert.Empty(after.Evaluate());
    }

    [Theory]
    [InlineData(GuestStopCause.Requested, null, false)]
    [InlineData(GuestStopCause.Requested, "kvm[1]: segfault", false)]
    [InlineData(GuestStopCause.ShutDownFromInside, "kvm[1]: segfault", true)]
    [InlineData(GuestStopCause.ShutDownFromInside, "kvm[1]: segfault", false, false)]
    [InlineData(GuestStopCause.ShutDownFromInside, null, true)]
    [InlineData(GuestStopCause.Crashed, "kvm[1]: segfault", true)]
    [InlineData(GuestStopCause.Unknown, "kvm[1]: segfault", true)]
    public void A_guest_that_was_down_before_a_server_restart_is_probed_once_before_the_state_is_settled(
        GuestStopCause probeResult,
        string? proof,
        bool isAlerted,
        bool startsOnBoot = true
    )
    {
        var harness = new TrackerHarness(
            null,
            new Alert
            {
                Id = "1",
                Kind = AlertKinds.GuestCrashed,
                Cluster = "lab",
                Target = "guest/101",
                Name = "guest-101 (101)",
                Severity = AlertSeverity.Critical,
                Summary = "",
                RaisedAt = default,
                Evidence = [],
                Facts = AlertFacts.Write(new GuestStopFacts(proof, null, null)),
            }
        );
        harness.Set(101, GuestStatus.Stopped);
        Assert.Equal([Crashed], harness.Evaluate());
        Assert.Equal(101, Assert.Single(harness.ProbeRequests).Guest.Vmid);
        Assert.Equal([Crashed], harness.Evaluate());
        Assert.Empty(harness.ProbeRequests);
        Assert.False(harness.IsSettled);
        harness.Tracker.CompleteProbe(101, new GuestStopAnalysis(probeResult, null, startsOnBoot));
        Assert.Equal(isAlerted ? [Crashed] : (string[])[], harness.Evaluate());
        Assert.True(harness.IsSettled);
        Assert.Empty(harness.ProbeRequests);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public void A_clock_jump_of_an_hour_changes_nothing(int hours)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        var backup = harness.BeginTask("vzdump", "102");
        harness.Set(102, GuestStatus.Stopped);
        harness.Evaluate();
        harness.ClockOffset = TimeSpan.FromHours(hours);
        Assert.Empty(harness.Evaluate());
        harness.EndTask(backup);
        Assert.Empty(harness.Evaluate());
        harness.Set(102, GuestStatus.Running);
        Assert.Empty(harness.Evaluate());
        harness.EndTask(harness.BeginTask("qmstop", "101"));
        harness.Set(101, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.ProbeRequests);
    }
}
