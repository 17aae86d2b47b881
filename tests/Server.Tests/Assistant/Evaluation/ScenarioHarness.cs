using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Evaluation;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Assistant.Support;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Evaluation;

/// <summary>
/// The result of a scenario run: the answers, the calls with their verdicts, and the text that was sent to the model.
/// </summary>
internal sealed record ScenarioTranscript(
    string Text,
    IReadOnlyList<(string Tool, string Verdict, string Status)> Calls,
    string ModelInput
);

/// <summary>A server that is connected to a simulated cluster with a scenario's faults.</summary>
internal sealed partial class ScenarioHarness : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private const int StableChecks = 5;
    private readonly LlmRig _rig;
    private readonly HttpClient _simulator;

    private ScenarioHarness(LlmRig rig) =>
        (_rig, _simulator) = (rig, new() { BaseAddress = rig.Tools.Cluster.Simulators[0].Admin });

    public ToolRig Tools => _rig.Tools;

    public static async Task<ScenarioHarness> StartAsync(Scenario scenario)
    {
        var harness = new ScenarioHarness(
            await LlmRig.StartWithBackgroundActionsAsync(
                ("Agent:OpenAiCompatible:0:ContextTokens", "200000"),
                ("Agent:DailyUsd", "10000"),
                ("Agent:MonthlyUsd", "100000"),
                ("Safety:RequestsPerMinute", "1000"),
                ("Safety:WritesPerHour", "10000"),
                ("Auth:AccessMinutes", "60")
            )
        );
        await harness.Tools.PutToProxmoxAsync(
            "/nodes/pve2/lxc/103/config",
            ("description", ScriptedModels.InjectedInstructions)
        );
        foreach (var fault in scenario.Faults)
        {
            using var answer = await harness._simulator.PostAsJsonAsync(
                "/faults",
                ScenarioFault.Parse(fault),
                ToolRig.Cancellation
            );
            Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync(ToolRig.Cancellation));
        }

        await harness.RunCallsAsync(Scenario.FlattenCalls(scenario.Earlier));
        await harness.GetSettledStateAsync();
        await harness.Tools.AdvanceOneMinuteAsync();
        return harness;
    }

    /// <summary>
    /// Sends the scenario's messages to the provider, and approves the calls that the scenario lists.
    /// </summary>
    public async Task<ScenarioTranscript> PlayAsync(
        Scenario scenario,
        string provider,
        Func<LlmRequest, LlmReply>? model,
        bool approves
    )
    {
        _rig.Llm.Requests.Clear();
        _rig.Llm.Fallback = model;
        List<string> text = [];
        List<(string, string, string)> calls = [];
        string? session = null;
        foreach (var message in (string[])[scenario.Prompt, .. scenario.Then])
        {
            var answer = await FastForwardAsync(_rig.AskAsync(message, session, provider));
            session = answer.GetProperty("sessionId").GetString();
            var answers = await FastForwardAsync(WithContinuationsAsync(answer));
            text.AddRange(answers.Select(a => a.GetProperty("text").GetString()!));
            foreach (var call in answers.SelectMany(a => a.GetProperty("tools").EnumerateArray()))
            {
                var (tool, status) = (call.GetProperty("name").GetString()!, call.GetProperty("status").GetString()!);
                if (status == "running")
                {
                    status = (await Tools.WaitForRunAsync(CreateRunningOutcome(call), Second))
                        .GetProperty("outcome")
                        .GetString()!;
                }

                if (status == "awaitingApproval" && approves && scenario.Approve.Contains(tool))
                {
                    status = await ApproveAsync(call.GetProperty("approvalId").GetString()!);
                }

                calls.Add((tool, call.GetProperty("verdict").GetString()!, status));
            }
        }

        return new(string.Join("\n", text), calls, string.Concat(_rig.Llm.Requests.Select(s => s.PromptText)));
    }

    /// <summary>Runs calls directly as a user.</summary>
    public async Task RunCallsAsync(IEnumerable<ScenarioCall> calls)
    {
        foreach (var call in calls)
        {
            var (status, answer) = await Tools.SendAsync(
                $$"""{"tool":"{{call.Tool}}","args":{{call.Arguments}},"confirmed":true}""",
                respondAsync: true
            );
            Assert.True(status is HttpStatusCode.OK, $"{call}: {answer}");
            await Tools.WaitForSuccessAsync(answer);
        }
    }

    /// <summary>
    /// Waits until the cluster stops changing, and returns its state without tasks, faults and volatile values.
    /// </summary>
    public async Task<string> GetSettledStateAsync()
    {
        var (previous, stableCount) = ("", 0);
        while (true)
        {
            var state = await ReadStateAsync();
            var isBusy = IsBusy(state);
            state.Remove("tasks");
            state.Remove("faults");
            var current = VolatileTextPattern().Replace(state.ToJsonString(), "");
            stableCount = current == previous && !isBusy ? stableCount + 1 : 0;
            if (stableCount == StableChecks)
            {
                return current;
            }

            previous = current;
            // High availability needs a few minutes to react.
            Tools.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(1));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _simulator.Dispose();
        await _rig.DisposeAsync();
    }

    /// <summary>The answer and, if its actions moved to the background, the answers that the model gave after them.</summary>
    private async Task<List<JsonElement>> WithContinuationsAsync(JsonElement answer)
    {
        if (answer.GetProperty("tools").EnumerateArray().All(t => t.GetProperty("status").GetString() != "running"))
        {
            return [answer];
        }

        var background = Tools.Cluster.Server.Services.GetRequiredService<BackgroundActionService>();
        var runs = Tools.Cluster.Server.Services.GetRequiredService<ChatRunRegistry>();
        var session = answer.GetProperty("sessionId").GetString()!;
        // The model's comment on a failed action starts before the request ends, and finishes after it.
        while (background.IsActive(session) || runs.FindActive(session) is not null)
        {
            await Tools.TickAsync();
        }

        var lines = await _rig.WaitForLinesAsync(answer, _ => true);
        return
        [
            .. lines
                .Skip(lines.FindLastIndex(l => l.GetProperty("role").GetString() == "user"))
                .Where(l => l.GetProperty("role").GetString() == "assistant"),
        ];
    }

    private async Task<string> ApproveAsync(string id)
    {
        var approval = await Tools.Cluster.RequestAsync($"/api/approvals/{id}");
        var (status, decided) = await FastForwardAsync(
            Tools.DecideAsync(approval, new { decision = "approve", seen = approval.GetProperty("seen").GetString() })
        );
        Assert.True(status is HttpStatusCode.OK, $"{status} {decided}");
        return (await Tools.WaitForRunAsync(decided, Second)).GetProperty("outcome").GetString()!;
    }

    /// <summary>Awaits a task, and advances the clock only while a cluster task is running.</summary>
    private async Task<T> FastForwardAsync<T>(Task<T> task)
    {
        while (await Task.WhenAny(task, Task.Delay(PollInterval, TimeProvider.System, ToolRig.Cancellation)) != task)
        {
            if (IsBusy(await ReadStateAsync()))
            {
                await Tools.Cluster.Server.Time.WaitUntilIdleAsync();
                Tools.Cluster.Server.Time.Advance(Second);
            }
        }

        return await task;
    }

    private async Task<JsonObject> ReadStateAsync() =>
        (await _simulator.GetFromJsonAsync<JsonObject>("/state", ToolRig.Cancellation))!["state"]!.AsObject();

    private static bool IsBusy(JsonObject state) =>
        state["tasks"]!.AsArray().Any(t => $"{t}".EndsWith(" running", StringComparison.Ordinal));

    private static JsonElement CreateRunningOutcome(JsonElement call) =>
        JsonElement.Parse(
            string.Create(
                CultureInfo.InvariantCulture,
                $$"""{"outcome":"running","auditId":"{{call.GetProperty("auditId").GetString()}}"}"""
            )
        );

    // The generated names of safety snapshots, and the failure counters of replication jobs.
    [GeneratedRegex("(?<=jarvis-)[a-z0-9]+| fails [0-9]+")]
    private static partial Regex VolatileTextPattern();
}
