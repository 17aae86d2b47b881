using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using EventLog = Jarvis.Server.Events.EventLog;

namespace Jarvis.Bench.EventStore;

/// <summary>Measures the event log's append rate, and its durability when the process is killed under load.</summary>
public static class EventStoreBench
{
    /// <summary>
    /// <c>rate [--seconds N] [--folder DIR]</c> prints one line of JSON. <c>kill [--rounds N]</c> kills a writing child
    /// process N times and exits with 1 if an acknowledged event was lost. <c>write --folder DIR</c> runs that child
    /// process.
    /// </summary>
    public static async Task<int> RunAsync(string[] args, CancellationToken cancellationToken)
    {
        switch (args.FirstOrDefault())
        {
            case "rate":
                await MeasureRateAsync(
                    int.Parse(Option(args, "--seconds") ?? "10", CultureInfo.InvariantCulture),
                    Option(args, "--folder"),
                    cancellationToken
                );
                return 0;
            case "kill":
                return await EventStoreCrashTest.RunAsync(
                    int.Parse(Option(args, "--rounds") ?? "20", CultureInfo.InvariantCulture),
                    cancellationToken
                );
            case "write" when Option(args, "--folder") is { } folder:
                await EventStoreCrashTest.WriteAsync(folder, cancellationToken);
                return 0;
            default:
                await Console.Error.WriteLineAsync(
                    "event-store rate [--seconds N] [--folder DIR] | kill [--rounds N] | write --folder DIR"
                );
                return 2;
        }
    }

    private static async Task MeasureRateAsync(int seconds, string? givenFolder, CancellationToken cancellationToken)
    {
        var folder = givenFolder ?? Directory.CreateTempSubdirectory("jarvis-bench-").FullName;
        var time = TimeProvider.System;
        try
        {
            using var log = Open(folder);
            await log.StartAsync(cancellationToken);
            await log.AppendAsync(CreateEvent(0), cancellationToken);
            var self = Process.GetCurrentProcess();
            var (cpu, start) = (self.TotalProcessorTime, time.GetTimestamp());
            var stored = (
                await Task.WhenAll(
                    Enumerable
                        .Range(0, 1024)
                        .Select(_ =>
                            Task.Run(
                                async () =>
                                {
                                    long appended = 0;
                                    for (; time.GetElapsedTime(start).TotalSeconds < seconds; appended++)
                                    {
                                        await log.AppendAsync(CreateEvent(appended), cancellationToken);
                                    }

                                    return appended;
                                },
                                cancellationToken
                            )
                        )
                )
            ).Sum();
            var elapsed = time.GetElapsedTime(start).TotalSeconds;
            self.Refresh();
            var used = (self.TotalProcessorTime - cpu).TotalSeconds;
            start = time.GetTimestamp();
            var verified = await log.VerifyAsync(cancellationToken);
            Console.WriteLine(
                JsonSerializer.Serialize(
                    new
                    {
                        eventsPerSecond = Math.Round(stored / elapsed),
                        seconds = Math.Round(elapsed, 1),
                        stored,
                        cpuSeconds = Math.Round(used, 1),
                        bytesPerEvent = log.Health.BytesWrittenToday / stored,
                        fileBytes = new FileInfo(Path.Combine(folder, "events.db")).Length,
                        verified = verified.Ok,
                        verifiedRows = verified.Rows,
                        verifySeconds = Math.Round(time.GetElapsedTime(start).TotalSeconds, 1),
                    }
                )
            );
            await log.StopAsync(cancellationToken);
        }
        finally
        {
            if (givenFolder is null)
            {
                Directory.Delete(folder, recursive: true);
            }
        }
    }

    internal static EventLog Open(string folder) =>
        new(
            new DataFolder(folder),
            new EventsOptions(),
            new(new ServiceCollection().AddMetrics().BuildServiceProvider().GetRequiredService<IMeterFactory>()),
            TimeProvider.System,
            NullLogger<EventLog>.Instance
        );

    internal static NewEvent CreateEvent(long n) =>
        new()
        {
            Type = (n % 4) switch
            {
                0 => "guest.started",
                1 => "guest.stopped",
                2 => "guest.changed",
                _ => "task.ended",
            },
            Severity = n % 50 == 0 ? Severity.Warning : Severity.Info,
            Source = Source.Monitor,
            Cluster = "bench",
            Node = $"pve{n % 40}",
            Target = $"guest/{100 + n % 2000}",
            Summary = $"Guest {100 + n % 2000} changed from stopped to running on pve{n % 40}.",
            Data = JsonElement.Parse("""{"from":"stopped","to":"running","name":"web-01"}"""),
        };

    private static string? Option(string[] args, string name)
    {
        var index = Array.IndexOf(args, name);
        return index >= 0 && index + 1 < args.Length ? args[index + 1] : null;
    }
}
