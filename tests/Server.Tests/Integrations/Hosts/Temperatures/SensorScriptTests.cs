using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Runs the real script on a fake sysfs tree, with stubs for the programs that touch hardware.</summary>
public sealed class SensorScriptTests : IDisposable
{
    private readonly TestFolder _root = new();

    public SensorScriptTests()
    {
        Write("sys/class/hwmon/hwmon0", "name=drivetemp", "temp1_input=31000");
        Write("sys/class/hwmon/hwmon1", "name=coretemp", "temp1_input=48000", "temp1_label=Package id 0");
        Write("sys/class/hwmon/hwmon1", "temp1_max=80000", "temp1_crit=100000", "temp2_input=49000");
        Write("sys/class/hwmon/hwmon2/device", "name=applesmc", "fan1_input=1800");
        Write("sys/class/thermal/thermal_zone0", "type=x86_pkg_temp", "temp=47000");
        Write("sys/block/sda", "stat=1 0 8 0 2 0 16 0 0 0 0", "queue/rotational=1", "device/wwid=naa.5000");
        Write("dev", "ipmi0=");
        AddStub("id", "echo 1000");
        AddStub("smartctl", """echo '{"temperature":{"current":41,"op_limit_max":60,"limit_max":70}}'; exit 64""");
        AddStub(
            "ipmitool",
            """
            if [ "$1" = dcmi ]; then
              echo '    Instantaneous power reading:                   182 Watts'
            else
              echo 'FAN1             | 41h | ok  | 29.1 | 3400 RPM'
            fi
            """
        );
        AllowWithSudo("/usr/sbin/smartctl *");
    }

    private string[] SudoCalls => File.Exists(_root.File("calls")) ? File.ReadAllLines(_root.File("calls")) : [];

    public void Dispose() => _root.Dispose();

    [Fact]
    public async Task A_poll_reads_chips_and_lists_disks_without_touching_them()
    {
        var report = await RunAsync(new([], Ipmi: false));

        Assert.Equal(
            ["coretemp 49", "coretemp Package id 0 48", "x86_pkg_temp 47"],
            report.Temperatures.Select(sensor => $"{sensor.ChipLabel} {sensor.Value}")
        );
        Assert.Equal(new TemperatureLimits(95, 100, true), Assert.Single(report.Temperatures, s => !s.IsDetail).Limits);
        Assert.Equal(1800, Assert.Single(report.Fans).Rpm);
        var disk = Assert.Single(report.Disks);
        Assert.Equal(("sda", true, "8/16"), (disk.Device, disk.IsRotational, disk.IoCounters));
        Assert.Empty(report.DiskSamples);
        Assert.Empty(SudoCalls);
    }

    [Fact]
    public async Task With_the_sudo_rules_of_an_earlier_release_disks_work_and_IPMI_is_not_attempted()
    {
        var report = await RunAsync(new(["sda"], Ipmi: true));

        Assert.Equal(new DiskSample(SourceStatus.Ok, 41, 60, 70), report.DiskSamples["sda"]);
        Assert.Equal(SourceStatus.Denied, report.Ipmi!.Status);
        Assert.Equal(["smartctl -n standby,3 --json=c -A -l scttemp /dev/sda"], SudoCalls);
    }

    [Fact]
    public async Task The_IPMI_commands_are_exactly_those_of_the_sudo_rules()
    {
        AllowWithSudo(string.Join(", ", SensorQuery.SudoRules));

        var ipmi = (await RunAsync(new([], Ipmi: true))).Ipmi!;

        Assert.Equal((182, 3400), (ipmi.Watts, Assert.Single(ipmi.Fans).Rpm));
        Assert.Equal(SensorQuery.SudoRules, SudoCalls.Select(call => $"/usr/bin/{call}"));
    }

    [Fact]
    public async Task A_disk_with_a_kernel_sensor_needs_no_sudo()
    {
        Write("sys/block/sda/device/hwmon/hwmon0", "temp1_input=31000", "temp1_crit=70000");

        var report = await RunAsync(new(["sda"], Ipmi: false));

        Assert.Equal(new DiskSample(SourceStatus.Ok, 31, null, 70), report.DiskSamples["sda"]);
        Assert.Empty(SudoCalls);
    }

    private async Task<SensorReport> RunAsync(SensorQuery query) =>
        SensorReportParser.Parse(
            await Sshd.RunAsync(
                "env",
                [$"PATH={_root.File("bin")}:/usr/bin:/bin", .. query.ToCommand(_root.Path).Arguments]
            )
        );

    private void AllowWithSudo(string rules) =>
        AddStub(
            "sudo",
            $"""
            if [ "$2" = -l ]; then echo '(root) NOPASSWD: {rules}'; exit; fi
            shift 2
            echo "$*" >>'{_root.File("calls")}'
            exec "$@"
            """
        );

    private void AddStub(string name, string script)
    {
        Write("bin", $"{name}=#!/bin/sh\n{script}");
        File.SetUnixFileMode(
            _root.File($"bin/{name}"),
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
        );
    }

    private void Write(string folder, params string[] files)
    {
        foreach (var parts in files.Select(file => file.Split('=', 2)))
        {
            var path = _root.File($"{folder}/{parts[0]}");
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, $"{parts[1]}\n");
        }
    }
}
