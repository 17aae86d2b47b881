namespace Jarvis.Simulator.Tests.Api;

public sealed class FleetTests
{
    [Fact]
    public async Task A_fleet_of_5000_guests_lists_all_of_them()
    {
        await using var rig = await Rig.StartAsync(
            new SimulatorOptions
            {
                Scenario = "fleet",
                Nodes = 100,
                Guests = 5000,
            }
        );
        Assert.Equal(100, rig.Host.Endpoints.Count);
        Assert.Equal(5000, (await rig.GetAsync("/cluster/resources?type=vm")).Data.GetArrayLength());
    }
}
