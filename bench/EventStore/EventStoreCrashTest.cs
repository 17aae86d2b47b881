using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Text.Json;
using Jarvis.Bench.Harness;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using EventLog = Jarvis.Platform.Events.EventLog;

namespace Jarvis.Bench.EventStore;

/// <summary>
/// Repeatedly kills a child process that writes to the same event log, and checks that no acknowledged event is lost.
/// </summary>
internal static class EventStoreCrashTest
{
    public static async Task<int> RunAsync(int rounds, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("jarvis-kill-").FullName;
        long acknowledged = 0,
            lost = 0,
            rows = 0;
        var broken = 0;
        try
        {
            for (var round = 0; round < rounds; round++)
            {
                var acknowledgedIds = await WriteUntilKilledAsync(folder, 2000 + round * 500, cancellationToken);
                using var log = Open(folder);
                await log.StartAsync(cancellationToken);
                await log.AppendAsync(CreateEvent(0), cancellationToken);
                acknowledged += acknowledgedIds.Count;
                lost += await CountMissingAsync(log, acknowledgedIds, cancellationToken);
                var verified = await log.VerifyAsync(cancellationToken);
                rows = verified.Rows;
                if (!verified.Ok || log.Health.Error is not null)
                {
                    broken++;
                }

                await log.StopAsync(cancellationToken);
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        Console.WriteLine(
            JsonSerializer.Serialize(
                new
                {
                    rounds,
                    acknowledged,
                    lost,
                    brokenChains = broken,
                    rows,
                }
            )
        );
        return lost == 0 && broken == 0 && acknowledged > 0 ? 0 : 1;
    }

    /// <summary>Prints each id once it is acknowledged, until it is killed.</summary>
    public static async Task WriteAsync(string folder, CancellationToken cancellationToken)
    {
        using var log = Open(folder);
        await log.StartAsync(cancellationToken);
        await Task.WhenAll(
            Enumerable
                .Range(0, 64)
                .Select(_ =>
                    Task.Run(
                        async () =>
                        {
                            for (long n = 0; ; n++)
                            {
                                var id = await log.AppendAsync(CreateEvent(n), cancellationToken);
                                lock (Console.Out)
                                {
                                    Console.Out.WriteLine(id.ToString(CultureInfo.InvariantCulture));
                                }
                            }
                        },
                        cancellationToken
                    )
                )
        );
    }

    private static async Task<List<long>> WriteUntilKilledAsync(
        string folder,
        int killAfter,
        CancellationToken cancellationToken
    )
    {
        using var child = Process.Start(SelfProcess.CreateStartInfo("event-store", "write", "--folder", folder))!;
        var acknowledgedIds = new List<long>();
        while (await child.StandardOutput.ReadLineAsync(cancellationToken) is { } line)
        {
            acknowledgedIds.Add(long.Parse(line, CultureInfo.InvariantCulture));
            if (acknowledgedIds.Count == killAfter)
            {
                child.Kill();
            }
        }

        // The last line may have been cut short by the kill.
        if (acknowledgedIds.Count > 0)
        {
            acknowledgedIds.RemoveAt(acknowledgedIds.Count - 1);
        }

        await child.WaitForExitAsync(cancellationToken);
        return acknowledgedIds;
    }

    private static async Task<long> CountMissingAsync(
        EventLog log,
        List<long> acknowledgedIds,
        CancellationToken cancellationToken
    )
    {
        acknowledgedIds.Sort();
        long missing = 0;
        for (var i = 0; i < acknowledgedIds.Count; )
        {
            var stored = (await log.ReadAfterAsync(acknowledgedIds[i] - 1, 1000, cancellationToken))
                .Select(row => row.Id)
                .ToHashSet();
            if (stored.Count == 0)
            {
                return missing + acknowledgedIds.Count - i;
            }

            var maxId = stored.Max();
            for (; i < acknowledgedIds.Count && acknowledgedIds[i] <= maxId; i++)
            {
                if (!stored.Contains(acknowledgedIds[i]))
                {
                    missing++;
                }
            }
        }

        return missing;
    }

    private static EventLog Open(string folder) =>
        new(
            new DataFolder(folder),
            new EventsOptions(),
            new(new ServiceCollection().AddMetrics().BuildServiceProvider().GetRequiredService<IMeterFactory>()),
            TimeProvider.System,
            NullLogger<EventLog>.Instance
        );

    private static NewEvent CreateEvent(long n) =>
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
}
