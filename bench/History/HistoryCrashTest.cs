using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Jarvis.Bench.Harness;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Bench.History;

/// <summary>
/// Kills a child process that records metrics, and checks that all written values are present and correct.
/// </summary>
internal static class HistoryCrashTest
{
    private const int TargetCount = 200;
    private static readonly DateTimeOffset StartTime = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static async Task<int> RunAsync(int rounds, CancellationToken cancellationToken)
    {
        long totalTicks = 0,
            missing = 0,
            wrong = 0;
        for (var round = 0; round < rounds; round++)
        {
            var folder = Directory.CreateTempSubdirectory("jarvis-history-kill-").FullName;
            try
            {
                var ticks = await WriteUntilKilledAsync(folder, 200 + round * 50, cancellationToken);
                var (absent, incorrect) = await CheckAsync(folder, ticks, cancellationToken);
                (totalTicks, missing, wrong) = (totalTicks + ticks, missing + absent, wrong + incorrect);
            }
            finally
            {
                Directory.Delete(folder, recursive: true);
            }
        }

        Console.WriteLine(
            JsonSerializer.Serialize(
                new
                {
                    rounds,
                    ticksWritten = totalTicks,
                    missing,
                    wrong,
                }
            )
        );
        return missing == 0 && wrong == 0 && totalTicks > 0 ? 0 : 1;
    }

    /// <summary>Prints after each whole minute how many ticks are in the file.</summary>
    public static async Task WriteAsync(string folder, CancellationToken cancellationToken)
    {
        var time = new ManualClock(StartTime);
        using var history = new MetricHistory(
            new DataFolder(folder),
            time,
            NullLogger<MetricHistory>.Instance,
            new(time, NullLogger<WorkerSupervisor>.Instance)
        );
        await history.StartAsync(cancellationToken);
        await history.FlushAsync(cancellationToken);
        for (var tick = 0; ; tick++)
        {
            history.Record(
                new HistorySample(
                    "lab",
                    time.Now,
                    [
                        .. Enumerable
                            .Range(0, TargetCount)
                            .Select(t => new HistoryPoint($"guest/{t}", Memory: Value(t, tick))),
                    ]
                )
            );
            time.Now += TimeSpan.FromSeconds(10);
            if (tick % 6 != 0 || tick == 0)
            {
                continue;
            }

            await history.FlushAsync(cancellationToken);
            Console.Out.WriteLine(tick.ToString(CultureInfo.InvariantCulture));
        }
    }

    private static double Value(int target, int tick) => 1 + (target * 7 + tick) % 1000;

    private static async Task<int> WriteUntilKilledAsync(string folder, int lines, CancellationToken cancellationToken)
    {
        using var child = Process.Start(SelfProcess.CreateStartInfo("history", "write", "--folder", folder))!;
        var (linesRead, ticks, last) = (0, 0, 0);
        while (await child.StandardOutput.ReadLineAsync(cancellationToken) is { } line)
        {
            // The last line may have been cut short by the kill, so the one before it counts.
            (last, ticks) = (ticks, int.Parse(line, CultureInfo.InvariantCulture));
            if (++linesRead == lines)
            {
                child.Kill();
            }
        }

        await child.WaitForExitAsync(cancellationToken);
        return last;
    }

    private static async Task<(long Missing, long Wrong)> CheckAsync(
        string folder,
        int ticks,
        CancellationToken cancellationToken
    )
    {
        var time = new ManualClock(StartTime.AddSeconds(ticks * 10L));
        using var history = new MetricHistory(
            new DataFolder(folder),
            time,
            NullLogger<MetricHistory>.Instance,
            new(time, NullLogger<WorkerSupervisor>.Instance)
        );
        await history.StartAsync(cancellationToken);
        await history.FlushAsync(cancellationToken);
        long missing = 0,
            wrong = 0;
        var from = Math.Max(0, ticks - 720);
        for (var target = 0; target < TargetCount; target += 9)
        {
            var series = await history.ReadAsync(
                "lab",
                $"guest/{target}",
                [Metric.Memory],
                StartTime.AddSeconds(from * 10L),
                time.Now,
                10_000,
                cancellationToken
            );
            for (var i = 0; i < series.Times.Count && from + i < ticks; i++)
            {
                if (series.Values[Metric.Memory][i] is not { } value)
                {
                    missing++;
                }
                else if (Math.Abs(value - Value(target, from + i)) > 0.6)
                {
                    wrong++;
                }
            }
        }

        await history.StopAsync(cancellationToken);
        return (missing, wrong);
    }
}

internal sealed class ManualClock(DateTimeOffset now) : TimeProvider
{
    public DateTimeOffset Now { get; set; } = now;

    public override DateTimeOffset GetUtcNow() => Now;
}
