using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Maintenance.Watchers;
using Jarvis.Testing;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures a watcher's memory, and how soon its messages arrive after the server and a node are lost.</summary>
internal static class WatcherBench
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    public static IEnumerable<Scenario> Scenarios =>
        [new("watcher", ["watcher-down", "watcher-node", "watcher-private", "watcher-rss", "watcher-cpu"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("jarvis-bench-");
        try
        {
            return await MeasureAsync(rig, folder.FullName, cancellationToken);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<IReadOnlyList<Figure>> MeasureAsync(
        Rig rig,
        string folder,
        CancellationToken cancellationToken
    )
    {
        var commands = Path.Combine(folder, "pveum");
        await File.WriteAllLinesAsync(commands, WatcherPairingService.CreateTokenCommands(), cancellationToken);
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "homelab", "--pveum", commands],
            cancellationToken
        );
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);

        // The receiver answers as ntfy does, so the messages take the path of a push.
        using var receiver = new HttpListener();
        var url = $"http://127.0.0.1:{TestPorts.Next()}/";
        receiver.Prefixes.Add(url);
        receiver.Start();
        await using var watcher = await StartWatcherAsync(
            rig,
            server,
            simulator,
            Path.Combine(folder, "watcher"),
            cancellationToken
        );
        await Rig.PauseAsync(rig.WarmUp, cancellationToken);

        await using var load = new ProcessLoad(watcher.Id);
        await Rig.PauseAsync(rig.MeasurementWindow, cancellationToken);
        var cpu = load.Cpu;

        // Added late, so that the scenario's own problems have been announced without it.
        await PostAsync(
            server,
            "/api/notifications/channels",
            new
            {
                kind = "ntfy",
                name = "Phone",
                values = new { url, topic = "bench" },
            },
            cancellationToken
        );
        await Rig.PauseAsync(2 * WatchProtocol.CheckInInterval, cancellationToken);

        var lostAt = Stopwatch.GetTimestamp();
        await server.KillAsync();
        await simulator.InjectFaultAsync("node-off", "atlas", null, cancellationToken);
        var seconds = await WaitForTitlesAsync(
            receiver,
            ["Jarvis is down", "atlas went offline"],
            lostAt,
            cancellationToken
        );
        return
        [
            new("watcher-down", seconds[0]),
            new("watcher-node", seconds[1]),
            new("watcher-private", load.PeakPrivateMegabytes),
            new("watcher-rss", load.PeakResidentMegabytes),
            new("watcher-cpu", cpu),
        ];
    }

    private static async Task<ChildProcess> StartWatcherAsync(
        Rig rig,
        ServerProcess server,
        SimulatorProcess simulator,
        string data,
        CancellationToken cancellationToken
    )
    {
        var request = new
        {
            name = "bench",
            address = server.Address,
            tokens = new { bench = simulator.PveumToken },
        };
        var created = await PostAsync(server, "/api/watchers", request, cancellationToken);
        var arguments = created["arguments"]!.GetValue<string>().Split(' ').Select(word => word.Trim('\''));
        var environment = new Dictionary<string, string>();
        await using (
            var pairing = ChildProcess.Start(rig.Server, ["watch", "pair", .. arguments, "--data", data], environment)
        )
        {
            await pairing.FirstLine.WaitAsync(Timeout, cancellationToken);
        }

        return ChildProcess.Start(rig.Server, ["watch", "--data", data], environment);
    }

    /// <returns>For each text, the seconds from the start to the first message with it in its title.</returns>
    private static async Task<double[]> WaitForTitlesAsync(
        HttpListener receiver,
        string[] texts,
        long startedAt,
        CancellationToken cancellationToken
    )
    {
        var seconds = Array.ConvertAll(texts, _ => double.NaN);
        while (Array.Exists(seconds, double.IsNaN))
        {
            var context = await receiver.GetContextAsync().WaitAsync(Timeout, cancellationToken);
            var message = await JsonNode.ParseAsync(context.Request.InputStream, cancellationToken: cancellationToken);
            context.Response.Close("""{"id":"1"}"""u8.ToArray(), willBlock: true);
            var title = message!["title"]!.GetValue<string>();
            var index = Array.FindIndex(texts, text => title.Contains(text, StringComparison.Ordinal));
            if (index >= 0 && double.IsNaN(seconds[index]))
            {
                seconds[index] = Stopwatch.GetElapsedTime(startedAt).TotalSeconds;
            }
        }

        return seconds;
    }

    private static async Task<JsonObject> PostAsync(
        ServerProcess server,
        string path,
        object body,
        CancellationToken cancellationToken
    )
    {
        using var response = await server.Http.PostAsJsonAsync(path, body, cancellationToken);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonObject>(cancellationToken))!;
    }
}
