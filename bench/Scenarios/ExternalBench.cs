using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>Figures that another process measures and prints as one JSON object.</summary>
internal static class ExternalBench
{
    public static IEnumerable<Scenario> Scenarios =>
        [
            new("events", ["events-rate", "events-lost", "events-chain"], EventsAsync),
            new("page", ["page-gzip", "page-fonts", "page-paint"], PageAsync),
        ];

    /// <summary>Returns the environment variables that a script needs to sign in.</summary>
    public static IReadOnlyDictionary<string, string> GetSignInVariables(ServerProcess server) =>
        new Dictionary<string, string>
        {
            ["JARVIS_URL"] = server.Address.GetLeftPart(UriPartial.Authority),
            ["JARVIS_USER"] = "admin",
            ["JARVIS_PASSWORD"] = ServerProcess.Password,
        };

    private static async Task<IReadOnlyList<Figure>> EventsAsync(Rig rig, CancellationToken cancellationToken)
    {
        var rate = await EventStoreAsync(
            ["rate", "--seconds", rig.Quick ? "10" : "60"],
            TimeSpan.FromMinutes(5),
            cancellationToken
        );
        var kill = await EventStoreAsync(
            ["kill", "--rounds", rig.Quick ? "5" : "20"],
            TimeSpan.FromMinutes(10),
            cancellationToken
        );
        var brokenChains = rate["verified"]!.GetValue<bool>() ? 0 : 1;
        return
        [
            new(
                "events-rate",
                rate["eventsPerSecond"]!.GetValue<double>(),
                $"over {rate["seconds"]} s, {rate["bytesPerEvent"]} bytes written per event"
            ),
            new(
                "events-lost",
                kill["lost"]!.GetValue<double>(),
                $"of {kill["acknowledged"]} acknowledged in {kill["rounds"]} rounds"
            ),
            new(
                "events-chain",
                kill["brokenChains"]!.GetValue<double>() + brokenChains,
                $"{rate["verifiedRows"]} and {kill["rows"]} rows verified"
            ),
        ];
    }

    private static async Task<JsonNode> EventStoreAsync(
        string[] arguments,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var self = Environment.ProcessPath
            ?? throw new InvalidOperationException("Cannot determine the path of the benchmark executable.");
        await using var childProcess = ChildProcess.Start(
            self,
            ["event-store", .. arguments],
            new Dictionary<string, string>()
        );
        return JsonNode.Parse(await childProcess.FirstLine.WaitAsync(timeout, cancellationToken))!;
    }

    private static async Task<IReadOnlyList<Figure>> PageAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var server = await ServerProcess.StartDemoAsync(rig, cancellationToken);
        List<double> paints = [];
        List<double> sizes = [];
        List<double> fonts = [];
        for (var i = 0; i < rig.Repetitions; i++)
        {
            await using var childProcess = ChildProcess.Start(
                "/usr/bin/env",
                ["node", Path.Combine(Rig.Root, "bench", "page-load.mjs")],
                GetSignInVariables(server)
            );
            var line = await childProcess.FirstLine.WaitAsync(TimeSpan.FromSeconds(90), cancellationToken);
            var result = JsonNode.Parse(line)!;
            paints.Add(result["paintMilliseconds"]!.GetValue<double>());
            sizes.Add(result["gzipBytes"]!.GetValue<double>() / 1000);
            fonts.Add(result["fontBytes"]!.GetValue<double>() / 1000);
        }

        return
        [
            new("page-gzip", sizes.Max(), "all requests but fonts"),
            new("page-fonts", fonts.Max()),
            new(
                "page-paint",
                paints.Median(),
                string.Create(CultureInfo.InvariantCulture, $"slowest {paints.Max():0} ms")
            ),
        ];
    }
}
