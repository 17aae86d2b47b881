using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>
/// Times the cluster shutdown plan and power readiness with 30 ms of latency, directly after the start and once every
/// guest has been read. It uses only REST, so that it also runs against earlier releases.
/// </summary>
internal static class PowerBench
{
    private const int MaxWarmUpRequests = 60;

    /// <summary>Longer than the five seconds for which the server reuses most responses, so that a request does not live off the one before.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(6);

    public static IEnumerable<Scenario> Scenarios =>
        [
            new("power-500", ["power.500"], (rig, token) => RunAsync(rig, 10, 500, token)),
            new("power-5000", ["power.5000", "power.5000.cold"], (rig, token) => RunAsync(rig, 100, 5_000, token)),
        ];

    private static async Task<IReadOnlyList<Figure>> RunAsync(
        Rig rig,
        int nodes,
        int guests,
        CancellationToken cancellationToken
    )
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, nodes, guests, cancellationToken);
        await simulator.InjectFaultAsync("slow", "*", new() { ["seconds"] = "0.03" }, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        await server.WaitForFirstPollAsync(cancellationToken);

        var coldPlan = await PlanAsync(server, cancellationToken);
        var coldReadiness = await GetReadinessAsync(server, cancellationToken);
        var started = Stopwatch.GetTimestamp();
        var requests = 1;
        for (var last = coldReadiness; last.IsPending && requests < MaxWarmUpRequests; requests++)
        {
            last = await GetReadinessAsync(server, cancellationToken);
        }

        var warmUp =
            $"the first {requests} readiness requests took {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s more";
        List<Answer> plans = [];
        List<Answer> readiness = [];
        for (var round = 0; round < 2 * rig.Repetitions; round++)
        {
            await Rig.PauseAsync(Pause, cancellationToken);
            plans.Add(await PlanAsync(server, cancellationToken));
            await Rig.PauseAsync(Pause, cancellationToken);
            readiness.Add(await GetReadinessAsync(server, cancellationToken));
        }

        var warm = CreateFigure($"power.{guests}", plans, readiness);
        var cold = CreateFigure($"power.{guests}.cold", [coldPlan], [coldReadiness]);
        return guests < 5_000 ? [warm] : [warm, cold with { Note = $"{cold.Note}; {warmUp}" }];
    }

    /// <summary>The value is that of the slower request. The note counts the answers that were quick at a price.</summary>
    private static Figure CreateFigure(string name, List<Answer> plans, List<Answer> readiness)
    {
        var plan = plans.Select(answer => answer.Milliseconds).Percentile(0.95);
        var page = readiness.Select(answer => answer.Milliseconds).Percentile(0.95);
        List<Answer> all = [.. plans, .. readiness];
        return new(
            name,
            Math.Max(plan, page),
            $"plan {plan:0} ms, readiness {page:0} ms; of {all.Count} answers, "
                + $"{all.Count(answer => answer.IsRefused)} refused and {all.Count(answer => answer.IsIncomplete)} incomplete"
        );
    }

    private static Task<Answer> PlanAsync(ServerProcess server, CancellationToken cancellationToken)
    {
        var call = new JsonObject
        {
            ["tool"] = "shutdown_cluster",
            ["args"] = new JsonObject(),
            ["dryRun"] = true,
        };
        return TimeAsync(
            () => server.Http.PostAsJsonAsync("/api/tools/execute", call, cancellationToken),
            "running guests",
            cancellationToken
        );
    }

    private static Task<Answer> GetReadinessAsync(ServerProcess server, CancellationToken cancellationToken) =>
        TimeAsync(
            () => server.Http.GetAsync(new Uri("/api/power/readiness", UriKind.Relative), cancellationToken),
            "expectedSeconds",
            cancellationToken
        );

    private static async Task<Answer> TimeAsync(
        Func<Task<HttpResponseMessage>> send,
        string expected,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        using var response = await send();
        var milliseconds = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        var body = await response.Content.ReadAsStringAsync(cancellationToken);
        var isPending = Has("The order is incomplete");
        return new(milliseconds, !Has(expected), isPending, isPending || Has("Could not read"));

        bool Has(string text) => body.Contains(text, StringComparison.Ordinal);
    }

    private sealed record Answer(double Milliseconds, bool IsRefused, bool IsPending, bool IsIncomplete);
}
