using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;

namespace Jarvis.Bench.Backups;

/// <summary>
/// Kills a server at each stage of a restore drill, restarts it on the same data folder, and checks in the simulator
/// that the temporary guest is gone and that no other guest has changed.
/// </summary>
internal static class DrillCrashTest
{
    private const int Guest = 102;
    private const string Node = "/nodes/pve2";
    private const string Requested = "requested";
    private const string Booting = "booting";
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Except for the two named stages, the server is killed as soon as a task of this type appears.</summary>
    private static readonly string[] Stages =
    [
        Requested,
        "qmrestore",
        "qmconfig",
        "qmstart",
        Booting,
        "qmstop",
        "qmdestroy",
    ];

    public static async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var built = new DirectoryInfo(AppContext.BaseDirectory).Name;
        var rig = new Rig(quick: true, built is "debug" or "release" ? built : null, TextWriter.Null);
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "three-nodes", "--single-endpoint"],
            cancellationToken
        );
        var before = await ReadGuestsAsync(simulator, cancellationToken);
        List<string> wrong = [];
        foreach (var stage in Stages)
        {
            var data = Directory.CreateTempSubdirectory("jarvis-drill-kill-");
            try
            {
                await RunAndKillAsync(rig, simulator, data, stage, cancellationToken);
                var drill = await RestartAsync(rig, simulator, data, cancellationToken);
                var after = await ReadGuestsAsync(simulator, cancellationToken);
                var expected = stage is "qmstop" or "qmdestroy" ? "passed removed" : "interrupted removed";
                if ($"{drill["result"]} {drill["cleanup"]}" != expected || after != before)
                {
                    wrong.Add($"{stage}: the drill is {drill.ToJsonString()}, and the guests are {after}");
                }
            }
            finally
            {
                data.Delete(recursive: true);
            }
        }

        Console.WriteLine(JsonSerializer.Serialize(new { stages = Stages.Length, wrong }));
        return wrong.Count == 0 ? 0 : 1;
    }

    private static async Task RunAndKillAsync(
        Rig rig,
        SimulatorProcess simulator,
        DirectoryInfo data,
        string stage,
        CancellationToken cancellationToken
    )
    {
        await using var server = await StartAsync(rig, simulator, data, cancellationToken);
        var delayFault =
            stage == Requested
                ? await simulator.InjectFaultAsync(
                    "slow",
                    "*",
                    new JsonObject { ["path"] = $"{Node}/qemu", ["seconds"] = "3" },
                    cancellationToken
                )
                : null;
        // The call is refused until the server has polled the cluster.
        await WaitUntilAsync(() => TryStartDrillAsync(server, cancellationToken), "the call", cancellationToken);
        await WaitUntilAsync(
            () => HasReachedAsync(server, simulator, stage, cancellationToken),
            stage,
            cancellationToken
        );
        await server.KillAsync();
        if (delayFault is not null)
        {
            await simulator.EndFaultAsync(delayFault, cancellationToken);
        }
    }

    private static async Task<bool> TryStartDrillAsync(ServerProcess server, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/tools/execute")
        {
            Content = JsonContent.Create(
                new
                {
                    tool = "test_restore",
                    args = new { guest = Guest },
                    confirmed = true,
                }
            ),
        };
        request.Headers.Add("Prefer", "respond-async");
        using var response = await server.Http.SendAsync(request, cancellationToken);
        await Rig.PauseAsync(TimeSpan.FromMilliseconds(300), cancellationToken);
        return response.IsSuccessStatusCode;
    }

    private static async Task<bool> HasReachedAsync(
        ServerProcess server,
        SimulatorProcess simulator,
        string stage,
        CancellationToken cancellationToken
    )
    {
        if (await FindDrillAsync(server, cancellationToken) is not { } drill)
        {
            return false;
        }

        if (stage == Requested)
        {
            return true;
        }

        var path = $"{Node}/tasks?vmid={drill["temporaryVmid"]}&source=all";
        var tasks = (await simulator.CallApiAsync(HttpMethod.Get, path, cancellationToken))
            .AsArray()
            .Select(task => (Type: task!["type"]!.ToString(), IsRunning: task["endtime"] is null))
            .ToList();
        if (stage == Booting ? tasks.Contains(("qmstart", false)) : tasks.Exists(task => task.Type == stage))
        {
            return true;
        }

        if (tasks.Contains(("qmrestore", true)))
        {
            await simulator.AdvanceAsync(TimeSpan.FromSeconds(10), cancellationToken);
        }

        await Rig.PauseAsync(TimeSpan.FromMilliseconds(100), cancellationToken);
        return false;
    }

    /// <summary>Starts the server again and returns the drill once its cleanup has ended.</summary>
    private static async Task<JsonNode> RestartAsync(
        Rig rig,
        SimulatorProcess simulator,
        DirectoryInfo data,
        CancellationToken cancellationToken
    )
    {
        await using var server = await StartAsync(rig, simulator, data, cancellationToken);
        await WaitUntilAsync(
            async () =>
            {
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(500), cancellationToken);
                return (await FindDrillAsync(server, cancellationToken))!["cleanup"]!.ToString() != "pending";
            },
            "the cleanup",
            cancellationToken
        );
        return (await FindDrillAsync(server, cancellationToken))!;
    }

    private static async Task<ServerProcess> StartAsync(
        Rig rig,
        SimulatorProcess simulator,
        DirectoryInfo data,
        CancellationToken cancellationToken
    )
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal);
        var server = await ServerProcess.StartWithClusterAsync(rig, simulator, settings, cancellationToken, data);
        await server.SignInAsync(cancellationToken);
        return server;
    }

    private static async Task<JsonNode?> FindDrillAsync(ServerProcess server, CancellationToken cancellationToken) =>
        (await server.Http.GetFromJsonAsync<JsonNode>("/api/backups/drills", cancellationToken))!["items"]!
            .AsArray()
            .FirstOrDefault();

    /// <summary>Describes every guest's status and configuration, and the disks on the drill's storage.</summary>
    private static async Task<string> ReadGuestsAsync(SimulatorProcess simulator, CancellationToken cancellationToken)
    {
        Task<JsonNode> GetAsync(string path) => simulator.CallApiAsync(HttpMethod.Get, path, cancellationToken);

        List<string> rows = [];
        foreach (var guest in (await GetAsync("/cluster/resources?type=vm")).AsArray())
        {
            var config = await GetAsync($"/nodes/{guest!["node"]}/{guest["id"]}/config");
            rows.Add($"{guest["id"]} {guest["status"]} {config["digest"]}");
        }

        rows.AddRange((await GetAsync($"{Node}/storage/local-lvm/content")).AsArray().Select(v => $"{v!["volid"]}"));
        return string.Join("; ", rows.Order(StringComparer.Ordinal));
    }

    private static async Task WaitUntilAsync(
        Func<Task<bool>> condition,
        string subject,
        CancellationToken cancellationToken
    )
    {
        var startedAt = Stopwatch.GetTimestamp();
        while (!await condition())
        {
            if (Stopwatch.GetElapsedTime(startedAt) > WaitTimeout)
            {
                throw new TimeoutException($"Timed out waiting for {subject}.");
            }

            await Rig.PauseAsync(PollInterval, cancellationToken);
        }
    }
}
