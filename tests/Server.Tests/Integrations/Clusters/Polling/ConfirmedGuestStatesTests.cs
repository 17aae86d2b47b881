using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ConfirmedGuestStatesTests
{
    [Theory]
    [InlineData("stopped", 12, "running")]
    [InlineData("stopped", 13, "stopped")]
    [InlineData("io-error", 1, "io-error")]
    [InlineData("unknown", 1, "unknown")]
    public void A_confirmed_start_briefly_overrides_only_a_stopped_row(string listed, int secondsLater, string expected)
    {
        var states = new ConfirmedStates();
        states.AddGuest(new() { VmId = 100, Status = "running" }, DateTimeOffset.UnixEpoch);
        var row = new ClusterResource
        {
            Id = "qemu/100",
            Type = "qemu",
            VmId = 100,
            Status = listed,
        };

        var rows = states.Apply([row, row with { VmId = 101 }], DateTimeOffset.UnixEpoch.AddSeconds(secondsLater));

        Assert.Equal([expected, listed], rows.Select(r => r.Status));
    }

    [Theory]
    [InlineData("running", 1946)]
    [InlineData("stopped", 1024)]
    public void The_confirmed_size_of_a_running_container_applies_only_while_it_runs(string listed, long expected)
    {
        var states = new ConfirmedStates();
        states.AddGuest(
            new()
            {
                VmId = 200,
                Uptime = 60,
                MaxDisk = 1946,
            },
            DateTimeOffset.UnixEpoch
        );
        var row = Readings.Guest(200, status: listed) with { Type = "lxc", MaxDisk = 1024 };

        Assert.Equal(expected, Assert.Single(states.Apply([row], DateTimeOffset.UnixEpoch)).MaxDisk);
    }

    [Fact]
    public async Task The_cluster_view_shows_a_power_action_as_soon_as_it_has_finished()
    {
        await using var rig = await ToolRig.StartAsync();
        var cluster = rig.Cluster.Clusters.Only!;

        await rig.RunAsync("stop_container", new { guest = 103 }, confirmed: true);
        Assert.Equal(GuestStatus.Stopped, cluster.Current.Guest(103)!.Status);

        await rig.RunAsync("start_container", new { guest = 103 });
        Assert.Equal(GuestStatus.Running, cluster.Current.Guest(103)!.Status);
    }
}
