using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Cli;
using Jarvis.Simulator;
using static Jarvis.Server.Tests.Maintenance.GuestChanges.GuestChangeSupport;

namespace Jarvis.Server.Tests.Maintenance.GuestChanges;

/// <summary>Kills the server's process with SIGKILL at each stage of a change whose check fails. The guest is a real shell.</summary>
[Trait(TestLevel.Name, TestLevel.Long)]
public sealed class GuestChangeKillTests : IDisposable
{
    private const int Speed = 4;
    private static readonly TimeSpan PollDelay = TimeSpan.FromMilliseconds(200);

    private readonly TestFolder _folder = new();
    private readonly DateTimeOffset _origin = TimeProvider.System.GetUtcNow();
    private JarvisProcess? _server;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _server?.Dispose();
        _folder.Dispose();
    }

    /// <param name="command">The server is killed when the guest has run a command whose arguments match this pattern.</param>
    /// <param name="state">The state that the next start reports.</param>
    /// <param name="expected">The file, and then what has run.</param>
    [Theory]
    [InlineData("upload", GuestChangeState.Unchanged, "old\n")]
    [InlineData("start", GuestChangeState.Interrupted, "new\nscript\nreload\n")]
    [InlineData("check", GuestChangeState.Interrupted, "new\nscript\nreload\n")]
    [InlineData("upload?????????????r", GuestChangeState.Interrupted, "new\nscript\nreload\n")]
    [InlineData("start?????????????r", GuestChangeState.Restored, "old\nscript\nreload\nreload\n")]
    public async Task After_a_kill_nothing_runs_twice_and_the_file_is_whole(
        string command,
        GuestChangeState state,
        string expected
    )
    {
        await using var guest = await ShellGuest.StartAsync("debian");
        await using var host = await Sshd.StartAsync();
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
        await guest.RunAsync("echo old >/srv/a; : >/tmp/ran");
        // The matching command does not return until the server is gone.
        host.AddStub(
            "pct",
            $"""
            shift 3; {guest.EnterCommand} "$@"; code=$?
            case "$*" in 'sh -s -- '{command}*) {guest.EnterCommand} sh -c 'touch /tmp/reached; until [ -e /tmp/killed ]; do sleep 0.1; done' ;; esac
            exit $code
            """
        );
        var args = new
        {
            guest = ShellGuest.Vmid,
            title = "Fail",
            files = new[] { Edit("/srv/a", "old", "new") },
            script = "sleep 1; echo script >>/tmp/ran",
            reload = "echo reload >>/tmp/ran",
            checks = new[] { Check("command", "false") },
            check_timeout_s = 20,
            compare = false,
        };
        using (var first = await StartServerAsync(simulator, host))
        {
            var fingerprint = await host.FingerprintAsync();
            await SendAsync(
                first,
                HttpMethod.Put,
                "/api/keyword",
                new { password = TestServer.Password, keyword = HostRig.Keyword }
            );
            var waiting = await PollAsync(
                async () =>
                {
                    await SendAsync(first, HttpMethod.Post, "/api/ssh/hosts/lab1/pve1/accept", new { fingerprint });
                    return await SendAsync(
                        first,
                        HttpMethod.Post,
                        "/api/tools/execute",
                        new { tool = ChangeTool, args }
                    );
                },
                answer => answer.TryGetProperty("approval", out _)
            );
            var decision = new { decision = "approve", keyword = HostRig.Keyword };
            await SendAsync(
                first,
                HttpMethod.Post,
                $"/api/approvals/{waiting.GetProperty("approval").GetProperty("id")}/decide",
                decision
            );
            await PollAsync(
                () => guest.RunAsync("ls /tmp"),
                names => names.Contains("reached", StringComparison.Ordinal)
            );
            Interlocked.Exchange(ref _server, null)!.Dispose();
            await guest.RunAsync("touch /tmp/killed");
        }

        using var second = await StartServerAsync(simulator, host);
        var list = await PollAsync(
            () => SendAsync(second, HttpMethod.Get, GetHistoryPath(ShellGuest.Vmid), null),
            answer => answer.TryGetProperty("items", out _) && ParseChanges(answer)[0].EndedAt is not null
        );

        Assert.Equal(state, Assert.Single(ParseChanges(list)).State);
        Assert.Equal(expected, await guest.RunAsync("cat /srv/a /tmp/ran"));
        await PollAsync(
            () => guest.RunAsync("ls -A /run /srv"),
            names => !names.Contains("jarvis", StringComparison.Ordinal)
        );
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

            Assert.False(timeout.IsCancellationRequested, $"{value}");
            await Task.Delay(PollDelay, TimeProvider.System, Cancellation);
        }
    }

    private static async Task<JsonElement> SendAsync(HttpClient http, HttpMethod method, string path, object? body)
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
            Headers = { { "Prefer", "respond-async" } },
        };
        using var response = await http.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        return JsonElement.Parse(text.Length == 0 ? "{}" : text);
    }

    /// <summary>Returns a client that is signed in as the administrator.</summary>
    private async Task<HttpClient> StartServerAsync(SimulatorHost simulator, Sshd host)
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
            "--Clusters:0:Key=lab1",
            $"--Clusters:0:TokenFile={_folder.File("token")}",
            .. simulator.Endpoints.Select((endpoint, index) => $"--Clusters:0:Endpoints:{index}={endpoint}"),
            .. simulator.Fingerprints.Values.Select((value, index) => $"--Clusters:0:Fingerprints:{index}={value}"),
            .. host.Settings("pve1").Select(setting => $"--{setting.Key}={setting.Value}"),
        ]);
        await _server.WaitForLineAsync("Now listening on");
        var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}"), Timeout = TestTimeout.Hang };
        var session = await SendAsync(
            http,
            HttpMethod.Post,
            "/api/auth/login",
            new { user = "admin", password = TestServer.Password }
        );
        http.DefaultRequestHeaders.Authorization = new("Bearer", session.GetProperty("accessToken").GetString());
        return http;
    }
}
