using System.Diagnostics;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using MessagePack;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures the size and delivery latency of the cluster state.</summary>
internal static class ClusterStateBench
{
    public static IEnumerable<Scenario> Scenarios =>
        [
            new(
                "state",
                ["state-wire", "state-rest-wire", "state-rest-plain", "state-rest-p95", "delta-all-500"],
                StateSizeAsync
            ),
            new("first-state", ["first-state-2000"], FirstStateAsync),
            new("fan-out", ["fan-out-p99"], FanOutAsync),
        ];

    private static async Task<IReadOnlyList<Figure>> StateSizeAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 10, 500, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        await using var dashboards = await DashboardClientGroup.OpenAsync(server, 1, cancellationToken);
        await dashboards.WaitForSnapshotsAsync(cancellationToken);
        await Rig.PauseAsync(rig.WarmUp, cancellationToken);

        var uncompressedBytes = 0;
        List<double> medians = [];
        for (var round = 0; round < rig.Repetitions; round++)
        {
            List<double> latencies = [];
            for (var i = 0; i < 200; i++)
            {
                var started = Stopwatch.GetTimestamp();
                uncompressedBytes = (
                    await server.Http.GetByteArrayAsync("/api/clusters/bench", cancellationToken)
                ).Length;
                latencies.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
                // Stays below the account's rate limit.
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(20), cancellationToken);
            }

            medians.Add(latencies.Percentile(0.95));
        }

        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/clusters/bench");
        request.Headers.AcceptEncoding.Add(new StringWithQualityHeaderValue("br"));
        request.Headers.AcceptEncoding.Add(new StringWithQualityHeaderValue("gzip"));
        using var response = await server.Http.SendAsync(request, cancellationToken);
        response.EnsureSuccessStatusCode();
        var compressedBytes = (await response.Content.ReadAsByteArrayAsync(cancellationToken)).Length;

        // The largest delta is scaled as if all guests had changed in that poll.
        await Rig.PauseAsync(TimeSpan.FromSeconds(25), cancellationToken);
        var largest = dashboards
            .GetMessages("Delta")
            .Where(d => !d.Content.IsEmpty)
            .Select(d => (d.Bytes, Moved: CountChangedGuests(d)))
            .MaxBy(d => d.Moved);
        return
        [
            new("state-wire", dashboards.GetMessages("Snapshot").Max(s => s.Bytes) / 1000.0, "snapshot on the hub"),
            new(
                "state-rest-wire",
                compressedBytes / 1000.0,
                string.Join(' ', response.Content.Headers.ContentEncoding.DefaultIfEmpty("not compressed"))
            ),
            new("state-rest-plain", uncompressedBytes / 1000.0),
            new("state-rest-p95", medians.Median(), $"median of {medians.Count} rounds of 200"),
            new(
                "delta-all-500",
                largest.Moved == 0 ? double.NaN : largest.Bytes / 1000.0 * 500 / largest.Moved,
                $"{largest.Bytes} bytes for {largest.Moved} changed guests, scaled to 500"
            ),
        ];
    }

    private static async Task<IReadOnlyList<Figure>> FirstStateAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 40, 2_000, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        await Rig.PauseAsync(rig.WarmUp, cancellationToken);
        List<double> times = [];
        for (var i = 0; i < rig.Repetitions; i++)
        {
            var first = new TaskCompletionSource<ReceivedMessage>(TaskCreationOptions.RunContinuationsAsynchronously);
            var started = Stopwatch.GetTimestamp();
            await using var client = await DashboardClient.OpenAsync(
                server,
                false,
                a =>
                {
                    if (a.Target == "Snapshot")
                    {
                        first.TrySetResult(a);
                    }
                },
                cancellationToken
            );
            var receivedMessage = await first.Task.WaitAsync(TimeSpan.FromSeconds(30), cancellationToken);
            times.Add(Stopwatch.GetElapsedTime(started, receivedMessage.At).TotalMilliseconds);
        }

        return [new("first-state-2000", times.Median(), $"slowest {times.Max():0} ms")];
    }

    private static async Task<IReadOnlyList<Figure>> FanOutAsync(Rig rig, CancellationToken cancellationToken)
    {
        const int clients = 500;
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 10, 500, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        await using var dashboards = await DashboardClientGroup.OpenAsync(server, clients, cancellationToken);
        await dashboards.WaitForSnapshotsAsync(cancellationToken);
        await Rig.PauseAsync(TimeSpan.FromSeconds(15), cancellationToken);

        var since = Stopwatch.GetTimestamp();
        var clock = TimeProvider.System.GetUtcNow();
        await Rig.PauseAsync(TimeSpan.FromMinutes(1), cancellationToken);
        dashboards.ThrowIfDisconnected();
        List<double> latencies = [];
        foreach (
            var published in dashboards
                .GetMessages("Delta", since)
                .Where(d => !d.Content.IsEmpty)
                .OrderBy(d => d.At)
                .SkipLast(1)
        )
        {
            if (CountChangedGuests(published) == 0)
            {
                continue;
            }

            var observed = DateTimeOffset.Parse(
                Argument(published, 2)!["observedAt"]!.GetValue<string>(),
                System.Globalization.CultureInfo.InvariantCulture
            );
            var arrivals = dashboards
                .GetMessages("Delta", since)
                .Where(d => Math.Abs(Stopwatch.GetElapsedTime(d.At, published.At).TotalSeconds) < 2)
                .ToList();
            if (arrivals.Count < clients)
            {
                throw new InvalidDataException(
                    $"Only {arrivals.Count} of {clients} clients received the delta within two seconds."
                );
            }

            latencies.AddRange(
                arrivals.Select(d => (clock - observed + Stopwatch.GetElapsedTime(since, d.At)).TotalMilliseconds)
            );
        }

        return
        [
            new(
                "fan-out-p99",
                latencies.Percentile(0.99),
                $"{latencies.Count} deliveries, from the Proxmox response to the last byte"
            ),
        ];
    }

    private static int CountChangedGuests(ReceivedMessage delta)
    {
        var change = Argument(delta, 2);
        return (change?["guestNumbers"]?["vmids"]?.AsArray().Count ?? 0) + (change?["guests"]?.AsArray().Count ?? 0);
    }

    /// <summary>One argument of an invocation <c>[1, headers, id, target, [arguments], …]</c>.</summary>
    public static JsonNode? Argument(ReceivedMessage receivedMessage, int index) =>
        JsonNode.Parse(MessagePackSerializer.ConvertToJson(receivedMessage.Content))![4]![index];
}
