using Jarvis.Integrations.Clusters;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class SnapshotBuilderTests
{
    [Fact]
    public void Rows_are_sorted_regardless_of_the_order_from_Proxmox()
    {
        var view = Build(Reading(0, Guest(300), Node("pve2"), Guest(100), Node("pve1"), Guest(200)));

        Assert.Equal([100, 200, 300], view.Guests.Select(g => g.Vmid));
        Assert.Equal(["pve1", "pve2"], view.Nodes.Select(n => n.Name));
    }

    [Fact]
    public void A_guest_that_is_no_longer_listed_is_marked_missing_with_unknown_state()
    {
        var view = Build(Reading(0, Node("pve1"), Guest(100), Guest(101)), Reading(10, Node("pve1"), Guest(101)));

        var missing = Assert.Single(view.Guests, g => g.Vmid == 100);
        Assert.True(missing.Missing);
        Assert.Equal(GuestStatus.Unknown, missing.Status);
        Assert.Null(missing.Cpu);
        Assert.Null(missing.Memory);
    }

    [Fact]
    public void A_guest_with_a_successful_destroy_task_is_removed()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100)),
            Reading(10, Node("pve1")).WithTask("qmdestroy", 100, "OK")
        );

        Assert.Empty(view.Guests);
    }

    [Fact]
    public void A_guest_with_a_failed_destroy_task_is_kept()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100)),
            Reading(10, Node("pve1")).WithTask("qmdestroy", 100, "VM is locked")
        );

        Assert.True(Assert.Single(view.Guests).Missing);
    }

    [Fact]
    public void A_destroy_task_for_an_earlier_guest_with_the_same_VMID_is_ignored()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100)),
            Reading(600, Node("pve1"), Guest(100)),
            Reading(610, Node("pve1")).WithTask("qmdestroy", 100, "OK", endedAfter: -500)
        );

        Assert.True(Assert.Single(view.Guests).Missing);
    }

    [Fact]
    public void A_guest_that_is_being_destroyed_is_not_missing_yet()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100)),
            Reading(10, Node("pve1")).WithTask("qmdestroy", 100, null)
        );

        Assert.False(Assert.Single(view.Guests).Missing);
    }

    [Theory]
    [InlineData(long.MaxValue)]
    [InlineData(-5)]
    public void An_implausible_uptime_is_unknown(long uptime) =>
        Assert.Null(
            Build(Reading(0, Node("pve1") with { Uptime = uptime }, Guest(100, uptime: uptime))).Guests[0].StartedAt
        );

    [Theory]
    [InlineData(long.MaxValue / 2)]
    [InlineData(-9_000_000_000_000)]
    public void An_implausible_task_end_time_is_unknown(long endedAfter) =>
        Assert.Null(
            Assert.Single(Build(Reading(0, Node("pve1")).WithTask("qmstart", 100, "OK", endedAfter)).Tasks).EndedAt
        );

    [Fact]
    public void An_empty_response_marks_rows_as_missing_instead_of_removing_them()
    {
        var view = Build(Reading(0, Node("pve1"), Guest(100), Storage("local", "pve1")), Reading(10));

        Assert.True(Assert.Single(view.Nodes).Missing);
        Assert.True(Assert.Single(view.Guests).Missing);
        Assert.True(Assert.Single(view.Storages).Missing);
    }

    [Fact]
    public void A_guest_that_is_listed_again_is_no_longer_missing()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100)),
            Reading(10, Node("pve1")),
            Reading(20, Node("pve1"), Guest(100))
        );

        Assert.False(Assert.Single(view.Guests).Missing);
    }

    [Fact]
    public void Guests_of_an_offline_node_are_unknown_although_Proxmox_reports_stale_metrics()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100)),
            Reading(10, Node("pve1"), Guest(100)).WithStatus(("pve1", false))
        );

        Assert.Equal(NodeStatus.Offline, Assert.Single(view.Nodes).Status);
        Assert.Null(view.Nodes[0].Cpu);
        Assert.Equal(GuestStatus.Unknown, Assert.Single(view.Guests).Status);
        Assert.Null(view.Guests[0].Memory);
    }

    [Fact]
    public void Membership_alone_marks_a_node_offline_when_the_resource_list_is_unavailable()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100)),
            (Reading(10) with { Resources = null }).WithStatus(("pve1", false))
        );

        Assert.Equal(NodeStatus.Offline, Assert.Single(view.Nodes).Status);
        Assert.Equal(GuestStatus.Unknown, Assert.Single(view.Guests).Status);
        Assert.False(view.Guests[0].Missing);
    }

    [Fact]
    public void A_migrating_guest_that_is_listed_twice_has_one_row()
    {
        var view = Build(Reading(0, Node("pve1"), Node("pve2"), Guest(100, "pve1"), Guest(100, "pve2")));

        Assert.Equal("pve1", Assert.Single(view.Guests).Node);
    }

    [Fact]
    public void A_stopped_guest_has_null_metrics_rather_than_zeros()
    {
        var guest = Assert.Single(Build(Reading(0, Node("pve1"), Guest(100, status: "stopped", uptime: 0))).Guests);

        Assert.Equal(GuestStatus.Stopped, guest.Status);
        Assert.Null(guest.Cpu);
        Assert.Null(guest.NetIn);
        Assert.Null(guest.StartedAt);
    }

    [Fact]
    public void The_disk_use_of_a_vm_is_unknown_not_zero() =>
        Assert.Null(Build(Reading(0, Node("pve1"), Guest(100) with { Disk = 0 })).Guests[0].Disk);

    [Fact]
    public void The_disk_usage_of_a_stopped_container_is_unknown_rather_than_zero()
    {
        var stopped = Guest(100) with { Type = "lxc", Status = "stopped", Disk = 0 };

        Assert.Null(Build(Reading(0, Node("pve1"), stopped)).Guests[0].Disk);
    }

    [Fact]
    public void Rates_are_based_on_the_guest_uptime()
    {
        // The polls are 10 s apart, but the guest's uptime in Proxmox's cache advanced by 20 s.
        var view = Build(
            Reading(0, Node("pve1"), Guest(100, uptime: 1000, netIn: 0)),
            Reading(10, Node("pve1"), Guest(100, uptime: 1020, netIn: 40_000))
        );

        Assert.Equal(2000, view.Guests[0].NetIn);
    }

    [Fact]
    public void A_rate_is_kept_while_the_Proxmox_cache_is_unchanged()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100, uptime: 1000, netIn: 0)),
            Reading(10, Node("pve1"), Guest(100, uptime: 1010, netIn: 10_000)),
            Reading(20, Node("pve1"), Guest(100, uptime: 1010, netIn: 10_000))
        );

        Assert.Equal(1000, view.Guests[0].NetIn);
    }

    [Fact]
    public void A_rate_is_unknown_after_a_restart_rather_than_negative()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100, uptime: 1000, netIn: 90_000)),
            Reading(10, Node("pve1"), Guest(100, uptime: 5, netIn: 100))
        );

        Assert.Null(view.Guests[0].NetIn);
    }

    [Fact]
    public void The_start_time_is_stable_despite_the_Proxmox_cache_lag()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100, uptime: 1000)),
            Reading(10, Node("pve1"), Guest(100, uptime: 1003))
        );

        Assert.Equal(Start.AddSeconds(-1000), view.Guests[0].StartedAt);
    }

    [Fact]
    public void A_restart_changes_the_start_time()
    {
        var view = Build(
            Reading(0, Node("pve1"), Guest(100, uptime: 1000)),
            Reading(60, Node("pve1"), Guest(100, uptime: 20))
        );

        Assert.Equal(Start.AddSeconds(40), view.Guests[0].StartedAt);
    }

    [Fact]
    public void A_shared_storage_has_one_row_with_the_best_status_of_any_node()
    {
        var view = Build(
            Reading(
                0,
                Node("pve1"),
                Node("pve2"),
                Storage("nas", "pve1", shared: true, status: "unknown"),
                Storage("nas", "pve2", shared: true)
            )
        );

        var storage = Assert.Single(view.Storages);
        Assert.Equal(("nas", StorageStatus.Available), (storage.Id, storage.Status));
    }

    [Fact]
    public void Local_storages_with_the_same_name_have_one_row_per_node()
    {
        var view = Build(Reading(0, Node("pve1"), Node("pve2"), Storage("local", "pve1"), Storage("local", "pve2")));

        Assert.Equal(["pve1/local", "pve2/local"], view.Storages.Select(s => s.Id));
    }

    [Fact]
    public void An_unreachable_storage_has_no_size()
    {
        var storage = Assert.Single(
            Build(
                Reading(0, Node("pve1"), Storage("nas", "pve1", status: "inactive") with { Disk = 0, MaxDisk = 0 })
            ).Storages
        );

        Assert.Equal(StorageStatus.Unavailable, storage.Status);
        Assert.Null(storage.Used);
        Assert.Null(storage.Total);
    }

    [Theory]
    [InlineData(true, "pve1", "100")]
    [InlineData(false, "pve1 pve2", "100 101 102")]
    public void A_node_that_has_left_a_quorate_cluster_is_forgotten_with_its_guests(
        bool isQuorate,
        string nodes,
        string guests
    )
    {
        var after = Reading(10, Node("pve1"), Guest(100), Guest(101, "pve2", "unknown")).WithStatus(("pve1", true));
        var cluster = new Jarvis.Proxmox.Wire.ClusterStatusRow
        {
            Id = "cluster",
            Type = "cluster",
            Name = "lab",
            Nodes = 1,
            Quorate = isQuorate,
        };

        var view = Build(
            Reading(0, Node("pve1"), Node("pve2", "offline"), Guest(100), Guest(101, "pve2"), Guest(102, "pve2")),
            after with
            {
                Status = [cluster, .. after.Status!],
            }
        );

        Assert.Equal(isQuorate ? [101] : [], view.StrandedGuests);
        Assert.Equal(
            (nodes, guests),
            (string.Join(' ', view.Nodes.Select(n => n.Name)), string.Join(' ', view.Guests.Select(g => g.Vmid)))
        );
    }

    [Theory]
    [InlineData("9.3.1", "9.1")]
    [InlineData("10.0-2", "9.1")]
    [InlineData("9.1.12", null)]
    [InlineData("8.4.21", null)]
    [InlineData(null, null)]
    public void A_node_says_if_it_is_newer_than_any_tested_release(string? version, string? tested) =>
        Assert.Equal(tested, (Build(Reading(0, Node("pve1"))).Nodes[0] with { Version = version }).NewerThanTested);
}
