using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;

namespace Jarvis.Bench.Gate;

/// <summary>
/// Repeatedly kills a server at each stage of an approved call, reusing its data folder and cluster. Checks that no
/// call takes effect twice and that the audit log accounts for each.
/// </summary>
internal static class GateCrashTest
{
    private const int Guest = 104;
    private const string Node = "/nodes/pve3";
    private const string Task = "qmpause";
    private const string Suspend = """{"tool":"suspend_vm","args":{"guest":104}}""";
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(60);

    /// <summary>
    /// Kill delays in milliseconds after the decision is sent. They range from before it is stored to after it takes
    /// effect.
    /// </summary>
    private static readonly int[] Delays = [0, 2, 5, 10, 15, 20, 30, 45, 70, 120, 250, 500];

    /// <summary>A fast machine would exceed the default budgets.</summary>
    private static readonly Dictionary<string, string> HighBudgets = new(StringComparer.Ordinal)
    {
        ["Safety:RequestsPerMinute"] = "1000",
        ["Safety:WritesPerHour"] = "10000",
    };

    private enum KillStage
    {
        Decided,
        Held,
        Asked,
        Running,
        Ended,
    }

    private sealed record RoundResult(string State, int Effects, string? Error);

    public static async Task<int> RunAsync(int rounds, CancellationToken cancellationToken)
    {
        var built = new DirectoryInfo(AppContext.BaseDirectory).Name;
        var rig = new Rig(quick: true, built is "debug" or "release" ? built : null, TextWriter.Null);
        var data = Directory.CreateTempSubdirectory("jarvis-gate-kill-");
        List<RoundResult> results = [];
        try
        {
            await using var simulator = await SimulatorProcess.StartAsync(
                rig,
                ["--scenario", "three-nodes", "--single-endpoint"],
                cancellationToken
            );
            var server = await StartAsync(rig, simulator, data, cancellationToken);
            try
            {
                for (var round = 0; round < rounds; round++)
                {
                    // First, each observable stage once. After that, every second round kills after one of the delays.
                    var stage =
                        round < 5 ? (KillStage)round
                        : round % 2 == 0 ? KillStage.Decided
                        : (KillStage)(1 + round / 2 % 4);
                    var (approval, before) = await ApproveAndKillAsync(
                        server,
                        simulator,
                        stage,
                        Delays[(3 + round / 2) % Delays.Length],
                        cancellationToken
                    );
                    await server.DisposeAsync();
                    server = await StartAsync(rig, simulator, data, cancellationToken);
                    results.Add(
                        await RetryApprovalAsync(server, simulator, stage, approval, before, cancellationToken)
                    );
                }
            }
            finally
            {
                await server.DisposeAsync();
            }

            var (unexplained, whole) = await VerifyAuditAsync(rig, simulator, data, cancellationToken);
            var wrong = results.Where(r => r.Error is not null).Select(r => r.Error).ToList();
            Console.WriteLine(
                JsonSerializer.Serialize(
                    new
                    {
                        rounds,
                        effects = results.Sum(r => r.Effects),
                        twice = results.Count(r => r.Effects > 1),
                        wrong,
                        unexplained,
                        whole,
                        states = results.CountBy(r => r.State).ToDictionary(s => s.Key, s => s.Value),
                    }
                )
            );
            return wrong.Count == 0 && unexplained.Count == 0 && whole && results.All(r => r.Effects <= 1) ? 0 : 1;
        }
        finally
        {
            data.Delete(recursive: true);
        }
    }

    /// <summary>
    /// Requests and approves a call, then kills the server. Returns the approval ID and the number of effects before
    /// the call.
    /// </summary>
    private static async Task<(string Approval, int Before)> ApproveAndKillAsync(
        ServerProcess server,
        SimulatorProcess simulator,
        KillStage stage,
        int delay,
        CancellationToken cancellationToken
    )
    {
        await EnsureGuestRunningAsync(simulator, cancellationToken);
        var before = await CountEffectsAsync(simulator, cancellationToken);
        var approval = await RequestApprovalAsync(server, cancellationToken);
        var delayFault =
            stage == KillStage.Held
                ? await simulator.InjectFaultAsync(
                    "slow",
                    "*",
                    new JsonObject { ["path"] = $"{Node}/qemu/{Guest}/status/suspend", ["seconds"] = "3" },
                    cancellationToken
                )
                : null;
        var pendingDecision = stage == KillStage.Asked ? null : DecideAsync(server, approval, cancellationToken);
        switch (stage)
        {
            case KillStage.Decided:
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(delay), cancellationToken);
                break;
            case KillStage.Held:
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(300), cancellationToken);
                break;
            case KillStage.Running:
                await WaitUntilAsync(
                    async () => await CountEffectsAsync(simulator, cancellationToken) > before,
                    "the task has not started",
                    cancellationToken
                );
                break;
            case KillStage.Ended:
                await pendingDecision!;
                break;
        }

        await server.KillAsync();
        if (delayFault is not null)
        {
            await simulator.EndFaultAsync(delayFault, cancellationToken);
        }

        if (pendingDecision is not null)
        {
            await pendingDecision;
        }

        return (approval, before);
    }

    /// <summary>Submits the same approval to the restarted server and checks the outcome.</summary>
    private static async Task<RoundResult> RetryApprovalAsync(
        ServerProcess server,
        SimulatorProcess simulator,
        KillStage stage,
        string approval,
        int before,
        CancellationToken cancellationToken
    )
    {
        var state = await GetApprovalStateAsync(server, approval, cancellationToken);
        var (status, text) = await DecideAsync(server, approval, cancellationToken);
        var effects = await CountEffectsAsync(simulator, cancellationToken) - before;
        var isExpected = (state, status, effects) switch
        {
            ("requested", HttpStatusCode.OK, 1) => true,
            ("approved", HttpStatusCode.Conflict, 0) => true,
            ("consumed", HttpStatusCode.Conflict, 1) => true,
            ("unknown", HttpStatusCode.Conflict, 0 or 1) => true,
            _ => false,
        };
        return new(
            state,
            effects,
            isExpected
                ? null
                : $"{stage}: the approval was {state}, deciding again returned {status} {text}, and there were "
                    + $"{effects} effects"
        );
    }

    private static async Task<ServerProcess> StartAsync(
        Rig rig,
        SimulatorProcess simulator,
        DirectoryInfo data,
        CancellationToken cancellationToken
    )
    {
        var server = await ServerProcess.StartWithClusterAsync(rig, simulator, HighBudgets, cancellationToken, data);
        await server.SignInAsync(cancellationToken);
        return server;
    }

    /// <summary>Retries the call until the server knows the guest, and returns the pending approval's ID.</summary>
    private static async Task<string> RequestApprovalAsync(ServerProcess server, CancellationToken cancellationToken)
    {
        var (approval, last) = ("", "");
        await WaitUntilAsync(
            async () =>
            {
                using var response = await server.Http.PostAsync(
                    "/api/tools/execute",
                    new StringContent(Suspend, System.Text.Encoding.UTF8, "application/json"),
                    cancellationToken
                );
                last = await response.Content.ReadAsStringAsync(cancellationToken);
                if (response.StatusCode != HttpStatusCode.Accepted)
                {
                    return false;
                }

                approval = JsonNode.Parse(last)!["approval"]!["id"]!.ToString();
                return true;
            },
            () => $"the call has not created an approval: {last}",
            cancellationToken
        );
        return approval;
    }

    /// <summary>Returns the response, or status 0 if the server was killed first.</summary>
    private static async Task<(HttpStatusCode Status, string Text)> DecideAsync(
        ServerProcess server,
        string approval,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var response = await server.Http.PostAsJsonAsync(
                $"/api/approvals/{approval}/decide",
                new { decision = "approve" },
                cancellationToken
            );
            return (response.StatusCode, await response.Content.ReadAsStringAsync(cancellationToken));
        }
        catch (HttpRequestException e)
        {
            return (0, e.Message);
        }
    }

    private static async Task<string> GetApprovalStateAsync(
        ServerProcess server,
        string approval,
        CancellationToken cancellationToken
    ) =>
        (await server.Http.GetFromJsonAsync<JsonNode>($"/api/approvals/{approval}", cancellationToken))![
            "state"
        ]!.ToString();

    private static async Task<int> CountEffectsAsync(SimulatorProcess simulator, CancellationToken cancellationToken) =>
        (
            await simulator.CallApiAsync(
                HttpMethod.Get,
                $"{Node}/tasks?vmid={Guest}&source=all&limit=0",
                cancellationToken
            )
        )
            .AsArray()
            .Count(t => t!["type"]!.ToString() == Task);

    private static async Task EnsureGuestRunningAsync(SimulatorProcess simulator, CancellationToken cancellationToken)
    {
        var resumed = false;
        await WaitUntilAsync(
            async () =>
            {
                var status = await simulator.CallApiAsync(
                    HttpMethod.Get,
                    $"{Node}/qemu/{Guest}/status/current",
                    cancellationToken
                );
                var paused = status["qmpstatus"]?.ToString() == "paused";
                if (paused && !resumed)
                {
                    await simulator.CallApiAsync(
                        HttpMethod.Post,
                        $"{Node}/qemu/{Guest}/status/resume",
                        cancellationToken
                    );
                }

                resumed |= paused;
                return !paused
                    && status["lock"] is null
                    && (await simulator.CallApiAsync(HttpMethod.Get, $"{Node}/tasks?source=active", cancellationToken))
                        .AsArray()
                        .Count == 0;
            },
            "the guest has not resumed",
            cancellationToken
        );
    }

    /// <summary>
    /// Checks each call's audit rows: one row if it was denied, pending or decided; two rows if it ran; three if its
    /// outcome was reconciled later.
    /// </summary>
    private static async Task<(List<string> Unexplained, bool Whole)> VerifyAuditAsync(
        Rig rig,
        SimulatorProcess simulator,
        DirectoryInfo data,
        CancellationToken cancellationToken
    )
    {
        await using var server = await StartAsync(rig, simulator, data, cancellationToken);
        List<JsonNode> rows = [];
        for (var before = ""; ; )
        {
            var page = (
                await server.Http.GetFromJsonAsync<JsonNode>($"/api/audit?limit=1000{before}", cancellationToken)
            )!;
            rows.AddRange(page["items"]!.AsArray().Select(r => r!));
            if (page["next"] is not { } next)
            {
                break;
            }

            before = $"&before={next}";
        }

        var unexplained =
            from call in rows.OrderBy(r => (long)r["seq"]!).GroupBy(r => r["id"]!.ToString())
            let parts = string.Join(' ', call.Select(r => r["part"]!.ToString()))
            where parts is not ("whole" or "decision" or "intent outcome" or "intent outcome reconciled")
            select $"{call.Key}: {parts}";
        // Every effect must have an intent row.
        var runs = rows.Count(r => r["part"]!.ToString() == "intent");
        var effects = await CountEffectsAsync(simulator, cancellationToken);
        var whole = (await server.Http.GetFromJsonAsync<JsonNode>("/api/audit/verify", cancellationToken))![
            "whole"
        ]!.GetValue<bool>();
        return (
            [.. unexplained, .. effects > runs ? (string[])[$"{effects} effects but only {runs} audited runs"] : []],
            whole
        );
    }

    private static Task WaitUntilAsync(
        Func<Task<bool>> condition,
        string timeoutMessage,
        CancellationToken cancellationToken
    ) => WaitUntilAsync(condition, () => timeoutMessage, cancellationToken);

    private static async Task WaitUntilAsync(
        Func<Task<bool>> condition,
        Func<string> timeoutMessage,
        CancellationToken cancellationToken
    )
    {
        for (var started = System.Diagnostics.Stopwatch.GetTimestamp(); !await condition(); )
        {
            if (System.Diagnostics.Stopwatch.GetElapsedTime(started) > WaitTimeout)
            {
                throw new TimeoutException($"After {WaitTimeout.TotalSeconds} s {timeoutMessage()}.");
            }

            await Rig.PauseAsync(PollInterval, cancellationToken);
        }
    }
}
