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
            new("events", ["events-lost"], EventsAsync),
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
        var self = Environment.ProcessPath
            ?? throw new InvalidOperationException("Cannot determine the path of the benchmark executable.");
        await using var childProcess = ChildProcess.Start(
            self,
            ["event-store", "kill", "--rounds", rig.Quick ? "5" : "20"],
            new Dictionary<string, string>()
        );
        var result = JsonNode.Parse(
            await childProcess.FirstLine.WaitAsync(TimeSpan.FromMinutes(10), cancellationToken)
        )!;
        if (result["brokenChains"]!.GetValue<double>() > 0)
        {
            throw new InvalidDataException($"A kill broke the event log's hash chain: {result.ToJsonString()}");
        }

        return
        [
            new(
                "events-lost",
                result["lost"]!.GetValue<double>(),
                $"of {result["acknowledged"]} acknowledged in {result["rounds"]} rounds"
            ),
        ];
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
