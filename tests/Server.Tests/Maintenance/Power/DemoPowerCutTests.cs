using System.Net;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Demo;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Automation | WorkerGroups.Apps | WorkerGroups.Hosts | WorkerGroups.Home | WorkerGroups.Other)]
public sealed class DemoPowerCutTests
{
    [Fact]
    public async Task The_demo_receives_wake_packets_on_loopback()
    {
        var clock = new TestClock(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
        await using var demo = new DemoSimulator(clock);
        using var folder = new TestFolder();
        await demo.StartAsync(new() { Scenario = "homelab" }, folder.Path, ToolRig.Cancellation);
        Assert.True(IPAddress.IsLoopback(demo.GetWakeEndpoint()!.Address));
    }

    [Fact]
    public async Task A_power_cut_shuts_the_demo_down_and_the_same_guests_run_after_it()
    {
        const int EarlyGuest = 124;
        var cluster = await ClusterRig.StartAsync(
            [],
            [
                ("Demo:Scenario", "homelab"),
                ("Demo:AdminPort", "0"),
                ("Auth:AccessMinutes", "60"),
                ("Safety:PlanSeconds", "40"),
                // The demo uses its own loopback port. Should that break, the packets must not be broadcast.
                ("Wake:Nodes:0:Address", "127.0.0.1"),
                ("Wake:Nodes:0:Port", $"{TestPorts.Next()}"),
            ],
            sharesClockWithDemo: true
        );
        await using var rig = new PowerRig(new() { Cluster = cluster }, null) { ClusterKey = DemoSimulator.Key };
        var demo = rig.Services.GetRequiredService<DemoSimulator>();
        var view = cluster.Clusters.Only!.Current.View;
        var before = ListServingGuests();
        Assert.Contains(EarlyGuest, before);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(10));
        await rig.Tools.SetKeywordAsync();
        var settings = new
        {
            ups = "demo",
            early_guests = (int[])[EarlyGuest],
            early_after_minutes = 1,
            shutdown_after_minutes = 3,
            start_after_minutes = 1,
        };
        await rig.CompleteAsync("set_power_plan", new { settings });
        await rig.SendAsync(HttpMethod.Patch, "/api/power/plan", new { mode = "armed" }, HttpStatusCode.NoContent);

        await SetPowerAsync(cut: true);
        Assert.True((await rig.WaitForStateAsync(PowerSequenceState.Paused)).IsEarlyStop);
        Assert.Equal([EarlyGuest], before.Except(ListServingGuests()));

        // A simulated node that does not answer has no sensors.
        Assert.Empty((await rig.WaitForStateAsync(PowerSequenceState.Off)).ShutdownProblems);
        Assert.Empty(ListServingGuests());
        Assert.All(view.Nodes, node => Assert.Empty(demo.ReadSensors(node.Name, [])));

        // The battery has not run out, so only Wake-on-LAN can start the nodes.
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.NotEqual("0", demo.ReadUps()!["battery.charge"]);
        await SetPowerAsync(cut: false);
        Assert.Empty((await rig.WaitForStateAsync(PowerSequenceState.Completed)).StartProblems);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(before, ListServingGuests());
        Assert.Single(await rig.ListEventsAsync("power.summary"));

        List<int> ListServingGuests() => [.. view.Guests.Select(guest => guest.Vmid).Where(demo.AreServicesUp)];

        Task SetPowerAsync(bool cut) =>
            rig.SendAsync(HttpMethod.Put, "/api/ups/demo/power", new { cut }, HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task The_guests_that_provide_the_demos_storages_stop_last()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "homelab" });
        var readiness = await rig.WithClockAsync(rig.Cluster.RequestAsync("/api/power/readiness"));

        var last = readiness
            .GetProperty("guests")
            .EnumerateArray()
            .TakeLast(2)
            .Select(guest => guest.GetProperty("name").GetString());
        Assert.Equal(["nas", "backup-server"], last);
        Assert.Equal("outside", readiness.GetProperty("wake").GetProperty("location").GetString());
    }
}
