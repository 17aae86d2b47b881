using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Maintenance.Power;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>The current server on the data of a release that was killed during several runs, with its clusters.</summary>
internal sealed class InterruptedInstallation : IAsyncDisposable
{
    /// <summary>The cluster with the interrupted shutdown and the armed power plan.</summary>
    private const string PoweredCluster = "rack";
    private const string PowerPath = $"/api/power?cluster={PoweredCluster}";
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    /// <summary>On the test clock, and shorter than the life of the stored approval.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(20);

    private readonly JsonNode _expected;
    private readonly TestClock _time;
    private readonly Dictionary<string, SimulatorHost> _clusters = [];
    private TestServer? _server;
    private JsonClient? _admin;

    private InterruptedInstallation(JsonNode expected)
    {
        _expected = expected;
        _time = new(expected["now"]!.GetValue<DateTimeOffset>());
    }

    private JsonClient Admin => _admin ?? throw new InvalidOperationException("The server has not been started.");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<InterruptedInstallation> StartAsync(
        ReleasedData data,
        string dataFolder,
        string simulatorFolder
    )
    {
        data.ExtractSimulatorCertificates(simulatorFolder);
        if (data.Format >= 4)
        {
            // The simulator issues a new certificate, which only the stored CA of the cluster can verify.
            File.Delete(Path.Combine(simulatorFolder, PoweredCluster, "pve1.pem"));
        }

        var installation = new InterruptedInstallation(data.ReadExpected());
        try
        {
            await installation.StartProgramsAsync(dataFolder, simulatorFolder);
            return installation;
        }
        catch
        {
            // Other tests need the same ports.
            await installation.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until the API returns what the release returned after its own restart.</summary>
    public async Task VerifyRecoveryAsync()
    {
        if ((int)_expected["format"]! == 5)
        {
            ExpectStoppedJob();
        }

        await AdvanceUntilFoundAsync([.. _expected["reads"]!.AsArray().Select(r => ($"{r!["path"]}", r["expected"]))]);

        // Nothing that was interrupted or queued may continue unasked.
        Assert.Empty((await Admin.GetAsync("/api/tools/runs")).AsArray());

        if (_expected["job"] is { } job)
        {
            var report = (await Admin.GetAsync($"/api/jobs/{job}"))["report"]!;
            if ((int)_expected["format"]! == 4)
            {
                Assert.NotEmpty($"{report["stopReason"]}");
                Assert.Contains("did not record the state", $"{report["noUndoReason"]}", StringComparison.Ordinal);
            }
            else
            {
                var wasStopped = report.ToJsonString().Contains("Jarvis was updated", StringComparison.Ordinal);
                Assert.Equal((int)_expected["format"]! == 5, wasStopped);
                Assert.NotNull(report["undo"]);
            }
        }
    }

    /// <summary>Protects every guest of the power plan's cluster that still runs, and returns their number.</summary>
    public async Task<int> ProtectRunningGuestsAsync()
    {
        var simulator = _clusters[PoweredCluster];
        var vmids = simulator.Cluster.Read(cluster => cluster.Guests.Keys.ToList());
        var running = vmids.FindAll(vmid => SimulatedState.IsRunning(simulator, vmid));
        running.ForEach(vmid => SimulatedState.Configure(simulator, vmid, "tags", "jarvis-protected"));
        await _time.RunForAsync(TimeSpan.FromSeconds(30), Step);
        return running.Count;
    }

    public async Task VerifyCleanShutdownAsync()
    {
        // The sequence is stored as off before its last node is.
        await _time.RunForAsync(TimeSpan.FromMinutes(3), Step);
        Assert.True(SimulatedState.IsAllOff(_clusters[PoweredCluster]));
        SimulatedState.AssertNothingWasLost(_clusters[PoweredCluster]);
    }

    /// <summary>The plan runs only with its stored approval, and must continue the stored shutdown, not start another.</summary>
    public async Task VerifyPowerCutAsync()
    {
        var stored = (await Admin.GetAsync(PowerPath))["sequences"]![0]!;
        var finished = new JsonObject
        {
            ["id"] = stored["id"]!.DeepClone(),
            ["state"] = "off",
            ["isAutomatic"] = true,
            ["haStates"] = stored["haStates"]!.DeepClone(),
        };

        var lowBattery = new Dictionary<string, string> { ["charge"] = "44" };
        await _clusters[PoweredCluster].AddFaultAsync("power-cut", "cluster", lowBattery, Cancellation);

        await AdvanceUntilFoundAsync([(PowerPath, new JsonObject { ["sequences"] = new JsonArray(finished) })]);
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }

        foreach (var cluster in _clusters.Values)
        {
            await cluster.DisposeAsync();
        }
    }

    /// <summary>The release resumed its job. An approval does not outlast a change of the tools, so the job now stops.</summary>
    private void ExpectStoppedJob()
    {
        JsonNode GetRead(string path) =>
            _expected["reads"]!.AsArray().Single(r => $"{r!["path"]}" == path)!["expected"]!;

        GetRead($"/api/tools/runs/{_expected["job"]}")["outcome"] = "failed";
        var report = GetRead($"/api/jobs/{_expected["job"]}")["report"]!;
        report["status"] = "stopped";
        report["steps"]![1]!["state"] = "refused";
        report["steps"]![2]!["state"] = "pending";
    }

    private async Task StartProgramsAsync(string dataFolder, string simulatorFolder)
    {
        foreach (var simulator in _expected["simulators"]!.AsArray())
        {
            var name = $"{simulator!["folder"]}";
            var options = new SimulatorOptions
            {
                Scenario = "three-nodes",
                Listen = IPEndPoint.Parse($"{simulator["address"]}"),
                Token = $"{_expected["token"]}",
                SingleEndpoint = true,
                NutPort = simulator["nutPort"]?.GetValue<int>(),
                DataFolder = Path.Combine(simulatorFolder, name),
            };
            _clusters[name] = await SimulatorHost.StartAsync(options, _time, Cancellation);
        }

        _server = await TestServer.StartAsync(
            [("Wake:Nodes:0:Address", "127.0.0.1"), ("Auth:AccessMinutes", "60")],
            dataFolder,
            password: null,
            time: _time,
            workers: WorkerGroups.All
        );
        _admin = await new JsonClient(_server.Http).SignInAsync("admin", $"{_expected["password"]}");
    }

    private async Task AdvanceUntilFoundAsync(List<(string Path, JsonNode? Expected)> reads)
    {
        var deadline = _time.GetUtcNow() + MaxWait;
        while (true)
        {
            await _time.WaitUntilIdleAsync();
            List<string> missing = [];
            foreach (var (path, expected) in reads)
            {
                missing.AddRange(JsonSubset.FindMissing(path, expected, await Admin.GetAsync(path)));
            }

            if (missing.Count == 0)
            {
                return;
            }

            Assert.True(
                _time.GetUtcNow() < deadline,
                $"Stored data was lost or changed:\n{string.Join('\n', missing)}"
            );
            _time.Advance(Step);
        }
    }
}
