using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;

namespace Jarvis.Server.Tests.Monitoring;

public sealed class NodeTrackTests
{
    [Fact]
    public void A_node_that_dies_takes_its_guests_along_as_what_follows_from_it()
    {
        var views = new Views();
        views.Set(102, GuestStatus.Stopped);
        views.Look();
        views.Set("pve1", NodeStatus.Offline);
        var wrong = views.Wrong();
        Assert.Equal(
            ["node-offline node/pve1", "guest-unreachable guest/101"],
            wrong.Select(w => $"{w.Kind} {w.Target}")
        );
        Assert.Equal((Kinds.NodeOffline, "node/pve1"), wrong[1].Follows);

        views.Set("pve1", NodeStatus.Online);
        views.Set(101, GuestStatus.Stopped);
        views.Set(102, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        views.Set(101, GuestStatus.Running);
        Assert.Empty(views.Look(120));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, false)]
    [InlineData(null, true)]
    public void After_the_boot_of_its_node_a_guest_is_missed_if_it_starts_with_it(bool? onboot, bool missed)
    {
        var views = new Views();
        views.Look();
        views.Set("pve1", NodeStatus.Offline);
        views.Look();
        views.Set("pve1", NodeStatus.Online);
        views.Set(101, GuestStatus.Stopped);
        views.Set(102, GuestStatus.Running);
        Assert.Empty(views.Look());
        Assert.Empty(views.Look(299));
        Assert.Empty(views.Look());
        Assert.Single(views.Questions);
        views.Tracker.Answer(
            101,
            new GuestEnd(EndOfGuest.ShutDownInside, "101.scope: Deactivated successfully.", onboot)
        );
        Assert.Equal(missed ? ["guest-crashed guest/101"] : (string[])[], views.Look());
    }

    [Fact]
    public void A_guest_that_does_not_start_with_its_node_is_not_missed_where_the_node_was_back_before_anybody_saw_it_go()
    {
        var views = new Views();
        views.Look();
        var start = views.Begin("startall", "");
        views.Set(101, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        views.End(start);
        views.Look();
        views.Look(400);
        views.Tracker.Answer(101, new GuestEnd(EndOfGuest.Unknown, null, false));
        Assert.Empty(views.Look());
        Assert.Empty(views.Look(3600));
    }

    [Theory]
    [InlineData("stopall")]
    [InlineData(null)]
    public void A_node_that_is_meant_to_go_down_is_no_alert(string? task)
    {
        var views = new Views();
        views.Look();
        if (task is not null)
        {
            views.End(views.Begin(task, ""));
        }
        else
        {
            views.Window = (target, node) => node == "pve1" ? "maintenance" : null;
        }

        views.Look();
        views.Set(101, GuestStatus.Stopped);
        views.Set(102, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        views.Set("pve1", NodeStatus.Offline);
        Assert.Empty(views.Look(60));
        views.Window = (_, _) => null;
        Assert.Empty(views.Look(3600));
        views.Set("pve1", NodeStatus.Online);
        views.Set(101, GuestStatus.Running);
        views.Set(102, GuestStatus.Running);
        views.Look();
        views.Set("pve1", NodeStatus.Offline);
        Assert.Contains("node-offline node/pve1", views.Look());
    }

    [Fact]
    public void After_a_restart_that_was_meant_a_guest_is_missed_if_it_starts_with_its_node()
    {
        var views = new Views();
        views.Look();
        var all = views.Begin("stopall", "");
        views.Look(1);
        string[] each = [views.Begin("qmshutdown", "101"), views.Begin("qmshutdown", "102")];
        views.Set(101, GuestStatus.Stopped);
        views.Set(102, GuestStatus.Stopped);
        Assert.Empty(views.Look());
        foreach (var task in each)
        {
            views.End(task);
        }

        views.End(all);
        views.Set("pve1", NodeStatus.Offline);
        Assert.Empty(views.Look(60));
        views.Set("pve1", NodeStatus.Online);
        views.Set(101, GuestStatus.Stopped);
        views.Set(102, GuestStatus.Stopped);
        Assert.Empty(views.Look(60));
        Assert.Empty(views.Look(310));
        Assert.Equal(2, views.Questions.Count);
        views.Tracker.Answer(101, new GuestEnd(EndOfGuest.Asked, "shutdown by root@pam", true));
        views.Tracker.Answer(102, new GuestEnd(EndOfGuest.Asked, "shutdown by root@pam", false));
        Assert.Equal(["guest-crashed guest/101"], views.Look());
        Assert.Equal(["guest-crashed guest/101"], views.Look());
    }

    [Fact]
    public void A_node_missing_from_three_answers_is_a_warning_until_somebody_says_that_it_is_meant_so()
    {
        var views = new Views();
        views.Look();
        views.Set("pve1", NodeStatus.Unknown, missing: true);
        Assert.Empty(views.Look());
        Assert.Empty(views.Look());
        Assert.Contains(views.Wrong(), c =>
            c is { Kind: Kinds.NodeMissing, Target: "node/pve1", Severity: AlertSeverity.Warning }
        );
        views.Window = (target, _) => target == "node/pve1" ? "removed" : null;
        Assert.DoesNotContain("node-missing node/pve1", views.Look());
        views.Window = (_, _) => null;
        Assert.DoesNotContain("node-missing node/pve1", views.Look());
        views.Set("pve1", NodeStatus.Online);
        views.Set(101, GuestStatus.Running);
        views.Set(102, GuestStatus.Running);
        Assert.Empty(views.Look());
    }

    [Fact]
    public void A_node_of_which_Proxmox_knows_nothing_is_told_of_after_three_answers()
    {
        var views = new Views();
        views.Look();
        views.Set("pve1", NodeStatus.Unknown);
        Assert.Empty(views.Look());
        Assert.Empty(views.Look());
        Assert.Contains("node-silent node/pve1", views.Look());
    }

    [Fact]
    public void Lost_quorum_is_told_until_it_is_regained_and_not_while_nobody_knows()
    {
        var views = new Views();
        views.Look();
        views.Now = views.Now with { Header = views.Now.Header with { Quorate = false } };
        Assert.Equal(["quorum-lost cluster"], views.Look());
        views.Now = views.Now with { Header = views.Now.Header with { Quorate = true } };
        Assert.Empty(views.Look());
    }

    [Fact]
    public void Nodes_that_are_out_of_reach_without_quorum_are_one_trouble_with_it()
    {
        var views = new Views();
        views.Look();
        views.Now = views.Now with { Header = views.Now.Header with { Quorate = false } };
        views.Set("pve2", NodeStatus.Offline);
        views.Set("pve3", NodeStatus.Offline);
        Assert.Equal(
            [(Kinds.QuorumLost, null), (Kinds.NodeOffline, Kinds.QuorumLost), (Kinds.NodeOffline, Kinds.QuorumLost)],
            views.Wrong().Where(w => w.Kind != Kinds.GuestUnreachable).Select(w => (w.Kind, w.Follows?.Kind))
        );
        views.Now = views.Now with { Header = views.Now.Header with { Quorate = true } };
        views.Set("pve2", NodeStatus.Online);
        Assert.Null(Assert.Single(views.Wrong(), w => w.Kind == Kinds.NodeOffline).Follows);
    }

    [Fact]
    public void While_nothing_can_be_seen_only_that_is_told()
    {
        var views = new Views();
        views.Look();
        views.Now = views.Now with
        {
            Header = views.Now.Header with { BlindSince = Cluster.Readings.Start, Trouble = "timeout" },
        };
        Assert.Equal(["cluster-blind cluster"], views.Look());
        views.Now = views.Now with { Header = views.Now.Header with { BlindSince = null, Trouble = null } };
        Assert.Empty(views.Look());
    }
}
