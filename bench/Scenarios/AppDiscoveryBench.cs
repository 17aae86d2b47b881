using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures app discovery in 100 VMs with 10 containers each, beside the monitor, on an accelerated clock.</summary>
internal static class AppDiscoveryBench
{
    public const int Speed = 40;

    private const int Vms = 100;
    private const int Containers = 1_000;

    /// <summary>A fleet of this size has 100 running VMs.</summary>
    private const int FleetGuests = 166;
    private const int Rounds = 2;

    private static readonly TimeSpan WarmUp = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MaxRound = TimeSpan.FromHours(4);

    public static IEnumerable<Scenario> Scenarios =>
        [
            new("apps-small", ["apps.calls.3", "apps.first.3"], (rig, ct) => RunAsync(rig, 3, ct)),
            new("apps-large", ["apps.calls.10", "apps.first.10", "apps.round.10", "apps.cpu", "apps.core"], (rig, ct) =>
                RunAsync(rig, 10, ct)
            ),
        ];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, int nodes, CancellationToken cancellationToken)
    {
        var origin = TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        string[] fleet = ["--scenario", "fleet", "--nodes", $"{nodes}", "--guests", $"{FleetGuests}"];
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            [.. fleet, "--single-endpoint", "--speed", $"{Speed}", "--clock-origin", origin],
            cancellationToken
        );
        var clock = new Dictionary<string, string>
        {
            ["Jarvis__Demo__ClockSpeed"] = $"{Speed}",
            ["Jarvis__Demo__ClockOrigin"] = origin,
            ["Jarvis__Auth__AccessMinutes"] = "60",
        };
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, clock, cancellationToken);
        await Rig.PauseAsync(WarmUp / Speed, cancellationToken);
        await SetDiscoveryAsync(server, true, cancellationToken);

        // The first round is outside the call budget.
        var first = await MeasureAsync(server, simulator, window => window.Reads >= Vms, cancellationToken);
        if (nodes == 3)
        {
            var second = await MeasureAsync(server, simulator, window => window.Reads >= Vms, cancellationToken);
            var stated = await RequireAllContainersAsync(server, cancellationToken);
            return [DescribeCalls(second, nodes), new("apps.first.3", first.Duration.TotalMinutes, stated)];
        }

        var on = await MeasureAsync(server, simulator, window => window.Reads >= Vms * Rounds, cancellationToken);
        List<Figure> figures =
        [
            DescribeCalls(on, nodes),
            new("apps.first.10", first.Duration.TotalMinutes),
            new(
                "apps.round.10",
                on.Duration.TotalMinutes / Rounds,
                await RequireAllContainersAsync(server, cancellationToken)
            ),
        ];
        await SetDiscoveryAsync(server, false, cancellationToken);
        var off = await MeasureAsync(server, simulator, window => window.Duration >= on.Duration, cancellationToken);
        var added = on.Cpu - (off.Cpu * (on.Duration / off.Duration));
        var note = $"{on.Cpu.TotalSeconds:0.00} s of CPU with discovery, {off.Cpu.TotalSeconds:0.00} s without";
        return
        [
            .. figures,
            new("apps.cpu", added.TotalMilliseconds / Rounds, note),
            new("apps.core", added / on.Duration * 100),
        ];
    }

    private static Figure DescribeCalls(Window window, int nodes) =>
        new(
            $"apps.calls.{nodes}",
            window.CallsPer10Seconds,
            $"{window.DiscoveryCalls / window.Duration.TotalSeconds * 10:0.00} of them for the script"
        );

    /// <summary>Watches only the simulator, so that the server's CPU time includes no requests of the benchmark.</summary>
    private static async Task<Window> MeasureAsync(
        ServerProcess server,
        SimulatorProcess simulator,
        Func<Window, bool> isComplete,
        CancellationToken cancellationToken
    )
    {
        await simulator.ResetRequestsAsync(cancellationToken);
        var started = Stopwatch.GetTimestamp();
        var cpuAtStart = ProcessLoad.GetCpuTime(server.Id);
        while (true)
        {
            await Rig.PauseAsync(TimeSpan.FromMilliseconds(100), cancellationToken);
            var counts = await simulator.GetRequestCountsAsync(cancellationToken);
            var window = new Window(
                Stopwatch.GetElapsedTime(started) * Speed,
                ProcessLoad.GetCpuTime(server.Id) - cpuAtStart,
                counts[""],
                Count("/agent/exec"),
                Count("/agent/exec") + Count("/agent/exec-status")
            );
            if (isComplete(window))
            {
                return window;
            }

            if (window.Duration > MaxRound)
            {
                throw new TimeoutException($"Only {window.Reads} VMs were read in {MaxRound}.");
            }

            long Count(string suffix) =>
                counts.Where(path => path.Key.EndsWith(suffix, StringComparison.Ordinal)).Sum(path => path.Value);
        }
    }

    private static async Task SetDiscoveryAsync(ServerProcess server, bool enabled, CancellationToken cancellationToken)
    {
        // On this clock, an access token lasts 90 s.
        await server.SignInAsync(cancellationToken);
        using var response = await server.Http.PutAsJsonAsync("/api/apps/settings", new { enabled }, cancellationToken);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Returns a note with the interval that the dashboard states.</summary>
    private static async Task<string> RequireAllContainersAsync(
        ServerProcess server,
        CancellationToken cancellationToken
    )
    {
        await server.SignInAsync(cancellationToken);
        // The last VM's report arrives after its command.
        await Rig.PauseAsync(TimeSpan.FromMinutes(3) / Speed, cancellationToken);
        var list = await server.Http.GetFromJsonAsync<JsonElement>("/api/apps", cancellationToken);
        var apps = list.GetProperty("items").EnumerateArray().ToList();
        if (apps.Count != Containers)
        {
            throw new InvalidOperationException($"{apps.Count} of {Containers} containers are listed.");
        }

        var running = apps.Count(app => app.GetProperty("state").ValueEquals("running"));
        var clusters = await server.Http.GetFromJsonAsync<JsonElement>("/api/apps/clusters", cancellationToken);
        return $"the dashboard states {clusters[0].GetProperty("vmIntervalMinutes")} min and {running} running apps";
    }

    /// <summary>A period of simulated time, with the server's real CPU time.</summary>
    private sealed record Window(TimeSpan Duration, TimeSpan Cpu, long Calls, long Reads, long DiscoveryCalls)
    {
        public double CallsPer10Seconds => Calls / Duration.TotalSeconds * 10;
    }
}
