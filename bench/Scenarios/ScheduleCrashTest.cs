using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;

namespace Jarvis.Bench.Scenarios;

/// <summary>
/// Kills a server before and during a scheduled backup, restarts it on the same data folder, and checks in the
/// simulator that the backup never runs twice.
/// </summary>
internal sealed class ScheduleCrashTest(Rig rig, SimulatorProcess simulator, DirectoryInfo data)
{
    private const int Guest = 102;
    private const int OtherGuest = 104;
    private const string Node = "/nodes/pve2";
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LeadTime = TimeSpan.FromSeconds(8);

    private enum Stage
    {
        /// <summary>The schedule is stored, and its run is not due yet.</summary>
        Waiting,

        /// <summary>The run has started, and Proxmox has not processed the request.</summary>
        Requested,

        /// <summary>The backup task is running.</summary>
        Running,
    }

    public static async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var built = new DirectoryInfo(AppContext.BaseDirectory).Name;
        var rig = new Rig(quick: true, built is "debug" or "release" ? built : null, TextWriter.Null);
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "three-nodes", "--single-endpoint"],
            cancellationToken
        );
        var stages = Enum.GetValues<Stage>();
        List<string> wrong = [];
        foreach (var stage in stages)
        {
            var data = Directory.CreateTempSubdirectory("jarvis-schedule-kill-");
            try
            {
                var actual = await new ScheduleCrashTest(rig, simulator, data).RunStageAsync(stage, cancellationToken);
                var expected = stage switch
                {
                    Stage.Waiting => "runs: succeeded, backups: 1",
                    Stage.Requested => "runs: unknown, backups: 0",
                    _ => "runs: unknown, backups: 1",
                };

                // The outcome of a running task is corrected once the gate has looked it up.
                var isCorrected = stage is Stage.Running && actual == "runs: succeeded, backups: 1";
                if (actual != expected && !isCorrected)
                {
                    wrong.Add($"{stage}: expected {expected}, but found {actual}");
                }
            }
            finally
            {
                data.Delete(recursive: true);
            }
        }

        Console.WriteLine(JsonSerializer.Serialize(new { stages = stages.Length, wrong }));
        return wrong.Count == 0 ? 0 : 1;
    }

    private async Task<string> RunStageAsync(Stage stage, CancellationToken cancellationToken)
    {
        var before = await CountBackupsAsync(cancellationToken);
        var id = await ScheduleAndKillAsync(stage, before, cancellationToken);

        await using var server = await StartAsync(cancellationToken);
        // A later schedule shows that the restarted server has had the chance to repeat the run.
        var later = await CreateScheduleAsync(server, "create_snapshot", OtherGuest, cancellationToken);
        await WaitForEndAsync(server, later, () => Task.CompletedTask, cancellationToken);
        var statuses = await WaitForEndAsync(server, id, FinishTasksAsync, cancellationToken);
        await FinishTasksAsync();
        return $"runs: {string.Join(' ', statuses)}, backups: {await CountBackupsAsync(cancellationToken) - before}";

        Task FinishTasksAsync() => simulator.AdvanceAsync(TimeSpan.FromMinutes(10), cancellationToken);
    }

    private async Task<string> ScheduleAndKillAsync(Stage stage, int backupCount, CancellationToken cancellationToken)
    {
        await using var server = await StartAsync(cancellationToken);
        var delayFault =
            stage is Stage.Requested
                ? await simulator.InjectFaultAsync(
                    "slow",
                    "*",
                    new JsonObject { ["path"] = $"{Node}/vzdump", ["seconds"] = "60" },
                    cancellationToken
                )
                : null;
        var id = await CreateScheduleAsync(server, "backup_guest", Guest, cancellationToken);
        await WaitUntilAsync(
            async () =>
                stage switch
                {
                    Stage.Waiting => true,
                    Stage.Requested => await GetRunsAsync(server, id, cancellationToken) is [var run]
                        && run!["auditId"] is not null,
                    _ => await CountBackupsAsync(cancellationToken) > backupCount,
                },
            $"the stage {stage}",
            cancellationToken
        );
        await server.KillAsync();
        if (delayFault is not null)
        {
            await simulator.EndFaultAsync(delayFault, cancellationToken);
        }

        return id;
    }

    private async Task<ServerProcess> StartAsync(CancellationToken cancellationToken)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal);
        var server = await ServerProcess.StartWithClusterAsync(rig, simulator, settings, cancellationToken, data);
        await server.SignInAsync(cancellationToken);
        return server;
    }

    private async Task<int> CountBackupsAsync(CancellationToken cancellationToken)
    {
        var tasks = await simulator.CallApiAsync(
            HttpMethod.Get,
            $"{Node}/tasks?vmid={Guest}&typefilter=vzdump&source=all&limit=1000",
            cancellationToken
        );
        // Advancing the simulator's clock can also start its nightly backup job, which runs as root@pam.
        return tasks.AsArray().Count(task => !$"{task!["upid"]}".EndsWith(":root@pam:", StringComparison.Ordinal));
    }

    /// <summary>Schedules one run a few seconds from now, and returns the schedule's ID.</summary>
    private static async Task<string> CreateScheduleAsync(
        ServerProcess server,
        string tool,
        int guest,
        CancellationToken cancellationToken
    )
    {
        string? id = null;
        // The call is refused until the server has polled the cluster.
        await WaitUntilAsync(async () => (id = await TryCreateAsync()) is not null, "the schedule", cancellationToken);
        return id!;

        async Task<string?> TryCreateAsync()
        {
            var schedule = (TimeProvider.System.GetUtcNow() + LeadTime).ToString("O", CultureInfo.InvariantCulture);
            var args = new
            {
                tool,
                args = new { guest },
                schedule,
            };
            var request = new
            {
                tool = "create_schedule",
                args,
                confirmed = true,
            };
            using var response = await server.Http.PostAsJsonAsync("/api/tools/execute", request, cancellationToken);
            var body = await response.Content.ReadFromJsonAsync<JsonNode>(cancellationToken);
            return body?["result"]?["id"]?.ToString();
        }
    }

    /// <summary>Waits until the schedule's runs have ended, and returns their statuses.</summary>
    private static async Task<List<string>> WaitForEndAsync(
        ServerProcess server,
        string id,
        Func<Task> beforeEachPoll,
        CancellationToken cancellationToken
    )
    {
        List<string> statuses = [];
        await WaitUntilAsync(
            async () =>
            {
                await beforeEachPoll();
                statuses = [.. (await GetRunsAsync(server, id, cancellationToken)).Select(run => $"{run!["status"]}")];
                return statuses.Count > 0 && !statuses.Contains("running");
            },
            "the end of a run",
            cancellationToken
        );
        return statuses;
    }

    private static async Task<JsonArray> GetRunsAsync(
        ServerProcess server,
        string id,
        CancellationToken cancellationToken
    )
    {
        var runs = await server.Http.GetFromJsonAsync<JsonNode>(
            $"/api/schedules/runs?schedule={id}",
            cancellationToken
        );
        return runs!["items"]!.AsArray();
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
