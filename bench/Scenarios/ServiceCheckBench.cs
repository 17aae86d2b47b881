using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Bench.Scenarios;

/// <summary>The server's CPU usage with 1,000 service checks a minute against servers on loopback.</summary>
internal static class ServiceCheckBench
{
    private const int CheckCount = 1_000;
    private const string Route = "/api/service-checks";

    /// <summary>Whole check intervals that include one history flush.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(2);

    public static IEnumerable<Scenario> Scenarios => [new("service-checks", ["service-checks-cpu"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var services = await LoopbackServices.StartAsync(
            TimeProvider.System.GetUtcNow().AddYears(1),
            cancellationToken
        );
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 3, 100, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(
            rig,
            simulator,
            new Dictionary<string, string> { ["Jarvis__RateLimits__UserBurst"] = "5000" },
            cancellationToken
        );
        await server.SignInAsync(cancellationToken);
        await Rig.PauseAsync(rig.WarmUp, cancellationToken);
        await AddChecksAsync(server, services, cancellationToken);
        // The first runs are spread over a minute, and the next flush saves their status changes.
        await Rig.PauseAsync(TimeSpan.FromMinutes(rig.Quick ? 1 : 3), cancellationToken);

        var requestsBefore = services.HttpRequests;
        await using var load = new ProcessLoad(server.Id);
        await Rig.PauseAsync(Window, cancellationToken);
        var cpu = load.Cpu;

        var requestsPerMinute = (services.HttpRequests - requestsBefore) / Window.TotalMinutes;
        var list = await server.Http.GetFromJsonAsync<ServiceCheckList>(Route, cancellationToken);
        var passing = list!.Items.Count(check => check.Status is ServiceCheckStatus.Passing);
        if (passing != CheckCount || requestsPerMinute < CheckCount * 0.6 * 0.95)
        {
            throw new InvalidOperationException(
                $"Only {passing} checks pass, with {requestsPerMinute:0} of 600 HTTP requests a minute."
            );
        }

        return [new("service-checks-cpu", cpu, $"{passing} passing, {requestsPerMinute:0} HTTP(S) requests a minute")];
    }

    private static async Task AddChecksAsync(
        ServerProcess server,
        LoopbackServices services,
        CancellationToken cancellationToken
    )
    {
        var cluster = await server.Http.GetFromJsonAsync<JsonElement>("/api/clusters/bench", cancellationToken);
        var vmids = cluster
            .GetProperty("guests")
            .EnumerateArray()
            .Where(guest => guest.GetProperty("status").GetString() is "running")
            .Select(guest => guest.GetProperty("vmid").GetInt32())
            .ToList();
        ServiceCheckSettings[] mix =
        [
            new("", ServiceCheckKind.Http, $"{services.Http}"),
            new("", ServiceCheckKind.Http, $"{services.Http}padded/20000", ExpectedText: "ready"),
            new("", ServiceCheckKind.Http, $"{services.Https}", VerifyCertificate: false),
            new("", ServiceCheckKind.Tcp, "127.0.0.1", services.Http.Port),
            new("", ServiceCheckKind.Dns, "127.0.0.1", services.DnsPort, DnsName: LoopbackServices.KnownName),
        ];
        for (var i = 0; i < CheckCount; i++)
        {
            var request = new CreateServiceCheckRequest(
                vmids[i % vmids.Count],
                mix[i % mix.Length] with
                {
                    Name = $"Check {i}",
                }
            );
            using var response = await server.Http.PostAsJsonAsync(Route, request, cancellationToken);
            response.EnsureSuccessStatusCode();
        }
    }
}
