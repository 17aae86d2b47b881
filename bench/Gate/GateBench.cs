using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Headers;
using System.Text;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Safety;
using Jarvis.Server;
using Jarvis.Server.Mcp;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Bench.Gate;

/// <summary>Measures the safety gate's overhead per call: in process, over REST and over MCP.</summary>
internal static class GateBench
{
    private const int Senders = 16;
    private const string RestBody = """{"tool":"get_cluster_status","args":{}}""";
    private const string McpBody =
        """{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"get_cluster_status","arguments":{}}}""";

    public static IEnumerable<Scenario> Scenarios =>
        [
            new("gate", ["gate-judge"], InProcessAsync),
            new("gate-rest", ["gate-rest-p50", "gate-rest-rate"], RestAsync),
            new("gate-mcp", ["gate-mcp-rate"], McpAsync),
        ];

    /// <summary>
    /// <c>kill [--rounds N]</c> kills a server at every stage of approved calls. Exits with 1 if a call took effect
    /// twice or the audit log is inconsistent.
    /// </summary>
    public static async Task<int> RunAsync(string[] args, CancellationToken cancellationToken)
    {
        if (args is ["kill", .. var rest] && rest is [] or ["--rounds", _])
        {
            return await GateCrashTest.RunAsync(
                rest is [_, var rounds] ? int.Parse(rounds, CultureInfo.InvariantCulture) : 50,
                cancellationToken
            );
        }

        await Console.Error.WriteLineAsync("gate kill [--rounds N]");
        return 2;
    }

    private static async Task<IReadOnlyList<Figure>> InProcessAsync(Rig rig, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("jarvis-gate-");
        try
        {
            var node = new TargetState
            {
                Target = new("lab", Kind.Node, "pve1"),
                Name = "pve1",
                Fingerprint = "unchanged",
            };
            using var kernel = new SafetyKernel(
                ToolCatalogue.Of(new NoOpTool()),
                new()
                {
                    Find = (_, _) => ValueTask.FromResult<IReadOnlyList<TargetState>>([node]),
                    RoleOf = (_, _) => ValueTask.FromResult<Role?>(Role.Operator),
                },
                new SafetyOptions(),
                folder.FullName,
                TimeProvider.System
            );
            var (caller, turn) = (new Caller.Model { User = "otto", Role = Role.Operator }, new Turn("bench", "c1"));
            ReadOnlyMemory<byte> arguments = """{"node":"pve1","lines":50}"""u8.ToArray();
            List<double> microseconds = [];
            var (warmUpCalls, calls) = rig.Quick ? (5_000, 20_000) : (20_000, 200_000);
            for (var i = 0; i < warmUpCalls + calls; i++)
            {
                var started = Stopwatch.GetTimestamp();
                var outcome = await kernel.Invoker.InvokeAsync("get_lines", arguments, caller, turn, cancellationToken);
                if (i >= warmUpCalls)
                {
                    microseconds.Add(Stopwatch.GetElapsedTime(started).TotalMicroseconds);
                }

                if (outcome is not ToolOutcome.Completed)
                {
                    throw new InvalidOperationException($"The call was not run: {outcome.Verdict.Why}");
                }
            }

            return
            [
                new(
                    "gate-judge",
                    microseconds.Median(),
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"p99 {microseconds.Percentile(0.99):0} µs, including an empty tool and its two audit rows"
                    )
                ),
            ];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<IReadOnlyList<Figure>> RestAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 3, 30, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(
            rig,
            simulator,
            new Dictionary<string, string>
            {
                ["Jarvis__RateLimits__PerUser"] = "100000",
                ["Jarvis__RateLimits__UserBurst"] = "100000",
                ["Jarvis__RateLimits__PerAddress"] = "100000",
                ["Jarvis__RateLimits__AddressBurst"] = "100000",
            },
            cancellationToken
        );
        await server.SignInAsync(cancellationToken);
        Task<double> CallOnceAsync() =>
            SendAsync(server.Http, "/api/tools/execute", RestBody, "\"completed\"", cancellationToken);
        await MeasureRateAsync(CallOnceAsync, TimeSpan.FromSeconds(3));
        List<double> milliseconds = [];
        for (var i = 0; i < 1_000; i++)
        {
            milliseconds.Add(await CallOnceAsync());
        }

        var rate = await MeasureRateAsync(CallOnceAsync, TimeSpan.FromSeconds(rig.Quick ? 5 : 20));
        return
        [
            new(
                "gate-rest-p50",
                milliseconds.Median(),
                string.Create(CultureInfo.InvariantCulture, $"p99 {milliseconds.Percentile(0.99):0.0} ms, sequential")
            ),
            new("gate-rest-rate", rate, $"{Senders} concurrent callers"),
        ];
    }

    /// <summary>Runs the server in this process, so that a test token can be injected.</summary>
    private static async Task<IReadOnlyList<Figure>> McpAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 3, 30, cancellationToken);
        var folder = Directory.CreateTempSubdirectory("jarvis-gate-");
        try
        {
            string[] settings =
            [
                "--Server:Port=0",
                $"--Data:Folder={folder.FullName}",
                "--Logging:LogLevel:Default=Warning",
                "--RateLimits:PerUser=100000",
                "--RateLimits:UserBurst=100000",
                "--RateLimits:PerAddress=100000",
                "--RateLimits:AddressBurst=100000",
                "--Clusters:0:Key=bench",
                $"--Clusters:0:TokenFile={simulator.TokenFile}",
                .. simulator.Endpoints.Index().Select(e => $"--Clusters:0:Endpoints:{e.Index}={e.Item}"),
                .. simulator.Fingerprints.Index().Select(f => $"--Clusters:0:Fingerprints:{f.Index}={f.Item}"),
            ];
            using var output = new StringWriter();
            await using var app = await Product.BuildAsync(settings, output, builder =>
                builder.Services.AddSingleton<IMcpTokenValidator, BenchTokenValidator>()
            ) ?? throw new InvalidOperationException(output.ToString());
            await app.StartAsync(cancellationToken);
            using var http = new HttpClient(new SocketsHttpHandler { UseCookies = false })
            {
                BaseAddress = new(app.Urls.Single()),
            };
            http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", "bench");
            http.DefaultRequestHeaders.Accept.ParseAdd("application/json, text/event-stream");
            Task<double> CallOnceAsync() => SendAsync(http, "/mcp", McpBody, "completed", cancellationToken);
            await MeasureRateAsync(CallOnceAsync, TimeSpan.FromSeconds(3));
            var rate = await MeasureRateAsync(CallOnceAsync, TimeSpan.FromSeconds(rig.Quick ? 5 : 20));
            await app.StopAsync(cancellationToken);
            return [new("gate-mcp-rate", rate, $"{Senders} concurrent callers, client and server in one process")];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<double> SendAsync(
        HttpClient http,
        string path,
        string body,
        string expected,
        CancellationToken cancellationToken
    )
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        var started = Stopwatch.GetTimestamp();
        using var response = await http.PostAsync(path, content, cancellationToken);
        var text = await response.Content.ReadAsStringAsync(cancellationToken);
        var elapsed = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        return response.IsSuccessStatusCode && text.Contains(expected, StringComparison.Ordinal)
            ? elapsed
            : throw new InvalidOperationException($"{path}: {response.StatusCode} {text}");
    }

    private static async Task<double> MeasureRateAsync(Func<Task<double>> call, TimeSpan duration)
    {
        var (started, calls) = (Stopwatch.GetTimestamp(), 0);
        await Task.WhenAll(
            Enumerable
                .Range(0, Senders)
                .Select(_ =>
                    Task.Run(async () =>
                    {
                        while (Stopwatch.GetElapsedTime(started) < duration)
                        {
                            await call();
                            Interlocked.Increment(ref calls);
                        }
                    })
                )
        );
        return calls / Stopwatch.GetElapsedTime(started).TotalSeconds;
    }

    private sealed class NoOpTool
    {
        public int Reads { get; private set; }

        [Tool(Tier.Green, Outside = false), Description("Reads nothing.")]
        public string GetLines([Target(Kind.Node, Effect = Effect.Reads)] NodeName node, int lines = 10)
        {
            Reads += lines;
            return node.Value;
        }
    }

    private sealed class BenchTokenValidator : IMcpTokenValidator
    {
        public ValueTask<Caller.McpClient?> ResolveClientAsync(string token, CancellationToken cancellationToken) =>
            ValueTask.FromResult<Caller.McpClient?>(
                token == "bench"
                    ? new()
                    {
                        Key = "bench",
                        Owner = "admin",
                        Role = Role.Operator,
                        Limit = Tier.Yellow,
                    }
                    : null
            );
    }
}
