using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class NodeSensorTrackerTests
{
    private readonly NodeSensorTracker _tracker = new();
    private DateTimeOffset _now = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("nvme:60000 coretemp:48000", 48.0)]
    [InlineData("nvme:60000", null)]
    [InlineData("acpitz:27800 k10temp:61000", 61.0)]
    [InlineData("cpu_thermal:51500", 51.5)]
    [InlineData("coretemp:255000", null)]
    public void Only_CPU_sensors_give_the_CPU_temperature(string chips, double? celsius)
    {
        var lines = chips
            .Split(' ')
            .Select(chip => chip.Split(':'))
            .Select((chip, number) => Chip(number, $"name:{chip[0]}", $"temp1_input:{chip[1]}"));

        Assert.Equal(celsius, SensorReportParser.Parse(string.Concat(lines)).CpuCelsius);
    }

    [Theory]
    [InlineData("81850", "84850", 82, 85, true)]
    [InlineData("65261850", "84850", 80, 85, true)]
    [InlineData("84850", "84850", 80, 85, true)]
    [InlineData("74850", "-273150", 75, 80, true)]
    [InlineData("0", "", 70, 80, false)]
    public void A_device_has_its_own_limits_if_they_are_plausible(
        string max,
        string crit,
        double warning,
        double critical,
        bool fromDevice
    )
    {
        var sensor = Poll(Chip(0, "name:nvme", "temp1_input:40000", $"temp1_max:{max}", $"temp1_crit:{crit}"));

        Assert.Equal(new TemperatureLimits(warning, critical, fromDevice), sensor.Limits);
    }

    [Fact]
    public void A_peak_is_ignored_and_a_state_ends_below_its_limit()
    {
        int[] readings = [40, 90, 40, 72, 72, 81, 81, 78, 76, 68, 66];

        var states = readings.Select(celsius => Poll(Chip(0, "name:nvme", $"temp1_input:{celsius}000")).State);

        Assert.Equal("Ok Ok Ok Ok Warning Warning Critical Critical Warning Warning Ok", string.Join(' ', states));
    }

    [Fact]
    public void A_sensor_keeps_its_ID_when_the_kernel_renumbers_it()
    {
        var before = Poll(Chip(0, "name:nvme", "device:nvme0", "serial:S1", "temp1_input:40000"));
        var after = Poll(Chip(3, "name:nvme", "device:nvme1", "serial:S1", "temp1_input:40000"));
        var other = Poll(Chip(0, "name:nvme", "device:nvme0", "serial:S2", "temp1_input:40000"));

        Assert.Equal(before.Id, after.Id);
        Assert.NotEqual(before.Id, other.Id);
    }

    [Theory]
    [InlineData("nct6798", "0 0 0 0", 255, SensorState.Unused)]
    [InlineData("nct6798", "0 5000 0 0 0", 255, SensorState.Unused)]
    [InlineData("nct6798", "900 900 900 0", 255, SensorState.Unknown)]
    [InlineData("nct6798", "900 900 900 0 0 0", 255, SensorState.Stopped)]
    [InlineData("nct6798", "900 900 900 0 0 0", 0, SensorState.Idle)]
    [InlineData("amdgpu", "900 900 900 0 0 0", 255, SensorState.Idle)]
    [InlineData("nct6798", "900 900 900 65535 65535 65535", 255, SensorState.Unknown)]
    public void Only_a_driven_fan_that_used_to_turn_has_failed(string chip, string speeds, int pwm, SensorState state)
    {
        var fans = speeds.Split(' ').Select(rpm => Poll(Chip(0, $"name:{chip}", $"fan1_input:{rpm}", $"pwm1:{pwm}")));
        var last = fans.ToList()[^1];

        Assert.Equal(state, last.State);
        Assert.Equal(state is SensorState.Stopped, SensorCheck.Create("pve1", [last], []).Any());
    }

    [Fact]
    public void A_fan_that_turned_before_a_restart_keeps_its_alert()
    {
        var output = Chip(0, "name:nct6798", "fan1_input:0");
        var id = Assert.Single(_tracker.ListFansWithoutHistory(SensorReportParser.Parse(output)));
        _tracker.SetFanHistory(id, _now.AddDays(-2));
        var first = Poll(output);
        var earlier = SensorCheck.Create("pve1", [first with { State = SensorState.Stopped }], []).ToList();

        Assert.Equal("A fan of pve1 has stopped: nct6798 fan1.", Assert.Single(earlier).Summary);
        Assert.Equal(
            [earlier[0] with { Measurement = MeasuredItem.Missing }],
            SensorCheck.Create("pve1", [first], earlier)
        );
        Poll(output);
        Assert.Equal(SensorState.Stopped, Poll(output).State);
    }

    [Fact]
    public void A_hard_disk_is_queried_only_just_after_it_was_used()
    {
        for (var poll = 0; poll < 20; poll++)
        {
            Poll("disk sda 1 8/16 naa.1\n");
            Assert.Empty(_tracker.GetQuery(_now).Disks);
        }

        Assert.Equal(SensorState.Idle, Poll("disk sda 1 8/24 naa.1\n").State);
        Assert.Equal(["sda"], _tracker.GetQuery(_now).Disks);
        var hot = Poll("disk sda 1 8/24 naa.1\nsmart sda 0 {\"temperature\":{\"current\":61,\"drive_trip\":65}}\n");
        Assert.Equal((61, SensorState.Warning), (hot.Value, hot.State));
        Assert.Equal("Disk sda of pve1 is too hot.", Assert.Single(SensorCheck.Create("pve1", [hot], [])).Summary);

        _now += TimeSpan.FromMinutes(20);
        var idle = Poll("disk sda 1 8/24 naa.1\n");
        Assert.Equal((null, SensorState.Idle), (idle.Value, idle.State));
        Assert.Empty(_tracker.GetQuery(_now).Disks);
    }

    [Theory]
    [InlineData("smart sda denied \nipmi absent", "sudo rule for smartctl")]
    [InlineData("smart sda missing \nipmi absent", "apt install smartmontools")]
    [InlineData("smart sda 124 \nipmi absent", "A disk did not report")]
    [InlineData("smart sda 3 {}\nipmi denied", "Run the setup command")]
    [InlineData("ipmi missing", "apt install ipmitool")]
    public void A_source_that_cannot_be_read_has_a_hint(string lines, string hint)
    {
        var report = SensorReportParser.Parse($"disk sda 0 8/16 naa.1\n{lines}\n");

        var reading = _tracker.Apply(new([], Ipmi: true), report, _now);

        Assert.Contains(hint, Assert.Single(reading.Hints), StringComparison.Ordinal);
        Assert.Null(Assert.Single(reading.Sensors).Value);
    }

    [Fact]
    public void IPMI_rows_that_are_no_measurement_are_left_out()
    {
        var ipmi = SensorReportParser
            .Parse(
                """
                ipmi-power     Instantaneous power reading:                   120 Watts
                ipmi-power     Power reading state is:                   deactivated
                ipmi-fan FAN1             | 41h | ok  | 29.1 | 3400 RPM
                ipmi-fan FAN2             | 42h | ns  | 29.2 | No Reading
                ipmi-fan Fan Redundancy   | 75h | ok  |  7.1 | Fully Redundant
                ipmi ok
                """
            )
            .Ipmi!;

        Assert.Null(ipmi.Watts);
        Assert.Equal(["FAN1 3400", "FAN2 "], ipmi.Fans.Select(fan => $"{fan.Name} {fan.Rpm}"));
    }

    [Theory]
    [InlineData("No Reading", SensorState.Unknown)]
    [InlineData("0 RPM", SensorState.Stopped)]
    public void An_IPMI_fan_has_stopped_only_if_that_was_measured(string reading, SensorState state)
    {
        Assert.Equal(SensorState.Ok, PollFan("3400 RPM").State);

        Assert.Equal(state, PollFan(reading).State);

        SensorReading PollFan(string value) =>
            Enumerable.Range(0, 4).Select(_ => Poll($"ipmi-fan FAN1 | 41h | ok | 29.1 | {value}\nipmi ok\n")).ToList()[
                ^1
            ];
    }

    [Fact]
    public void Sensors_keep_the_names_of_the_kernel()
    {
        var card = Poll(Chip(0, "name:r8169_0_100:00", "temp1_input:40000"));
        var disk = Poll("disk sda 0 8/16 naa.1\ndrivetemp sda 31000 - -\n");

        Assert.Equal("r8169_0_100:00", card.ChipLabel);
        Assert.Equal(("drivetemp", "sda"), (disk.ChipLabel, disk.Name));
    }

    [Fact]
    public void Two_devices_with_one_serial_number_are_both_listed()
    {
        var report = SensorReportParser.Parse(
            Chip(0, "name:nvme", "device:nvme0", "serial:0", "temp1_input:40000")
                + Chip(1, "name:nvme", "device:nvme1", "serial:0", "temp1_input:50000")
        );

        Assert.Equal(["nvme1", "nvme0"], report.Temperatures.Select(sensor => sensor.Name));
        Assert.NotEqual(report.Temperatures[0].Id, report.Temperatures[1].Id);
    }

    [Fact]
    public void A_hot_device_that_disappears_is_unknown_and_keeps_its_alert_for_30_minutes()
    {
        var alerts = SensorCheck.Create("pve1", [Poll(Chip(0, "name:nvme", "temp1_input:90000"))], []).ToList();

        var missing = Poll("");

        Assert.Equal((null, SensorState.Unknown), (missing.Value, missing.State));
        Assert.Equal(
            Assert.Single(alerts) with
            {
                Measurement = MeasuredItem.Missing,
            },
            Assert.Single(SensorCheck.Create("pve1", [missing], alerts))
        );
        Assert.Empty(_tracker.Apply(new([], Ipmi: false), new(), _now.AddMinutes(30)).Sensors);
    }

    [Fact]
    public void A_disk_that_stops_reporting_its_temperature_is_unknown_and_is_queried_again()
    {
        Poll("disk sda 0 8/16 naa.1\nsmart sda 0 {\"temperature\":{\"current\":40}}\n");

        var failed = Poll("disk sda 0 8/16 naa.1\nsmart sda 4 {}\n");

        Assert.Equal((null, SensorState.Unknown), (failed.Value, failed.State));
        Assert.Equal(["sda"], _tracker.GetQuery(_now.AddMinutes(5)).Disks);
    }

    [Fact]
    public void A_busy_hard_disk_that_waits_for_its_query_is_not_idle()
    {
        var states = Enumerable.Range(0, 8).Select(poll => Poll($"disk sda 1 8/{poll} naa.1\n").State).ToList();

        Assert.All(states, state => Assert.Equal(SensorState.Unknown, state));
    }

    private static string Chip(int number, params string[] files) =>
        string.Concat(files.Select(file => $"/sys/class/hwmon/hwmon{number}/{file}\n"));

    /// <summary>Applies the next poll of a node that has one sensor and no history.</summary>
    private SensorReading Poll(string output)
    {
        _now += TimeSpan.FromSeconds(30);
        var report = SensorReportParser.Parse(output);
        _tracker.ListFansWithoutHistory(report).ForEach(fan => _tracker.SetFanHistory(fan, null));
        return Assert.Single(_tracker.Apply(new([], Ipmi: false), report, _now).Sensors);
    }
}
