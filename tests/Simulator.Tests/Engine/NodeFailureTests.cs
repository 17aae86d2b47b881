using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class NodeFailureTests
{
    private readonly Lab lab = new();

    [Fact]
    public void The_cached_view_lags_the_live_state_by_up_to_ten_seconds()
    {
        var guest = lab.Guest(105);
        Assert.Equal("OK", lab.RunTask(c => c.Power.Start(guest, Lab.Root)));
        while (lab.Clock.GetUtcNow().Second % 10 != 1)
        {
            lab.AdvanceSeconds(1);
        }

        Assert.Equal("running", Row(105).Status);
        lab.RunTask(c => c.Power.Stop(guest, Lab.Root));
        Assert.Equal(("stopped", "running"), (guest.Status, Row(105).Status));
        lab.AdvanceSeconds(10);
        Assert.Equal("stopped", Row(105).Status);
    }

    [Fact]
    public void A_new_guest_is_unknown_until_the_next_cycle()
    {
        lab.AdvanceSeconds(1);
        lab.Cluster.Read(c =>
            c.Lifecycle.Create(
                "pve1",
                GuestKind.Qemu,
                200,
                new Dictionary<string, string> { ["name"] = "new", ["scsi0"] = "local-lvm:8" },
                Lab.Root
            )
        );
        Assert.Equal(("unknown", false), (Row(200).Status, Row(200).HasData));
        lab.AdvanceSeconds(10);
        Assert.Equal(("stopped", true), (Row(200).Status, Row(200).HasData));
    }

    [Fact]
    public void Guests_of_a_dead_node_keep_their_last_values_for_300_seconds_and_are_then_unknown()
    {
        lab.AdvanceSeconds(25);
        var before = Row(102);
        lab.Cluster.Faults.Add("node-off", "pve2");
        lab.AdvanceSeconds(5);
        Assert.Equal("offline", Node("pve2").Status);
        Assert.Null(Node("pve2").Sample);
        Assert.False(lab.Node("pve2").IsMember);
        lab.AdvanceSeconds(290);
        Assert.Equal(before with { Lock = null }, Row(102));
        lab.AdvanceSeconds(10);
        Assert.Equal(("unknown", false), (Row(102).Status, Row(102).HasData));
        Assert.Equal("pve2", Row(102).Node);
        Assert.Equal("running", Row(101).Status);
    }

    [Fact]
    public void Calls_for_a_dead_node_get_595_and_for_a_hung_one_596()
    {
        lab.Cluster.Faults.Add("node-off", "pve2");
        lab.Cluster.Faults.Add("node-hang", "pve3");
        Assert.Equal((595, "No route to host"), GetError("pve2"));
        Assert.Equal((596, "Connection timed out"), GetError("pve3"));
        Assert.Equal((NodePower.Off, NodePower.Hung), (lab.Node("pve2").Power, lab.Node("pve3").Power));

        (int, string) GetError(string node)
        {
            var e = Lab.AssertRefused(() => lab.Cluster.GetGuestOn(node, GuestKind.Qemu, 102));
            return (e.Status, e.Reason);
        }
    }

    [Fact]
    public void A_dead_node_wakes_by_a_magic_packet_and_starts_its_onboot_guests_in_order()
    {
        var id = lab.Cluster.Faults.Add("node-off", "pve1");
        lab.AdvanceSeconds(10);
        lab.Cluster.Faults.Remove(id);
        lab.AdvanceSeconds(200);
        Assert.Equal(NodePower.Off, lab.Node("pve1").Power);
        Assert.Equal(
            "'pve1' is local node, cannot wake my self!",
            Lab.AssertRefused(() => lab.Cluster.NodeLifecycle.WakeOnLan("pve1", "pve1")).Reason
        );
        Assert.Equal(lab.Node("pve1").Mac, lab.Cluster.Read(c => c.NodeLifecycle.WakeOnLan("pve1", "pve2")));
        Assert.Equal(NodePower.Booting, lab.Node("pve1").Power);
        Assert.True(lab.AdvanceUntil(() => lab.Guest(101).Running, 300));
        var startall = Assert.Single(lab.Cluster.Tasks.OnNode("pve1"), t =>
            t.Upid.Type == "startall" && t.Started > Lab.Noon
        );
        Assert.True(lab.AdvanceUntil(() => !startall.Running));
        Assert.Equal("Starting CT 101", startall.Log[0]);
        Assert.False(lab.Guest(900).Running);
        Assert.InRange(lab.Cluster.Metrics.Sample(lab.Node("pve1")).Uptime, 1, 60);
        Assert.Contains(lab.Cluster.Rrd.GetRows(lab.Node("pve1"), "hour"), r => r.Values.Count == 0);
    }

    [Fact]
    public void Waking_a_node_without_wake_on_lan_fails()
    {
        var cluster = new VirtualCluster(
            lab.Clock,
            1,
            new Scenario
            {
                Name = "two",
                Nodes =
                [
                    new NodeSpec
                    {
                        Name = "a",
                        Ip = "10.0.0.1",
                        WakeOnLan = false,
                    },
                    new NodeSpec { Name = "b", Ip = "10.0.0.2" },
                ],
            }
        );
        Assert.Equal(
            "No wake on LAN MAC address defined for 'a'!",
            Lab.AssertRefused(() => cluster.NodeLifecycle.WakeOnLan("a", "b")).Reason
        );
        Assert.False(cluster.NodeLifecycle.Wake("00:00:00:00:00:01"));
    }

    [Fact]
    public void A_reboot_shuts_guests_down_and_brings_them_back()
    {
        lab.Cluster.Read(c =>
        {
            c.NodeLifecycle.RunPowerCommand("pve2", "reboot", Lab.Root);
            return true;
        });
        Assert.True(lab.Node("pve2").IsResponding);
        Assert.True(lab.AdvanceUntil(() => lab.Node("pve2").Power == NodePower.Booting, 60));
        Assert.False(lab.Guest(102).Running);
        Assert.True(lab.AdvanceUntil(() => lab.Guest(102).Running && lab.Guest(103).Running, 300));
        Assert.Equal(NodePower.On, lab.Node("pve2").Power);
        Assert.Single(lab.Node("pve2").Outages, outage => outage.From > Lab.Noon);
        Assert.Equal("online", Node("pve2").Status);
    }

    [Fact]
    public void A_running_task_dies_with_its_node_and_leaves_its_lock()
    {
        var upid = lab.Cluster.Read(c =>
            c.Backups.Backup("pve2", [102], new BackupOptions { Storage = "nfs" }, Lab.Root)
        );
        lab.AdvanceSeconds(4);
        lab.Cluster.Faults.Add("node-off", "pve2");
        Assert.Equal("unexpected status", lab.WaitForTask(upid));
        Assert.Equal("backup", lab.Guest(102).Lock);
        lab.Cluster.Read(c => c.NodeLifecycle.Wake(c.Nodes["pve2"].Mac));
        Assert.True(
            lab.AdvanceUntil(
                () => lab.Cluster.Tasks.OnNode("pve2").Any(t => t.ExitStatus == "VM is locked (backup)"),
                300
            )
        );
    }

    [Fact]
    public void Two_of_three_nodes_lost_means_no_quorum()
    {
        lab.Cluster.Faults.Add("node-off", "pve2");
        lab.AdvanceSeconds(5);
        Assert.True(lab.Cluster.Quorum.IsQuorate);
        lab.Cluster.Faults.Add("node-off", "pve3");
        lab.AdvanceSeconds(5);
        Assert.False(lab.Cluster.Quorum.IsQuorate);
        Assert.Equal(
            "cluster not ready - no quorum?",
            Lab.AssertRefused(() => lab.Cluster.Power.Start(lab.Guest(900), Lab.Root)).Reason
        );
    }

    private VirtualGuestRow Row(int vmid) =>
        lab.Cluster.Read(c => c.Status.View.Guests.Single(g => g.Guest.VmId == vmid));

    private VirtualNodeRow Node(string name) =>
        lab.Cluster.Read(c => c.Status.View.Nodes.Single(n => n.Node.Name == name));
}
