using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;

namespace Jarvis.Bench.Backups;

/// <summary>
/// Kills a server at one stage of a guest's deletion, and restarts it on the same data folder. Prints what became of
/// the guest, its final backup, its schedule, its entry under Recently deleted and the run.
/// </summary>
internal static class DeletionCrashTest
{
    private const int Guest = 105;
    private const string Node = "/nodes/pve3";
    private const string Passphrase = "correct horse";
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(100);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>The stages are approved, backing-up, backed-up, deleting and deleted.</summary>
    public static async Task<int> RunAsync(string stage, CancellationToken cancellationToken)
    {
        var built = new DirectoryInfo(AppContext.BaseDirectory).Name;
        var rig = new Rig(quick: true, built is "debug" or "release" ? built : null, TextWriter.Null);
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "three-nodes", "--single-endpoint"],
            cancellationToken
        );
        var data = Directory.CreateTempSubdirectory("jarvis-deletion-kill-");
        try
        {
            var auditId = await RunAndKillAsync(rig, simulator, data, stage, cancellationToken);
            await simulator.AdvanceAsync(TimeSpan.FromMinutes(5), cancellationToken);
            await using var server = await StartAsync(rig, simulator, data, cancellationToken);
            async Task<JsonNode> GetAsync(string path) =>
                (await server.Http.GetFromJsonAsync<JsonNode>(path, cancellationToken))!;

            var outcome = "";
            await WaitUntilAsync(
                async () =>
                {
                    await Rig.PauseAsync(TimeSpan.FromSeconds(1), cancellationToken);
                    outcome = $"{(await GetAsync($"/api/tools/runs/{auditId}"))["outcome"]}";
                    return outcome is "completed" or "failed";
                },
                cancellationToken
            );
            var guests = await simulator.CallApiAsync(HttpMethod.Get, $"{Node}/qemu", cancellationToken);
            var backups = await simulator.CallApiAsync(
                HttpMethod.Get,
                $"{Node}/storage/nfs/content?content=backup&vmid={Guest}",
                cancellationToken
            );
            var result = new
            {
                outcome,
                exists = guests.AsArray().Any(guest => $"{guest!["vmid"]}" == $"{Guest}"),
                backups = backups.AsArray().Count,
                entries = (await GetAsync("/api/backups/deleted-guests"))["items"]!.AsArray().Count,
                schedules = (await GetAsync("/api/schedules"))["items"]!.AsArray().Count,
            };
            Console.WriteLine(JsonSerializer.Serialize(result));
            return result.exists || result is { backups: 1, entries: 1 } ? 0 : 1;
        }
        finally
        {
            data.Delete(recursive: true);
        }
    }

    /// <summary>Returns the audit ID of the run.</summary>
    private static async Task<string> RunAndKillAsync(
        Rig rig,
        SimulatorProcess simulator,
        DirectoryInfo data,
        string stage,
        CancellationToken cancellationToken
    )
    {
        await using var server = await StartAsync(rig, simulator, data, cancellationToken);
        async Task<JsonNode?> SendAsync(HttpMethod method, string path, object body)
        {
            using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
            request.Headers.Add("Prefer", "respond-async");
            using var response = await server.Http.SendAsync(request, cancellationToken);
            var text = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancellationToken);
            return text.Length == 0 ? null : JsonNode.Parse(text);
        }

        await SendAsync(
            HttpMethod.Put,
            "/api/keyword",
            new { password = ServerProcess.Password, keyword = Passphrase }
        );
        var schedule = new
        {
            tool = "start_vm",
            args = new { guest = Guest },
            schedule = "0 3 1 1 *",
        };
        await SendAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            new
            {
                tool = "create_schedule",
                args = schedule,
                confirmed = true,
            }
        );
        var call = new { tool = "delete_guest", args = new { guest = Guest, confirm_name = "spare" } };
        var approval = (await SendAsync(HttpMethod.Post, "/api/tools/execute", call))!["approval"]!["id"];
        // The run lists the storage before and after the backup, and asks for the ID after the deletion.
        var fault = stage switch
        {
            "approved" => await DelayAsync(simulator, $"{Node}/storage/nfs/content", cancellationToken),
            "deleted" => await DelayAsync(simulator, "/cluster/nextid", cancellationToken),
            _ => null,
        };
        var run = await SendAsync(
            HttpMethod.Post,
            $"/api/approvals/{approval}/decide",
            new { decision = "approve", keyword = Passphrase }
        );
        if (stage is not "approved")
        {
            await WaitForTaskAsync(simulator, "vzdump", hasEnded: false, cancellationToken);
        }

        if (stage is "backed-up")
        {
            fault = await DelayAsync(simulator, $"{Node}/storage/nfs/content", cancellationToken);
        }

        if (stage is not ("approved" or "backing-up"))
        {
            await simulator.AdvanceAsync(TimeSpan.FromMinutes(5), cancellationToken);
            await WaitForTaskAsync(
                simulator,
                stage is "backed-up" ? "vzdump" : "qmdestroy",
                stage is not "deleting",
                cancellationToken
            );
        }

        await server.KillAsync();
        if (fault is not null)
        {
            await simulator.EndFaultAsync(fault, cancellationToken);
        }

        return $"{run!["auditId"]}";
    }

    private static Task<string> DelayAsync(
        SimulatorProcess simulator,
        string path,
        CancellationToken cancellationToken
    ) =>
        simulator.InjectFaultAsync(
            "slow",
            "*",
            new JsonObject { ["path"] = path, ["seconds"] = "3600" },
            cancellationToken
        );

    private static Task WaitForTaskAsync(
        SimulatorProcess simulator,
        string type,
        bool hasEnded,
        CancellationToken cancellationToken
    ) =>
        WaitUntilAsync(
            async () =>
                (
                    await simulator.CallApiAsync(
                        HttpMethod.Get,
                        $"{Node}/tasks?vmid={Guest}&source=all",
                        cancellationToken
                    )
                )
                    .AsArray()
                    .Any(task => $"{task!["type"]}" == type && (!hasEnded || task["endtime"] is not null)),
            cancellationToken
        );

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
        await server.WaitForFirstPollAsync(cancellationToken);
        return server;
    }

    private static async Task WaitUntilAsync(Func<Task<bool>> condition, CancellationToken cancellationToken)
    {
        var startedAt = Stopwatch.GetTimestamp();
        while (!await condition())
        {
            if (Stopwatch.GetElapsedTime(startedAt) > WaitTimeout)
            {
                throw new TimeoutException("The deletion did not reach the expected state.");
            }

            await Rig.PauseAsync(PollInterval, cancellationToken);
        }
    }
}
