using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Testing;

namespace Jarvis.Bench.Scenarios;

/// <summary>Counts the Proxmox calls after a first start, and the calls and messages after many guests crash.</summary>
internal static class StormBench
{
    private static readonly TimeSpan StartWindow = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan StormWindow = TimeSpan.FromSeconds(90);

    public static IEnumerable<Scenario> Scenarios => [Create(10, 500, 100), Create(100, 5_000, 500)];

    private static Scenario Create(int nodes, int guests, int crashes) =>
        new(
            $"storm.{guests}",
            [$"start-calls.{guests}", $"storm-calls.{guests}", $"storm-messages.{guests}"],
            (rig, cancellationToken) => RunAsync(rig, nodes, guests, crashes, cancellationToken)
        );

    private static async Task<IReadOnlyList<Figure>> RunAsync(
        Rig rig,
        int nodes,
        int guests,
        int crashes,
        CancellationToken cancellationToken
    )
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, nodes, guests, cancellationToken);
        var victims = await ChooseVictimsAsync(simulator, crashes, cancellationToken);
        await simulator.ResetRequestsAsync(cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        var startWindow = Rig.PauseAsync(StartWindow, cancellationToken);

        var url = $"http://127.0.0.1:{TestPorts.Next()}/";
        using var webhook = new HttpListener();
        webhook.Prefixes.Add(url);
        webhook.Start();
        ConcurrentQueue<string> titles = new();
        _ = ReceiveAsync(webhook, titles);
        await server.SignInAsync(cancellationToken);
        var channel = new
        {
            kind = "webhook",
            name = "Bench",
            values = new { url },
        };
        using var added = await server.Http.PostAsJsonAsync("/api/notifications/channels", channel, cancellationToken);
        added.EnsureSuccessStatusCode();

        await startWindow;
        var atStart = await simulator.GetRequestCountsAsync(cancellationToken);
        await simulator.ResetRequestsAsync(cancellationToken);
        var stormWindow = Rig.PauseAsync(StormWindow, cancellationToken);
        foreach (var vmid in victims)
        {
            await simulator.InjectFaultAsync("guest-crash", vmid, null, cancellationToken);
        }

        await stormWindow;
        var inStorm = await simulator.GetRequestCountsAsync(cancellationToken);
        var messages = titles.Where(title => title.Contains("stopped unexpectedly", StringComparison.Ordinal)).ToList();
        // A monitor that misses the crashes would be gentle, and prove nothing.
        if (messages.Count == 0)
        {
            throw new InvalidDataException("No message reported the crashes.");
        }

        return
        [
            new($"start-calls.{guests}", atStart[""], DescribeLargest(atStart)),
            new($"storm-calls.{guests}", inStorm[""], DescribeLargest(inStorm)),
            new($"storm-messages.{guests}", messages.Count, messages[0]),
        ];
    }

    /// <summary>Takes running guests from all nodes in turn. HA would start its own guests again.</summary>
    private static async Task<List<string>> ChooseVictimsAsync(
        SimulatorProcess simulator,
        int count,
        CancellationToken cancellationToken
    )
    {
        var rows = await simulator.CallApiAsync(HttpMethod.Get, "/cluster/resources?type=vm", cancellationToken);
        return
        [
            .. rows.AsArray()
                .Where(row => $"{row!["status"]}" is "running" && row!["hastate"] is null)
                .GroupBy(row => $"{row!["node"]}")
                .SelectMany(onNode => onNode.Index())
                .OrderBy(entry => entry.Index)
                .Take(count)
                .Select(entry => $"{entry.Item!["vmid"]}"),
        ];
    }

    private static async Task ReceiveAsync(HttpListener webhook, ConcurrentQueue<string> titles)
    {
        while (webhook.IsListening)
        {
            var context = await webhook.GetContextAsync();
            titles.Enqueue($"{(await JsonNode.ParseAsync(context.Request.InputStream))!["title"]}");
            context.Response.Close();
        }
    }

    private static string DescribeLargest(IReadOnlyDictionary<string, long> calls)
    {
        var (path, count) = calls.Where(entry => entry.Key.Length > 0).MaxBy(entry => entry.Value);
        return $"{count} to {path}";
    }
}
