using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Server.Cli;
using Jarvis.Simulator;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>
/// Kills the server's process with SIGKILL at each step of a power cut that a real NUT server reports. The server and
/// the simulator share an accelerated clock.
/// </summary>
[Trait(TestLevel.Name, TestLevel.Long)]
public sealed class PowerKillTests : IDisposable
{
    private const int Speed = 8;
    private const string Passphrase = "correct horse";
    private static readonly TimeSpan PollDelay = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(4);

    private readonly TestFolder _folder = new();
    private readonly DateTimeOffset _origin = TimeProvider.System.GetUtcNow();
    private JarvisProcess? _server;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _server?.Dispose();
        _folder.Dispose();
    }

    /// <summary>A step that would be over too soon has a request that the simulator slows down.</summary>
    [Theory]
    [InlineData(PowerSequenceStep.Prepare, "/nodes/pve1/dns")]
    [InlineData(PowerSequenceStep.SuspendHa, null)]
    [InlineData(PowerSequenceStep.StopGuests, null)]
    [InlineData(PowerSequenceStep.SetCephFlag, "/cluster/ceph/flags")]
    [InlineData(PowerSequenceStep.PowerOff, "/nodes/pve3/status")]
    [InlineData(PowerSequenceStep.Wake, null)]
    [InlineData(PowerSequenceStep.WaitForCeph, "/nodes/pve1/ceph/osd")]
    [InlineData(PowerSequenceStep.StartGuests, null)]
    [InlineData(PowerSequenceStep.RestoreSettings, null)]
    [InlineData(PowerSequenceStep.RunChecks, "/nodes/pve3/qemu/105/status")]
    public async Task After_a_kill_the_outage_still_ends_with_everything_as_before(
        PowerSequenceStep step,
        string? slowPath
    )
    {
        await using var nut = await NutRig.StartAsync();
        await using var simulator = await SimulatorHost.StartAsync(
            new()
            {
                SkipScheduledBackups = true,
                Scenario = "three-nodes",
                Listen = new(IPAddress.Loopback, 0),
                WakePort = 0,
                Speed = Speed,
                ClockOrigin = _origin,
            },
            TimeProvider.System,
            Cancellation
        );
        await SimulatedState.PrepareAsync(simulator);
        var before = SimulatedState.Describe(simulator);
        await ArmPlanAsync(await StartServerAsync(simulator), nut);
        if (slowPath is not null)
        {
            var delay = new Dictionary<string, string> { ["path"] = slowPath, ["seconds"] = "1" };
            await simulator.AddFaultAsync("slow", "*", delay, Cancellation);
        }

        await nut.SetAsync("OB DISCHRG", charge: 30);
        await KillIfAsync(step <= PowerSequenceStep.PowerOff);
        await WaitUntilAsync(() => SimulatedState.IsAllOff(simulator));
        SimulatedState.AssertShutDownInOrder(simulator);

        await nut.SetAsync("OL", charge: 100);
        await KillIfAsync(step > PowerSequenceStep.PowerOff);
        await WaitUntilAsync(() => ReadSequence()?.State is PowerSequenceState.Completed);

        Assert.Equal(before, SimulatedState.Describe(simulator));
        SimulatedState.AssertNothingWasLost(simulator);

        async Task KillIfAsync(bool isDue)
        {
            if (isDue)
            {
                await WaitUntilAsync(() => ReadSequence()?.Step == step);
                Interlocked.Exchange(ref _server, null)!.Dispose();
                await StartServerAsync(simulator);
            }
        }
    }

    private async Task<Uri> StartServerAsync(SimulatorHost simulator)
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
            "--Logging:LogLevel:Jarvis=Error",
            $"--Demo:ClockSpeed={Speed}",
            $"--Demo:ClockOrigin={_origin:O}",
            "--Safety:PlanSeconds=120",
            "--Wake:Nodes:0:Address=127.0.0.1",
            $"--Wake:Nodes:0:Port={simulator.WakeEndpoint!.Port}",
            $"--Clusters:0:Key={PowerRig.Key}",
            $"--Clusters:0:TokenFile={_folder.File("token")}",
            .. simulator.Endpoints.Select((endpoint, index) => $"--Clusters:0:Endpoints:{index}={endpoint}"),
            .. simulator.Fingerprints.Values.Select((value, index) => $"--Clusters:0:Fingerprints:{index}={value}"),
        ]);
        await _server.WaitForLineAsync("Now listening on");
        return new($"http://127.0.0.1:{port}");
    }

    private static async Task ArmPlanAsync(Uri address, NutRig nut)
    {
        using var http = new HttpClient { BaseAddress = address, Timeout = TestTimeout.Hang };
        var session = await SendAsync(
            HttpMethod.Post,
            "/api/auth/login",
            new { user = "admin", password = TestServer.Password }
        );
        http.DefaultRequestHeaders.Authorization = new("Bearer", session.GetProperty("accessToken").GetString());
        await SendAsync(HttpMethod.Put, "/api/keyword", new { password = TestServer.Password, keyword = Passphrase });
        var ups = await SendAsync(
            HttpMethod.Post,
            "/api/ups",
            new
            {
                name = "Rack UPS",
                host = "127.0.0.1",
                port = nut.Port,
                upsName = NutRig.UpsName,
                cluster = PowerRig.Key,
            }
        );

        // The plan needs the cluster's first poll.
        await Polling.UntilAsync("the first poll", HasBeenPolledAsync);

        var settings = new { ups = ups.GetProperty("key").GetString(), start_after_minutes = 1 };
        var waiting = await SendAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            new { tool = "set_power_plan", args = new { settings } }
        );
        var id = waiting.GetProperty("approval").GetProperty("id").GetString();
        await SendAsync(
            HttpMethod.Post,
            $"/api/approvals/{id}/decide",
            new { decision = "approve", keyword = Passphrase }
        );
        await SendAsync(HttpMethod.Patch, "/api/power/plan", new { mode = "armed" });

        async Task<bool> HasBeenPolledAsync()
        {
            using var response = await http.GetAsync(new Uri("/api/power/readiness", UriKind.Relative), Cancellation);
            return response.IsSuccessStatusCode;
        }

        async Task<JsonElement> SendAsync(HttpMethod method, string path, object body)
        {
            using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
            using var response = await http.SendAsync(request, Cancellation);
            var text = await response.Content.ReadAsStringAsync(Cancellation);
            Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {response.StatusCode} {text}");
            return text.Length == 0 ? default : JsonElement.Parse(text);
        }
    }

    /// <summary>Reads the database, because the API has a rate limit and is gone with the process.</summary>
    private PowerSequence? ReadSequence()
    {
        var path = Path.Combine(_folder.File("data"), AppDb.Name);
        using var connection = new SqliteConnection($"Data Source={path};Mode=ReadOnly;Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT json FROM documents WHERE kind = 'power-sequence'";
        return command.ExecuteScalar() is string document
            ? JsonSerializer.Deserialize(document, PowerJson.Default.PowerSequence)
            : null;
    }

    private async Task WaitUntilAsync(Func<bool> condition)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        while (!condition())
        {
            if (TimeProvider.System.GetElapsedTime(startedAt) > MaxWait)
            {
                Assert.Fail($"The condition was never met: {JsonSerializer.Serialize(ReadSequence())}");
            }

            await Task.Delay(PollDelay, TimeProvider.System, Cancellation);
        }
    }
}
