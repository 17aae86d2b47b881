using Jarvis.Server.Hosts.Temperatures;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Hosts.Temperatures;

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

    [Fact]
    public async Task The_poll_reads_CPU_sensors_and_does_not_wake_disks()
    {
        using var sysfs = new TestFolder();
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
            Directory.CreateDirectory(Path.GetDirectoryName(sysfs.File(file))!);
            await File.WriteAllTextAsync(sysfs.File(file), $"{value}\n", ToolRig.Cancellation);
        }

        var command = TemperatureSensors
            .ReadCpuCommand.Arguments.Select(a => a.Replace("/sys/class", sysfs.Path, StringComparison.Ordinal))
            .ToList();
        var output = (await Sshd.RunAsync(command[0], [.. command.Skip(1)])).Replace(
            sysfs.Path,
            "/sys/class",
            StringComparison.Ordinal
        );

        Assert.Equal(
            [new Temperature("coretemp Package id 0", 48), new("x86_pkg_temp", 47)],
            TemperatureSensors.Parse(output)
        );
    }

    [Theory]
    [InlineData("nvme:60000 coretemp:48000", 48.0)]
    [InlineData("nvme:60000", null)]
    [InlineData("acpitz:27800 k10temp:61000", 61.0)]
    [InlineData("cpu_thermal:51500", 51.5)]
    public void Only_CPU_sensors_are_used(string chips, double? celsius)
    {
        var lines = chips
            .Split(' ')
            .Select(c => c.Split(':'))
            .Index()
            .Select(c =>
                $"/sys/class/hwmon/hwmon{c.Index}/name:{c.Item[0]}\n/sys/class/hwmon/hwmon{c.Index}/temp1_input:{c.Item[1]}"
            );
        Assert.Equal(celsius, TemperatureSensors.GetCpuTemperature(TemperatureSensors.Parse(string.Join('\n', lines))));
    }
}
