using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Bench.History;

/// <summary>Measures the metric history: CPU cost per day, file size and query time.</summary>
public static class HistoryBench
{
    /// <summary>
    /// <c>cost [--nodes N] [--guests N] [--days N]</c> records that many days at 5 min steps and one day at 10 s steps,
    /// and prints one line of JSON. <c>kill [--rounds N]</c> kills a recording child process and exits with 1 if
    /// written data was lost. <c>write --folder DIR</c> runs that child process.
    /// </summary>
    public static async Task<int> RunAsync(string[] args, CancellationToken cancellationToken)
    {
        switch (args)
        {
            case ["cost", ..]:
                return await MeasureCostAsync(args, cancellationToken);
            case ["kill", ..]:
                return await HistoryCrashTest.RunAsync(Option(args, "--rounds", 20), cancellationToken);
            case ["write", "--folder", var folder]:
                await HistoryCrashTest.WriteAsync(folder, cancellationToken);
                return 0;
            default:
                await Console.Error.WriteLineAsync(
                    "history cost [--nodes N] [--guests N] [--days N] | kill [--rounds N] | write --folder DIR"
                );
                return 2;
        }
    }

    private static async Task<int> MeasureCostAsync(string[] args, CancellationToken cancellationToken)
    {
        var (nodes, guests, days) = (
            Option(args, "--nodes", 10),
            Option(args, "--guests", 500),
            Option(args, "--days", 89)
        );
        var folder = Directory.CreateTempSubdirectory("jarvis-history-").FullName;
        var time = new ManualClock(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
        try
        {
            using var history = new MetricHistory(new DataFolder(folder), time, NullLogger<MetricHistory>.Instance);
            await history.StartAsync(cancellationToken);
            await history.FlushAsync(cancellationToken);
            var load = new SyntheticLoad(nodes, guests);
            for (var step = 0; step < days * 288; step++)
            {
                await TickAsync(history, load, time, TimeSpan.FromMinutes(5), cancellationToken);
            }

            var self = Process.GetCurrentProcess();
            var (cpu, allocated, recording) = (self.TotalProcessorTime, GC.GetTotalAllocatedBytes(), TimeSpan.Zero);
            for (var step = 0; step < 8640; step++)
            {
                recording += await TickAsync(history, load, time, TimeSpan.FromSeconds(10), cancellationToken);
            }

            self.Refresh();
            var used = (self.TotalProcessorTime - cpu - load.TimeSpent).TotalSeconds;
            allocated = GC.GetTotalAllocatedBytes() - allocated;

            var reads = new Dictionary<string, double>();
            foreach (
                var (name, range) in ((string, TimeSpan)[])
                    [("2h", TimeSpan.FromHours(2)), ("2d", TimeSpan.FromDays(2)), ("90d", TimeSpan.FromDays(90))]
            )
            {
                var durations = new List<double>();
                for (var i = 0; i < 10; i++)
                {
                    var start = Stopwatch.GetTimestamp();
                    var series = await history.ReadAsync(
                        "bench",
                        load.Targets[(nodes + i * 37) % load.Targets.Count],
                        Enum.GetValues<Metric>(),
                        time.GetUtcNow() - range,
                        time.GetUtcNow(),
                        10_000,
                        cancellationToken
                    );
                    durations.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
                    if (series.Values[Metric.Cpu].Count(v => v is not null) < 100)
                    {
                        throw new InvalidOperationException($"The {name} query returned too few values.");
                    }
                }

                durations.Sort();
                reads[name] = Math.Round(durations[5], 1);
            }

            await history.StopAsync(cancellationToken);
            Console.WriteLine(
                JsonSerializer.Serialize(
                    new
                    {
                        nodes,
                        guests,
                        recordMilliseconds = Math.Round(recording.TotalMilliseconds / 8640, 3),
                        cpuSecondsADay = Math.Round(used, 1),
                        allocatedBytesATick = allocated / 8640,
                        fileBytes = new FileInfo(Path.Combine(folder, "history.db")).Length,
                        readMilliseconds = reads,
                        health = history.Health,
                    }
                )
            );
            return 0;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<TimeSpan> TickAsync(
        MetricHistory history,
        SyntheticLoad load,
        ManualClock time,
        TimeSpan step,
        CancellationToken cancellationToken
    )
    {
        load.Advance();
        var start = Stopwatch.GetTimestamp();
        history.Record(new HistorySample("bench", time.Now, load.Points));
        var elapsed = Stopwatch.GetElapsedTime(start);
        time.Now += step;
        if (time.Now.Second < 10)
        {
            await history.FlushAsync(cancellationToken);
        }

        return elapsed;
    }

    private static int Option(string[] args, string name, int defaultValue) =>
        Array.IndexOf(args, name) is >= 0 and var index && index + 1 < args.Length
            ? int.Parse(args[index + 1], CultureInfo.InvariantCulture)
            : defaultValue;

    /// <summary>Generates metrics. Two thirds of the guests run, and each varies around its own level.</summary>
    private sealed class SyntheticLoad(int nodes, int guests)
    {
        private readonly Random _random = new(1);

        public List<string> Targets { get; } =
        [
            .. Enumerable.Range(0, nodes).Select(n => $"node/pve{n}"),
            .. Enumerable.Range(100, guests).Select(g => $"guest/{g}"),
        ];
        public List<HistoryPoint> Points { get; } = [];
        public TimeSpan TimeSpent { get; private set; }

        public void Advance()
        {
            var start = Stopwatch.GetTimestamp();
            Points.Clear();
            for (var i = 0; i < Targets.Count; i++)
            {
                Points.Add(
                    i % 3 == 2
                        ? new HistoryPoint(Targets[i], 0, 0, 0, 0, 0, 0, 0)
                        : new HistoryPoint(
                            Targets[i],
                            Around(0.01 * (i % 40 + 1)),
                            Around(i % 8 * 1e9 + 1e9),
                            1e10 + i,
                            Around(5e4),
                            Around(8e4),
                            i % 2 == 0 ? 0 : Around(1e4),
                            Around(2e5)
                        )
                );
            }

            TimeSpent += Stopwatch.GetElapsedTime(start);
        }

        private double Around(double level) => level * (0.9 + 0.2 * _random.NextDouble());
    }
}
