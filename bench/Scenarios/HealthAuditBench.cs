using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures a requested health check of 500 guests, from the request to the stored report.</summary>
internal static class HealthAuditBench
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    public static IEnumerable<Scenario> Scenarios => [new("audit", ["audit-500"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 10, 500, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        await WaitAsync(
            server,
            "/api/monitor/status",
            s => s["clusters"]?[0]?["lastEvaluatedAt"] is not null,
            cancellationToken
        );

        var started = Stopwatch.GetTimestamp();
        using var response = await server.Http.PostAsync(
            new Uri("/api/findings/round", UriKind.Relative),
            null,
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
        var page = await WaitAsync(server, "/api/findings", p => p["reports"]!.AsArray().Count > 0, cancellationToken);
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;

        // An audit that skips its reads would be fast and prove nothing.
        if (page["reports"]![0]!["notChecked"] is JsonArray { Count: > 0 } notChecked)
        {
            throw new InvalidDataException($"The audit was incomplete: {notChecked.ToJsonString()}");
        }

        return [new("audit-500", seconds, $"{page["items"]!.AsArray().Count} recommendations")];
    }

    private static async Task<JsonNode> WaitAsync(
        ServerProcess server,
        string path,
        Func<JsonNode, bool> isDone,
        CancellationToken cancellationToken
    )
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(Timeout);
        while (true)
        {
            if (await server.Http.GetFromJsonAsync<JsonNode>(path, timeout.Token) is { } body && isDone(body))
            {
                return body;
            }

            await Rig.PauseAsync(TimeSpan.FromMilliseconds(500), timeout.Token);
        }
    }
}
