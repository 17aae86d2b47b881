using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[WithWorkers(WorkerGroups.Hosts)]
public sealed class TemperaturePollerTests
{
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_with_SSH_reports_its_temperature_until_the_reading_expires()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.AddStub(
            "find",
            "echo /sys/class/hwmon/hwmon0/name:nvme; echo /sys/class/hwmon/hwmon0/temp1_input:71850; "
                + "echo /sys/class/hwmon/hwmon1/name:k10temp; echo /sys/class/hwmon/hwmon1/temp1_input:54000; "
                + "echo /sys/class/hwmon/hwmon1/temp1_input:54375"
        );
        var cluster = rig.Tools.Cluster.Clusters.Only!;

        var snapshot = await rig.Tools.Cluster.WaitForViewAsync(cluster, v =>
            v.Nodes.Any(n => n.Temperature is not null && n.Name == "pve1")
        );

        Assert.Equal((54, null), (snapshot.Node("pve1")!.Temperature, snapshot.Node("pve3")!.Temperature));
        await rig.Host.StopAsync();
        await rig.Tools.Cluster.WaitForViewAsync(cluster, v => v.Nodes.All(n => n.Temperature is null));
    }
}
