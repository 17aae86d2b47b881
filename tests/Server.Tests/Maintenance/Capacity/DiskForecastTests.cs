using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

public sealed class DiskForecastTests
{
    private const long Gib = 1L << 30;
    private static readonly DateTimeOffset[] Times =
    [
        .. Enumerable.Range(0, 336).Select(h => Readings.Start.AddHours(h)),
    ];

    [Theory]
    [InlineData(1, null)]
    [InlineData(2, AlertSeverity.Warning)]
    [InlineData(7, AlertSeverity.Critical)]
    public async Task Containers_and_VMs_get_the_same_forecast(int gibPerDay, AlertSeverity? expected)
    {
        var container = TrackerHarness.CreateGuest(101, type: GuestType.Container) with
        {
            Disk = 180 * Gib,
            MaxDisk = 200 * Gib,
        };
        var root = new RecordedMount("flat", new("/", 19 * Gib, 20 * Gib));
        var data = new RecordedMount("growing", new("/data", 180 * Gib, 200 * Gib));
        var forecasts = new DiskForecaster(
            vmid => vmid == 101 ? null : new([root.Usage, data.Usage]) { Recorded = [root, data] },
            (series, _) => Task.FromResult(CreateSeries(day => series == "flat" ? 19 : 180 - ((14 - day) * gibPerDay)))
        );

        var found = await forecasts.CheckAsync(
            CreateView(container, TrackerHarness.CreateGuest(102)),
            new(),
            [],
            CheckHarness.Cancellation
        );

        Assert.Equal(expected, found.SingleOrDefault(c => c.Target == "guest/101")?.Severity);
        Assert.Equal(expected, found.SingleOrDefault(c => c.Target == "guest/102")?.Severity);
        if (expected is AlertSeverity.Warning)
        {
            Assert.Contains(found, c =>
                c.Summary
                == "The file system /data of guest-102 (102) will be full within 10 days at its current growth rate."
            );
        }
    }

    [Fact]
    public async Task A_VM_that_was_not_read_or_is_stopped_keeps_its_alert()
    {
        var alert = new AlertCondition(
            AlertKinds.DiskForecast,
            "guest/102",
            "pve1",
            "db",
            AlertSeverity.Warning,
            "Filling.",
            []
        );
        var forecasts = new DiskForecaster(_ => null, (_, _) => Task.FromResult(CreateSeries(_ => 1)));
        var stopped = TrackerHarness.CreateGuest(102) with { Status = GuestStatus.Stopped };

        Assert.Equal(
            [alert with { Measurement = MeasuredItem.Pending }],
            await forecasts.CheckAsync(
                CreateView(TrackerHarness.CreateGuest(102)),
                new(),
                [alert],
                CheckHarness.Cancellation
            )
        );
        Assert.Equal(
            [alert with { Measurement = MeasuredItem.Missing }],
            await forecasts.CheckAsync(CreateView(stopped), new(), [alert], CheckHarness.Cancellation)
        );
    }

    [Fact]
    public void One_jump_gives_no_forecast_whenever_it_happens()
    {
        var random = new Random(1);
        foreach (var rampHours in (double[])[1, 20])
        {
            for (var at = 0.25; at < 14; at += 0.25)
            {
                Assert.Null(
                    Predict(day => 50 + (40 * Math.Clamp((day - at) * 24 / rampHours, 0, 1)) + random.NextDouble())
                );
            }
        }
    }

    [Fact]
    public void Noise_and_growth_that_has_stopped_give_no_forecast()
    {
        var random = new Random(1);

        Assert.Null(Predict(_ => 80 + (10 * random.NextDouble())));
        Assert.Null(Predict(day => 20 + (10 * Math.Min(day, 6))));
    }

    [Fact]
    public void Steady_growth_keeps_its_rate_despite_a_jump_or_nightly_steps()
    {
        Assert.Equal(2, Predict(day => (2 * day) + (day > 7 ? 30 : 0))!.PerDay / Gib, 0.1);
        Assert.Equal(2, Predict(day => 2 * Math.Floor(day))!.PerDay / Gib, 0.1);
    }

    [Fact]
    public async Task The_file_systems_of_a_VM_are_recorded_and_can_be_replayed()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("guest-load", "102", ("root", "97"));
        await lab.ReadFileSystemsAsync();
        await lab.Get<MetricHistory>().FlushAsync(CheckHarness.Cancellation);
        await lab.AdvanceAsync(CheckHarness.ListCycle);
        await lab.AdvanceAsync(CheckHarness.ListCycle);
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        var replayResult = await lab.Get<ThresholdReplayer>()
            .RunAsync(
                lab.Cluster,
                "guest/102",
                Measure.GuestDisk,
                Measure.GuestDisk.DefaultThreshold,
                1,
                CheckHarness.Cancellation
            );

        Assert.Equal(97, Assert.Single(replayResult.Alerts).Worst, 0.2);
    }

    [Theory]
    [InlineData("40", 0)]
    [InlineData("1", 1)]
    public async Task A_replay_of_node_memory_leaves_out_the_ZFS_cache(string cachePercent, int breaches)
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("node-load", "pve1", ("memory", "97"), ("arc", cachePercent));
        for (var cycle = 0; cycle < 20; cycle++)
        {
            await lab.AdvanceAsync(CheckHarness.ListCycle);
        }

        var result = await lab.Get<ThresholdReplayer>()
            .RunAsync(
                lab.Cluster,
                "node/pve1",
                Measure.NodeMemory,
                Measure.NodeMemory.DefaultThreshold,
                1,
                CheckHarness.Cancellation
            );

        Assert.Equal(breaches, result.Alerts.Count(breach => breach.To is null));
    }

    private static ClusterView CreateView(params GuestView[] guests) =>
        new TrackerHarness().View with
        {
            Guests = guests,
        };

    private static HistorySeries CreateSeries(Func<double, double> gibOnDay) =>
        new(
            Times,
            TimeSpan.FromHours(1),
            new Dictionary<Metric, IReadOnlyList<double?>>
            {
                [Metric.Disk] = [.. Times.Select(time => gibOnDay((time - Times[0]).TotalDays) * Gib)],
            }
        );

    private static Forecast? Predict(Func<double, double> gibOnDay) =>
        Forecast.FromSamples(Times, CreateSeries(gibOnDay).Values[Metric.Disk]);
}
