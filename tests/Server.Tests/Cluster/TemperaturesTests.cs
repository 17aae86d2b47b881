using Jarvis.Server.Ssh;
using Jarvis.Server.Tests.Ssh;
using Jarvis.Server.Tests.Tools;

namespace Jarvis.Server.Tests.Cluster;

public sealed class TemperaturesTests
{
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_with_SSH_tells_how_warm_it_is_for_as_long_as_that_is_true()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.StandIn(
            "find",
            "echo /sys/class/hwmon/hwmon0/name:nvme; echo /sys/class/hwmon/hwmon0/temp1_input:71850; echo /sys/class/hwmon/hwmon1/name:k10temp; echo /sys/class/hwmon/hwmon1/temp1_input:54000; echo /sys/class/hwmon/hwmon1/temp1_input:54375"
        );
        var cluster = rig.Tools.Cluster.Clusters.Only!;

        var seen = await rig.Tools.Cluster.SeesAsync(cluster, v =>
            v.Nodes.Any(n => n.Temperature is not null && n.Name == "pve1")
        );

        Assert.Equal((54, null), (seen.Node("pve1")!.Temperature, seen.Node("pve3")!.Temperature));
        await rig.Host.EndAsync();
        await rig.Tools.Cluster.SeesAsync(cluster, v => v.Nodes.All(n => n.Temperature is null));
    }

    [Fact]
    public async Task The_poll_asks_the_processor_and_leaves_disks_asleep()
    {
        using var kernel = new TestFolder();
        foreach (
            var (file, value) in new[]
            {
                ("hwmon/hwmon0/name", "drivetemp"),
                ("hwmon/hwmon0/temp1_input", "31000"),
                ("hwmon/hwmon1/name", "coretemp"),
                ("hwmon/hwmon1/temp1_input", "48000"),
                ("hwmon/hwmon1/temp1_label", "Package id 0"),
                ("thermal/thermal_zone0/type", "x86_pkg_temp"),
                ("thermal/thermal_zone0/temp", "47000"),
            }
        )
        {
            Directory.CreateDirectory(Path.GetDirectoryName(kernel.File(file))!);
            await File.WriteAllTextAsync(kernel.File(file), $"{value}\n", ToolRig.Stop);
        }

        var look = Sensors
            .LookAtProcessor.Arguments.Select(a => a.Replace("/sys/class", kernel.Path, StringComparison.Ordinal))
            .ToList();
        var said = (await Sshd.RunAsync(look[0], [.. look.Skip(1)])).Replace(
            kernel.Path,
            "/sys/class",
            StringComparison.Ordinal
        );

        Assert.Equal([new Temperature("coretemp Package id 0", 48), new("x86_pkg_temp", 47)], Sensors.Read(said));
    }

    [Theory]
    [InlineData("nvme:60000 coretemp:48000", 48.0)]
    [InlineData("nvme:60000", null)]
    [InlineData("acpitz:27800 k10temp:61000", 61.0)]
    [InlineData("cpu_thermal:51500", 51.5)]
    public void What_counts_is_the_processor(string chips, double? celsius)
    {
        var lines = chips
            .Split(' ')
            .Select(c => c.Split(':'))
            .Index()
            .Select(c =>
                $"/sys/class/hwmon/hwmon{c.Index}/name:{c.Item[0]}\n/sys/class/hwmon/hwmon{c.Index}/temp1_input:{c.Item[1]}"
            );
        Assert.Equal(celsius, Sensors.OfProcessor(Sensors.Read(string.Join('\n', lines))));
    }
}
