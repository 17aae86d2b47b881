using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>How long a user of the homelab scenario waits for alerts, a health check and an action's result.</summary>
internal static class ResponsivenessBench
{
    private const int GuestTabs = 60;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MinObservation = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(5);
    private static readonly string[] Tabs = ["config", "snapshots", "backups"];

    /// <summary>Faults that exist before the server starts, found by the checks that run every 5 and every 30 minutes.</summary>
    private static readonly (string Fault, string Target, string AlertKind)[] Problems =
    [
        ("service-fail", "hermes", "service-failed"),
        ("zfs-degraded", "atlas", "pool-health"),
        ("smart-fail", "hermes", "disk-health"),
        ("cert-expiring", "pico", "certificate"),
    ];

    public static IEnumerable<Scenario> Scenarios =>
        [new("homelab", ["homelab-first-alerts", "homelab-health-check", "homelab-action-shown"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "homelab", "--single-endpoint"],
            cancellationToken
        );
        await simulator.InjectFaultAsync("node-load", "pico", new() { ["root"] = "97" }, cancellationToken);
        // The running VM with the highest id, whose guest agent is asked last.
        await simulator.InjectFaultAsync("guest-load", "131", new() { ["root"] = "97" }, cancellationToken);
        foreach (var (fault, target, _) in Problems)
        {
            await simulator.InjectFaultAsync(fault, target, null, cancellationToken);
        }

        var started = Stopwatch.GetTimestamp();
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        var firstAlerts = await MeasureLastNewAlertAsync(server.Http, started, cancellationToken);

        var healthCheck = await MeasureHealthCheckAsync(server.Http, cancellationToken);
        var actionShown = await MeasureActionAsync(server.Http, cancellationToken);
        var failedTabs = await CountFailedTabsAsync(server.Http, cancellationToken);
        if (failedTabs > 0)
        {
            throw new InvalidOperationException($"{failedTabs} of {GuestTabs} guest tabs failed to load.");
        }

        return
        [
            new("homelab-first-alerts", firstAlerts.TotalSeconds),
            new("homelab-health-check", healthCheck),
            new("homelab-action-shown", actionShown),
        ];
    }

    /// <summary>Returns when the last alert appeared, for a planted problem or one of the scenario's own.</summary>
    private static async Task<TimeSpan> MeasureLastNewAlertAsync(
        HttpClient http,
        long started,
        CancellationToken cancellationToken
    )
    {
        HashSet<string> planted =
        [
            .. Problems.Select(p => $"{p.AlertKind} node/{p.Target}"),
            "disk node/pico",
            "disk guest/131",
        ];
        HashSet<string> seen = [];
        var lastNewAlert = TimeSpan.Zero;
        await WaitAsync(
            http,
            "/api/alerts",
            page =>
            {
                var known = seen.Count;
                seen.UnionWith(page["items"]!.AsArray().Select(alert => $"{alert!["kind"]} {alert["target"]}"));
                var elapsed = Stopwatch.GetElapsedTime(started);
                if (seen.Count > known)
                {
                    lastNewAlert = elapsed;
                }

                return planted.IsSubsetOf(seen) && elapsed >= MinObservation;
            },
            cancellationToken
        );
        return lastNewAlert;
    }

    private static async Task<double> MeasureHealthCheckAsync(HttpClient http, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        using var response = await http.PostAsync(
            new Uri("/api/findings/round", UriKind.Relative),
            null,
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
        await WaitAsync(http, "/api/findings", page => page["lastCheckAt"] is not null, cancellationToken);
        return Stopwatch.GetElapsedTime(started).TotalSeconds;
    }

    /// <summary>Stops and starts a container, and returns the longer delay between the response and the cluster view.</summary>
    private static async Task<double> MeasureActionAsync(HttpClient http, CancellationToken cancellationToken)
    {
        const int Vmid = 110;
        var slowest = 0.0;
        foreach (
            var (tool, status) in ((string, string)[])[("stop_container", "stopped"), ("start_container", "running")]
        )
        {
            using var response = await http.PostAsJsonAsync(
                "/api/tools/execute",
                new
                {
                    tool,
                    args = new { guest = Vmid },
                    confirmed = true,
                },
                cancellationToken
            );
            var result = await response.Content.ReadFromJsonAsync<JsonNode>(cancellationToken);
            if ($"{result?["outcome"]}" != "completed")
            {
                throw new InvalidOperationException($"{tool} did not complete: {result}");
            }

            var finished = Stopwatch.GetTimestamp();
            await WaitAsync(
                http,
                "/api/cluster",
                view => view["guests"]!.AsArray().Any(g => (int)g!["vmid"]! == Vmid && $"{g["status"]}" == status),
                cancellationToken
            );
            slowest = Math.Max(slowest, Stopwatch.GetElapsedTime(finished).TotalSeconds);
        }

        return slowest;
    }

    private static async Task<int> CountFailedTabsAsync(HttpClient http, CancellationToken cancellationToken)
    {
        var view = await http.GetFromJsonAsync<JsonNode>("/api/cluster", cancellationToken);
        var paths = view!["guests"]!
            .AsArray()
            .SelectMany(guest => Tabs.Select(tab => $"/api/clusters/bench/guests/{guest!["vmid"]}/{tab}"))
            .Take(GuestTabs);
        var loaded = 0;
        foreach (var path in paths)
        {
            using var response = await http.GetAsync(new Uri(path, UriKind.Relative), cancellationToken);
            loaded += response.IsSuccessStatusCode ? 1 : 0;
            await Rig.PauseAsync(PollInterval, cancellationToken);
        }

        return GuestTabs - loaded;
    }

    private static async Task WaitAsync(
        HttpClient http,
        string path,
        Func<JsonNode, bool> condition,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        while (
            await http.GetFromJsonAsync<JsonNode>(path, cancellationToken) is var response
            && (response is null || !condition(response))
        )
        {
            if (Stopwatch.GetElapsedTime(started) > MaxWait)
            {
                throw new TimeoutException($"{path} did not reach the expected state: {response}");
            }

            await Rig.PauseAsync(PollInterval, cancellationToken);
        }
    }
}
