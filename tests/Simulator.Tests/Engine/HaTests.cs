using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class HaTests
{
    private readonly Lab lab = new();

    [Fact]
    public void A_service_of_a_dead_node_is_fenced_after_a_minute_and_recovered_after_about_two()
    {
        var service = lab.Cluster.Ha.Resources["vm:100"];
        lab.AdvanceSeconds(20);
        Assert.Equal(("started", "active"), (service.State, lab.Cluster.HaController.GetLrmState(lab.Node("pve1"))));
        lab.Cluster.Faults.Add("node-off", "pve1");
        lab.AdvanceSeconds(40);
        Assert.Equal("old timestamp - dead?", lab.Cluster.HaController.GetLrmState(lab.Node("pve1")));
        Assert.NotEqual("fence", service.State);
        Assert.True(lab.AdvanceUntil(() => service.State == "fence", 35));
        Assert.Equal("pve1", lab.Guest(100).Node);
        Assert.True(lab.AdvanceUntil(() => lab.Guest(100).Running, 70));
        Assert.InRange((lab.Clock.GetUtcNow() - Lab.Noon).TotalSeconds, 130, 160);
        Assert.NotEqual("pve1", lab.Guest(100).Node);
        Assert.Contains(lab.Cluster.Tasks.All, t =>
            t.Upid is { Type: "qmstart", Id: "100", User: "root@pam" } && t.Upid.Node == lab.Guest(100).Node
        );
        lab.AdvanceSeconds(20);
        Assert.Equal(("started", lab.Guest(100).Node), (service.State, service.Node));
        Assert.Equal("pve1", lab.Guest(101).Node);
    }

    [Fact]
    public void Recovery_spreads_services_by_count_and_then_by_node_name()
    {
        lab.Cluster.Ha.Add("ct:101", state: "stopped");
        lab.AdvanceSeconds(60);
        lab.Cluster.Faults.Add("node-off", "pve1");
        lab.AdvanceSeconds(200);

        // ct:101 sorts first, and counts on pve2 until its stop request has been handled.
        Assert.Equal(("pve2", false), (lab.Guest(101).Node, lab.Guest(101).Running));
        Assert.Equal(("pve3", true), (lab.Guest(100).Node, lab.Guest(100).Running));
    }

    [Fact]
    public void A_service_recovered_without_its_local_disk_is_in_error_until_disabled_and_cannot_be_used()
    {
        var guest = lab.Guest(102);
        lab.Cluster.Ha.Add("vm:102");
        var service = lab.Cluster.Ha.Resources["vm:102"];
        lab.AdvanceSeconds(20);
        lab.Cluster.Faults.Add("node-off", "pve2");
        Assert.True(lab.AdvanceUntil(() => service.State == "error", 300));
        Assert.Equal(("pve3", false), (guest.Node, guest.Running));

        lab.Cluster.Ha.Update("vm:102", state: "disabled");
        lab.AdvanceSeconds(20);
        Assert.Equal("disabled", service.State);

        lab.Cluster.Ha.Remove("vm:102");
        AssertVolumeIsMissing(lab.Cluster.Read(c => c.Power.Start(guest, Lab.Root)));
        AssertVolumeIsMissing(lab.Cluster.Read(c => c.Migration.Migrate(guest, "pve1", Lab.Root, new())));
        AssertVolumeIsMissing(lab.Cluster.Read(c => c.Snapshots.Rollback(guest, "before-upgrade", Lab.Root)));

        void AssertVolumeIsMissing(string upid) =>
            Assert.Contains("does not exist", lab.WaitForTask(upid), StringComparison.Ordinal);
    }

    [Fact]
    public void A_managed_guest_is_only_requested_to_start_or_stop()
    {
        var guest = lab.Guest(100);
        var upid = lab.Cluster.Read(c => c.Power.Stop(guest, Lab.Root));
        Assert.Equal("hastop", VirtualUpid.Parse(upid)?.Type);
        Assert.Equal("OK", lab.WaitForTask(upid));
        Assert.True(lab.AdvanceUntil(() => !guest.Running, 90));
        lab.AdvanceSeconds(20);
        Assert.Equal("stopped", lab.Cluster.Ha.Resources["vm:100"].State);
        upid = lab.Cluster.Read(c => c.Power.Start(guest, Lab.Root));
        Assert.Equal("hastart", VirtualUpid.Parse(upid)?.Type);
        Assert.Equal("OK", lab.WaitForTask(upid));
        Assert.True(lab.AdvanceUntil(() => guest.Running, 30));
    }

    [Fact]
    public void A_managed_guest_that_crashes_is_started_again()
    {
        lab.AdvanceSeconds(15);
        lab.Cluster.Faults.Add("guest-crash", "100");
        Assert.False(lab.Guest(100).Running);
        Assert.True(lab.AdvanceUntil(() => lab.Guest(100).Running, 30));
    }

    [Fact]
    public void A_managed_guest_migrates_on_request()
    {
        var guest = lab.Guest(100);
        var upid = lab.Cluster.Read(c =>
            c.Migration.Migrate(guest, "pve3", Lab.Root, new MigrationOptions { Online = true })
        );
        Assert.Equal("hamigrate", VirtualUpid.Parse(upid)?.Type);
        Assert.True(lab.AdvanceUntil(() => guest.Node == "pve3", 200));
        lab.AdvanceSeconds(20);
        Assert.Equal(
            ("pve3", "started"),
            (lab.Cluster.Ha.Resources["vm:100"].Node, lab.Cluster.Ha.Resources["vm:100"].State)
        );
    }

    [Fact]
    public void Resources_are_added_changed_and_removed()
    {
        lab.Cluster.Ha.Add("ct:103", comment: "cache");
        Assert.Equal("resource ID 'ct:103' already defined", Lab.AssertRefused(() => lab.Cluster.Ha.Add("103")).Reason);
        lab.Cluster.Ha.Update("ct:103", state: "stopped");
        Assert.True(lab.AdvanceUntil(() => !lab.Guest(103).Running, 60));
        lab.Cluster.Ha.Remove("ct:103");
        Assert.Equal("no such resource 'ct:103'", Lab.AssertRefused(() => lab.Cluster.Ha.Remove("ct:103")).Reason);
    }

    [Fact]
    public void An_isolated_node_fences_itself_and_its_services_are_recovered_elsewhere()
    {
        lab.AdvanceSeconds(15);
        var id = lab.Cluster.Faults.Add("partition", "pve1");
        lab.AdvanceSeconds(5);
        Assert.True(lab.Cluster.Quorum.IsQuorateAt("pve2"));
        Assert.False(lab.Cluster.Quorum.IsQuorateAt("pve1"));
        Assert.True(lab.Cluster.Quorum.CanSee("pve2", "pve3"));
        Assert.False(lab.Cluster.Quorum.CanSee("pve2", "pve1") || lab.Cluster.Quorum.CanSee("pve1", "pve2"));
        Assert.Equal(
            "offline",
            lab.Cluster.Read(c => c.Status.GetViewFrom("pve1").Nodes.Single(n => n.Node.Name == "pve2").Status)
        );
        Assert.Equal(
            "online",
            lab.Cluster.Read(c => c.Status.GetViewFrom("pve1").Nodes.Single(n => n.Node.Name == "pve1").Status)
        );
        Assert.Equal(
            "offline",
            lab.Cluster.Read(c => c.Status.GetViewFrom("pve2").Nodes.Single(n => n.Node.Name == "pve1").Status)
        );
        Assert.True(lab.AdvanceUntil(() => !lab.Node("pve1").IsResponding, 90));
        Assert.True(lab.AdvanceUntil(() => lab.Guest(100) is { Running: true, Node: not "pve1" }, 120));
        lab.Cluster.Faults.Remove(id);
        Assert.True(lab.AdvanceUntil(() => lab.Node("pve1").IsMember, 200));
    }

    [Fact]
    public void A_node_with_services_resets_itself_once_when_quorum_is_lost()
    {
        lab.AdvanceSeconds(15);
        var id = lab.Cluster.Faults.Add("quorum-lost", "cluster");
        Assert.True(lab.AdvanceUntil(() => lab.Node("pve1").Power == NodePower.Booting, 90));
        Assert.True(lab.AdvanceUntil(() => lab.Node("pve1").Power == NodePower.On, 120));
        lab.AdvanceSeconds(300);
        Assert.Equal(NodePower.On, lab.Node("pve1").Power);
        Assert.False(lab.Guest(101).Running || lab.Guest(100).Running);
        Assert.True(lab.Guest(102).Running);
        lab.Cluster.Faults.Remove(id);
        Assert.True(lab.AdvanceUntil(() => lab.Guest(101).Running && lab.Guest(100).Running, 120));
    }

    [Fact]
    public void A_hung_node_without_ha_services_recovers_with_its_guests()
    {
        var id = lab.Cluster.Faults.Add("node-hang", "pve2");
        lab.AdvanceSeconds(100);
        Assert.Equal(NodePower.Hung, lab.Node("pve2").Power);
        lab.Cluster.Faults.Remove(id);
        lab.AdvanceSeconds(5);
        Assert.True(lab.Node("pve2") is { IsMember: true, Power: NodePower.On });
        Assert.True(lab.Guest(102).Running);
    }
}
