using System.Net;
using Jarvis.Server.Demo;
using Jarvis.Server.Tests.Compatibility.Api;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Automation.Power;

[Trait(TestLevel.Name, TestLevel.Full)]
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
