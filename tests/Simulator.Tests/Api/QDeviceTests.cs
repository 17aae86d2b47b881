namespace Jarvis.Simulator.Tests.Api;

public sealed class QDeviceTests
{
    [Fact]
    public async Task A_QDevice_keeps_one_of_two_nodes_quorate_until_it_disconnects()
    {
        await using var rig = await Rig.StartAsync(
            new SimulatorOptions
            {
                Scenario = "fleet",
                Nodes = 2,
                Guests = 0,
            }
        );
        Assert.Empty((await rig.GetAsync("/cluster/config/qdevice")).Data.EnumerateObject());

        await rig.AddFaultAsync("qdevice", "cluster");
        await rig.AddFaultAsync("node-off", rig.Host.Cluster.Nodes.Keys.Last());
        rig.AdvanceSeconds(5);
        Assert.Equal(("Connected", 1), await StateAsync(rig));

        await rig.AddFaultAsync("qdevice-lost", "cluster");
        Assert.Equal(("Connect failed", 0), await StateAsync(rig));
    }

    private static async Task<(string? State, int Quorate)> StateAsync(Rig rig) =>
        (
            (await rig.GetAsync("/cluster/config/qdevice")).Data.GetProperty("State").GetString(),
            (await rig.GetAsync("/cluster/status")).FindRow("type", "cluster").GetProperty("quorate").GetInt32()
        );
}
