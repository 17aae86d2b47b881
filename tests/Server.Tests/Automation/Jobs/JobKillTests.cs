using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Server.Cli;
using Jarvis.Simulator;
using static Jarvis.Server.Tests.Automation.Jobs.JobTestSupport;

namespace Jarvis.Server.Tests.Automation.Jobs;

/// <summary>Kills the server's process with SIGKILL during each step of a job.</summary>
[Trait(TestLevel.Name, TestLevel.Long)]
public sealed class JobKillTests : IDisposable
{
    private const int Speed = 4;
    private static readonly TimeSpan PollDelay = TimeSpan.FromMilliseconds(200);

    /// <summary>Each step, with the node and the type of its Proxmox task.</summary>
    private static readonly (string Tool, object Args, string Node, string Task)[] Steps =
    [
        ("start_vm", new { guest = 105 }, "pve3", "qmstart"),
        ("backup_guest", new { guest = 101, storage = "nfs" }, "pve1", "vzdump"),
        ("shutdown_container", new { guest = 103 }, "pve2", "vzshutdown"),
        ("create_snapshot", new { guest = 105, name = "after" }, "pve3", "qmsnapshot"),
    ];

    private readonly TestFolder _folder = new();
    private readonly DateTimeOffset _origin = TimeProvider.System.GetUtcNow();
    private JarvisProcess? _server;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _server?.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task After_a_kill_no_step_is_repeated_and_the_report_claims_no_more_than_ran(int killedStep)
    {
        await using var simulator = await SimulatorHost.StartAsync(
            new()
            {
                SkipScheduledBackups = true,
                Scenario = "three-nodes",
                Listen = new(IPAddress.Loopback, 0),
                Speed = Speed,
                ClockOrigin = _origin,
            },
            TimeProvider.System,
            Cancellation
        );
        using var proxmox = ClusterConnectionTesterTests.CreateAdminClient(simulator);
        var before = await CountTasksAsync(proxmox);
        string path;
        using (var first = await StartServerAsync(simulator))
        {
            var request = new
            {
                tool = Tool,
                args = Job([.. Steps.Select(step => (step.Tool, step.Args))]),
                confirmed = true,
            };
            var run = await PollAsync(
                () => SendAsync(first, "/api/tools/execute", request),
                answer => answer.TryGetProperty("outcome", out _)
            );
            path = $"/api/jobs/{run.GetProperty("auditId")}";
            await PollAsync(() => CountTasksAsync(proxmox), counts => counts[killedStep] > before[killedStep]);
            Interlocked.Exchange(ref _server, null)!.Dispose();
        }

        using var second = await StartServerAsync(simulator);
        var view = await PollAsync(
            () => SendAsync(second, path),
            answer => !answer.GetProperty("report").GetProperty("status").ValueEquals("running")
        );

        var started = (await CountTasksAsync(proxmox)).Zip(before, (now, earlier) => now - earlier);
        Assert.All(view.GetProperty("report").ListSteps("state").Zip(started), step =>
        {
            var (state, tasks) = step;
            Assert.InRange(tasks, state is "completed" ? 1 : 0, state is "pending" or "refused" ? 0 : 1);
        });
    }

    private static async Task<T> PollAsync<T>(Func<Task<T>> read, Func<T, bool> isDone)
    {
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (true)
        {
            var value = await read();
            if (isDone(value))
            {
                return value;
            }

            await Task.Delay(PollDelay, TimeProvider.System, timeout.Token);
        }
    }

    private static Task<int[]> CountTasksAsync(HttpClient proxmox) =>
        Task.WhenAll(
            Steps.Select(async step =>
            {
                var path = $"/api2/json/nodes/{step.Node}/tasks?source=all&typefilter={step.Task}&limit=1000";
                return (await SendAsync(proxmox, path)).GetProperty("data").GetArrayLength();
            })
        );

    private static async Task<JsonElement> SendAsync(HttpClient http, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
            Headers = { { "Prefer", "respond-async" } },
        };
        using var response = await http.SendAsync(request, Cancellation);
        return await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }

    /// <summary>Returns a client that is signed in as the administrator.</summary>
    private async Task<HttpClient> StartServerAsync(SimulatorHost simulator)
    {
        await File.WriteAllTextAsync(_folder.File("password"), TestServer.Password, Cancellation);
        await File.WriteAllTextAsync(_folder.File("token"), simulator.Token, Cancellation);
        var port = TestPorts.Next();
        _server = new([
            "serve",
            $"--Server:Port={port}",
            $"--Data:Folder={_folder.File("data")}",
            $"--Auth:AdminPasswordFile={_folder.File("password")}",
            "--Agent:Claude:KeyVariable=",
            $"--Demo:ClockSpeed={Speed}",
            $"--Demo:ClockOrigin={_origin:O}",
            "--Logging:LogLevel:Jarvis=Error",
            "--Safety:PlanSeconds=120",
            "--Clusters:0:Key=lab",
            $"--Clusters:0:TokenFile={_folder.File("token")}",
            .. simulator.Endpoints.Select((endpoint, index) => $"--Clusters:0:Endpoints:{index}={endpoint}"),
            .. simulator.Fingerprints.Values.Select((value, index) => $"--Clusters:0:Fingerprints:{index}={value}"),
        ]);
        await _server.WaitForLineAsync("Now listening on");
        var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}"), Timeout = TestTimeout.Hang };
        var session = await SendAsync(http, "/api/auth/login", new { user = "admin", password = TestServer.Password });
        http.DefaultRequestHeaders.Authorization = new("Bearer", session.GetProperty("accessToken").GetString());
        return http;
    }
}
