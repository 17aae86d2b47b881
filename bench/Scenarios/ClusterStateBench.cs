using System.Diagnostics;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using MessagePack;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures the delivery latency of the cluster state.</summary>
internal static class ClusterStateBench
{
    public static IEnumerable<Scenario> Scenarios => [new("fan-out", ["fan-out-p99"], FanOutAsync)];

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
