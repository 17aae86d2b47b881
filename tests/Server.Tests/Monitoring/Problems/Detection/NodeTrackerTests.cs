using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class NodeTrackerTests
{
    [Fact]
    public void The_guests_of_an_offline_node_get_dependent_alerts()
    {
        var harness = new TrackerHarness();
        harness.Set(102, GuestStatus.Stopped);
        harness.Evaluate();
        harness.Set("pve1", NodeStatus.Offline);
        var conditions = harness.EvaluateConditions();
        Assert.Equal(
            ["node-offline node/pve1", "guest-unreachable guest/101"],
            conditions.Select(w => $"{w.Kind} {w.Target}")
        );
        Assert.Equal((AlertKinds.NodeOffline, "node/pve1"), conditions[1].Parent);

        harness.Set("pve1", NodeStatus.Online);
        harness.Set(101, GuestStatus.Stopped);
        harness.Set(102, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        harness.Set(101, GuestStatus.Running);
        Assert.Empty(harness.Evaluate(120));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, false)]
    [InlineData(null, true)]
    public void After_a_node_boots_a_stopped_guest_is_alerted_unless_start_at_boot_is_off(bool? onboot, bool isAlerted)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set("pve1", NodeStatus.Offline);
        harness.Evaluate();
        harness.Set("pve1", NodeStatus.Online);
        harness.Set(101, GuestStatus.Stopped);
        harness.Set(102, GuestStatus.Running);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate(299));
        Assert.Empty(harness.Evaluate());
        Assert.Single(harness.ProbeRequests);
        harness.Tracker.CompleteProbe(
            101,
            new GuestStopAnalysis(GuestStopCause.ShutDownFromInside, "101.scope: Deactivated successfully.", onboot)
        );
        Assert.Equal(isAlerted ? ["guest-crashed guest/101"] : (string[])[], harness.Evaluate());
    }

    [Fact]
    public void A_guest_without_start_at_boot_is_not_alerted_after_a_node_reboot_between_two_polls()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        var start = harness.BeginTask("startall", "");
        harness.Set(101, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        harness.EndTask(start);
        harness.Evaluate();
        harness.Evaluate(400);
        harness.Tracker.CompleteProbe(101, new GuestStopAnalysis(GuestStopCause.Unknown, null, false));
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate(3600));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_node_that_fails_during_a_maintenance_window_is_reported_at_its_end(bool restarts)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.IsInWindow = (_, node) => node == "pve1";
        harness.Set("pve1", NodeStatus.Offline);
        Assert.Empty(harness.Evaluate());
        if (restarts)
        {
            harness.Restart();
        }

        Assert.Empty(harness.Evaluate(3600));
        harness.IsInWindow = (_, _) => false;
        Assert.Contains("node-offline node/pve1", harness.Evaluate());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_planned_node_shutdown_raises_no_alert(bool isInWindow)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.EndTask(harness.BeginTask("stopall", ""));
        if (isInWindow)
        {
            harness.IsInWindow = (target, node) => node == "pve1";
        }

        harness.Evaluate();
        harness.Set(101, GuestStatus.Stopped);
        harness.Set(102, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        harness.Set("pve1", NodeStatus.Offline);
        Assert.Empty(harness.Evaluate(60));
        harness.IsInWindow = (_, _) => false;
        Assert.Empty(harness.Evaluate(3600));
        harness.Set("pve1", NodeStatus.Online);
        harness.Set(101, GuestStatus.Running);
        harness.Set(102, GuestStatus.Running);
        harness.Evaluate();
        harness.Set("pve1", NodeStatus.Offline);
        Assert.Contains("node-offline node/pve1", harness.Evaluate());
    }

    [Fact]
    public void After_a_planned_node_reboot_only_a_stopped_guest_with_start_at_boot_is_alerted()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        var stopAll = harness.BeginTask("stopall", "");
        harness.Evaluate(1);
        string[] shutdowns = [harness.BeginTask("qmshutdown", "101"), harness.BeginTask("qmshutdown", "102")];
        harness.Set(101, GuestStatus.Stopped);
        harness.Set(102, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        foreach (var task in shutdowns)
        {
            harness.EndTask(task);
        }

        harness.EndTask(stopAll);
        harness.Set("pve1", NodeStatus.Offline);
        Assert.Empty(harness.Evaluate(60));
        harness.Set("pve1", NodeStatus.Online);
        harness.Set(101, GuestStatus.Stopped);
        harness.Set(102, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate(60));
        Assert.Empty(harness.Evaluate(310));
        Assert.Equal(2, harness.ProbeRequests.Count);
        harness.Tracker.CompleteProbe(
            101,
            new GuestStopAnalysis(GuestStopCause.Requested, "shutdown by root@pam", true)
        );
        harness.Tracker.CompleteProbe(
            102,
            new GuestStopAnalysis(GuestStopCause.Requested, "shutdown by root@pam", false)
        );
        Assert.Equal(["guest-crashed guest/101"], harness.Evaluate());
        Assert.Equal(["guest-crashed guest/101"], harness.Evaluate());
    }

    [Fact]
    public void A_node_missing_from_three_polls_is_a_warning_until_a_maintenance_window_covers_it()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set("pve1", NodeStatus.Unknown, missing: true);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate());
        Assert.Contains(harness.EvaluateConditions(), c =>
            c is { Kind: AlertKinds.NodeMissing, Target: "node/pve1", Severity: AlertSeverity.Warning }
        );
        harness.IsInWindow = (target, _) => target == "node/pve1";
        Assert.DoesNotContain("node-missing node/pve1", harness.Evaluate());
        harness.IsInWindow = (_, _) => false;
        Assert.DoesNotContain("node-missing node/pve1", harness.Evaluate());
        harness.Set("pve1", NodeStatus.Online);
        harness.Set(101, GuestStatus.Running);
        harness.Set(102, GuestStatus.Running);
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_node_with_unknown_status_is_alerted_after_three_polls()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set("pve1", NodeStatus.Unknown);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate());
        Assert.Contains("node-silent node/pve1", harness.Evaluate());
    }

    [Fact]
    public void Lost_quorum_is_alerted_until_it_is_restored()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.View = harness.View with { Header = harness.View.Header with { Quorate = false } };
        Assert.Equal(["quorum-lost cluster"], harness.Evaluate());
        harness.View = harness.View with { Header = harness.View.Header with { Quorate = true } };
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void Offline_nodes_are_grouped_under_the_quorum_alert_while_quorum_is_lost()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.View = harness.View with { Header = harness.View.Header with { Quorate = false } };
        harness.Set("pve2", NodeStatus.Offline);
        harness.Set("pve3", NodeStatus.Offline);
        Assert.Equal(
            [
                (AlertKinds.QuorumLost, null),
                (AlertKinds.NodeOffline, AlertKinds.QuorumLost),
                (AlertKinds.NodeOffline, AlertKinds.QuorumLost),
            ],
            harness
                .EvaluateConditions()
                .Where(w => w.Kind != AlertKinds.GuestUnreachable)
                .Select(w => (w.Kind, w.Parent?.Kind))
        );
        harness.View = harness.View with { Header = harness.View.Header with { Quorate = true } };
        harness.Set("pve2", NodeStatus.Online);
        Assert.Null(Assert.Single(harness.EvaluateConditions(), w => w.Kind == AlertKinds.NodeOffline).Parent);
    }

    [Fact]
    public void An_unreachable_cluster_has_only_the_unreachable_alert()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.View = harness.View with
        {
            Header = harness.View.Header with { UnreachableSince = Readings.Start, Error = "timeout" },
        };
        Assert.Equal(["cluster-blind cluster"], harness.Evaluate());
        harness.View = harness.View with
        {
            Header = harness.View.Header with { UnreachableSince = null, Error = null },
        };
        Assert.Empty(harness.Evaluate());
    }
}
