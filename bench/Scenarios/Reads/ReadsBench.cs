using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios.Reads;

/// <summary>
/// Times every read and plan through every interface, with a delay on each Proxmox call. A round sends each request
/// once, so that short-lived caches have expired before it is repeated.
/// </summary>
internal static class ReadsBench
{
    private const string LatencySeconds = "0.03";
    private const double AimMilliseconds = 100;

    /// <summary>A slower read is measured only in the first rounds, so that the others get more samples.</summary>
    private const double MaxRepeatedMilliseconds = 3 * AimMilliseconds;
    private const int MinRounds = 2;
    private const int MaxRounds = 21;
    private const int PrintedRows = 25;
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(150);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);
    private static readonly (int Nodes, int Guests)[] Sizes = [(3, 30), (10, 500), (100, 5000)];

    private static readonly Dictionary<string, string> Settings = new()
    {
        ["ANTHROPIC_API_KEY"] = "",
        ["Jarvis__RateLimits__PerUser"] = "100000",
        ["Jarvis__RateLimits__PerAddress"] = "100000",
    };

    public static IEnumerable<Scenario> Scenarios =>
        from size in Sizes
        let name = $"reads-{size.Guests}"
        select new Scenario(name, [$"{name}.p95", $"{name}.slow"], (rig, cancellationToken) =>
            RunAsync(rig, name, size.Nodes, size.Guests, cancellationToken)
        );

    private static async Task<IReadOnlyList<Figure>> RunAsync(
        Rig rig,
        string name,
        int nodes,
        int guests,
        CancellationToken cancellationToken
    )
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, nodes, guests, cancellationToken);
        await simulator.InjectFaultAsync("slow", "*", new() { ["seconds"] = LatencySeconds }, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, Settings, cancellationToken);
        await server.SignInAsync(cancellationToken);
        await server.WaitForFirstPollAsync(cancellationToken);
        await AllowSettingChangesAsync(server.Http, cancellationToken);
        var reads = await DiscoverAsync(rig, simulator, server, cancellationToken);

        var started = Stopwatch.GetTimestamp();
        for (var round = 0; round < MaxRounds; round++)
        {
            var isOptional = round >= MinRounds;
            foreach (
                var times in reads.Where(read =>
                    !isOptional || read.LaterMilliseconds.Median() < MaxRepeatedMilliseconds
                )
            )
            {
                if (!isOptional || Stopwatch.GetElapsedTime(started) < Duration)
                {
                    times.Results.Add(await MeasureAsync(times.Read, simulator, server, cancellationToken));
                }
            }
        }

        await PrintAsync(rig, name, reads, cancellationToken);
        var timed = reads.Select(read => read.P95Milliseconds).Where(double.IsFinite).ToList();
        var counts =
            $"of {timed.Count} timed; {reads.Count(read => read.HasFailed)} refused or failed, "
            + $"{reads.Count(read => read.IsSkipped)} skipped";
        var rounds = $"median {timed.Median():0} ms, up to {reads.Max(read => read.Results.Count)} rounds";
        return
        [
            new($"{name}.p95", timed.Percentile(0.95), rounds),
            new($"{name}.slow", timed.Count(p95 => p95 > AimMilliseconds), counts),
        ];
    }

    /// <summary>Lets <c>proxmox_change</c> plan its changes. A release without that tool has no such route.</summary>
    private static async Task AllowSettingChangesAsync(HttpClient http, CancellationToken cancellationToken)
    {
        var path = new Uri("/api/clusters/bench/setting-families", UriKind.Relative);
        using var response = await http.GetAsync(path, cancellationToken);
        var list = await response.Content.ReadFromJsonAsync<JsonNode>(cancellationToken);
        foreach (var family in list?["families"]?.AsArray() ?? [])
        {
            var body = new { family = $"{family!["family"]}", enabled = true };
            using var saved = await http.PutAsJsonAsync(path, body, cancellationToken);
            saved.EnsureSuccessStatusCode();
        }
    }

    private static async Task<List<ReadTimes>> DiscoverAsync(
        Rig rig,
        SimulatorProcess simulator,
        ServerProcess server,
        CancellationToken cancellationToken
    )
    {
        using var response = await server.Http.PostAsJsonAsync(
            "/api/keys",
            new JsonObject
            {
                ["name"] = "bench",
                ["role"] = "operator",
                ["ceiling"] = "green",
            },
            cancellationToken
        );
        var key = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(cancellationToken);
        var cluster = await server.Http.GetFromJsonAsync<JsonNode>("/api/clusters/bench", cancellationToken);
        var tasks = await simulator.CallApiAsync(HttpMethod.Get, "/cluster/tasks", cancellationToken);
        var arguments = new ReadArguments(cluster!, $"{tasks[0]!["upid"]}", rig.Seed);
        var reads = await new ReadDiscovery(rig, server, arguments, $"{key!["secret"]}").ListAsync(cancellationToken);
        return reads.ConvertAll(read => new ReadTimes(read));
    }

    private static async Task<ReadResult> MeasureAsync(
        Read read,
        SimulatorProcess simulator,
        ServerProcess server,
        CancellationToken cancellationToken
    )
    {
        await simulator.ResetRequestsAsync(cancellationToken);
        var cpuBefore = ProcessLoad.GetCpuTime(server.Id);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(RequestTimeout);
        ReadResult result;
        try
        {
            result = await read.SendAsync(timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            result = new(RequestTimeout, "no response");
        }

        return result with
        {
            ServerCpuTime = ProcessLoad.GetCpuTime(server.Id) - cpuBefore,
            ProxmoxCalls = (await simulator.GetRequestCountsAsync(cancellationToken))[""],
        };
    }

    private static async Task PrintAsync(
        Rig rig,
        string name,
        List<ReadTimes> reads,
        CancellationToken cancellationToken
    )
    {
        var slowest = reads.OrderByDescending(read => read.P95Milliseconds).ToList();
        Print("Slowest at p95", slowest.Take(PrintedRows));
        Print("Slowest first requests", reads.OrderByDescending(read => read.FirstMilliseconds).Take(PrintedRows));
        Print("Refused or failed", reads.Where(read => read.HasFailed));

        var folder = Directory.CreateDirectory(Path.Combine(Rig.Root, "artifacts", "bench"));
        var file = Path.Combine(folder.FullName, $"{name}.tsv");
        await File.WriteAllLinesAsync(
            file,
            [ReadTimes.Header, .. slowest.Select(read => read.ToString())],
            cancellationToken
        );
        rig.Log($"{file} lists every read, including the skipped ones.");

        void Print(string title, IEnumerable<ReadTimes> rows) =>
            rig.Log($"{title}\n{ReadTimes.Header}\n{string.Join('\n', rows)}\n");
    }
}
