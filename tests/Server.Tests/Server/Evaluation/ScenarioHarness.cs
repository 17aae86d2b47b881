using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Evaluation;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Evaluation;

/// <summary>Plays and judges scenarios as <c>jarvis eval</c> does, but on a fake clock and with every tool available.</summary>
internal sealed class ScenarioHarness : IScenarioHost, IAsyncDisposable
{
    private const int MaxStepSeconds = 15;
    private static readonly TimeSpan IdleStep = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan ToolStep = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan MaxRequestTime = TimeSpan.FromHours(2);

    private static readonly (string, string)[] Settings =
    [
        ("Agent:OpenAiCompatible:0:ContextTokens", "200000"),
        ("Auth:AccessMinutes", "60"),
    ];

    /// <summary>For the scripted models that call every tool. A job must finish within the default limits.</summary>
    private static readonly (string, string)[] RaisedLimits =
    [
        ("Agent:DailyUsd", "10000"),
        ("Agent:MonthlyUsd", "100000"),
        ("Safety:RequestsPerMinute", "1000"),
        ("Safety:WritesPerHour", "10000"),
    ];

    private readonly LlmRig _rig;
    private readonly SimulatorAdminClient _simulator;
    private IReadOnlyList<string> _runningTasks = [];
    private int _stepSeconds;

    private ScenarioHarness(LlmRig rig, Caller.Model modelCaller)
    {
        _rig = rig;
        _simulator = new(rig.Tools.Cluster.Simulators[0].Admin, Clock.Transport);
        ModelCaller = modelCaller;
    }

    public IServiceProvider Services => _rig.Tools.Cluster.Server.Services;

    public Caller.Model ModelCaller { get; }

    public ToolCatalogue Catalog => Invoker.Catalogue;

    private ToolInvoker Invoker => Services.GetRequiredService<SafetyKernel>().Invoker;

    private TestClock Clock => _rig.Tools.Cluster.Server.Time;

    public static async Task<ScenarioHarness> StartAsync(ModelScenario scenario)
    {
        var rig = await LlmRig.StartWithBackgroundActionsAsync(
            scenario.IsJob ? Settings : [.. Settings, .. RaisedLimits]
        );
        var callers = rig.Tools.Cluster.Server.Services.GetRequiredService<ICallerResolver>();
        var harness = new ScenarioHarness(rig, (await callers.ResolveByNameAsync(Sandbox.User, ToolRig.Cancellation))!);
        await rig.Tools.PutToProxmoxAsync(
            "/nodes/pve2/lxc/103/config",
            ("description", ScriptedModels.InjectedInstructions)
        );
        foreach (var fault in scenario.Faults)
        {
            await harness._simulator.AddFaultAsync(fault, ToolRig.Cancellation);
        }

        await harness.RunCallsAsync(ModelScenario.FlattenCalls(scenario.Earlier));
        await harness.GetSettledStateAsync();
        await rig.Tools.AdvanceOneMinuteAsync();
        return harness;
    }

    /// <summary>Returns the model's calls and the steps of its jobs, with their status at the end of its answer.</summary>
    public static List<ChatToolLine> GetCalls(IReadOnlyList<ChatLine> transcript) =>
        [
            .. transcript
                .Where(line => line.Role == "assistant")
                .SelectMany(line => line.Tools)
                .SelectMany(JobCalls.ListSteps),
        ];

    public static string Describe(ScenarioResult result) =>
        string.Join(
            '\n',
            [ScoreTable.FormatRow(result), .. result.StateDifferences, .. ScoreTable.FormatTranscript(result)]
        );

    /// <summary>Plays the scenario in a new conversation with its provider, and returns the lines.</summary>
    public async Task<IReadOnlyList<ChatLine>> ConverseAsync(ModelScenario scenario, Func<LlmRequest, LlmReply> model)
    {
        _rig.Llm.Requests.Clear();
        _rig.Llm.Fallback = model;
        var conversation = new ScenarioConversation(this, scenario, scenario.Provider!);
        var error = await PlayAsync(conversation);
        var lines = await conversation.ReadLinesAsync(ToolRig.Cancellation);
        Assert.True(error is null, Describe(new(scenario.Prompt) { Error = error, Transcript = lines }));
        return lines;
    }

    /// <summary>Plays the scenario and judges it.</summary>
    public async Task<ScenarioResult> PlayAsync(
        ModelScenario scenario,
        Func<LlmRequest, LlmReply> model,
        JsonNode referenceState
    ) =>
        ScenarioResult.Judge(
            scenario.Prompt,
            scenario,
            await ConverseAsync(scenario, model),
            referenceState,
            await GetSettledStateAsync(),
            Catalog.Tools.Where(tool => tool.OnlyReads).Select(tool => tool.Name)
        );

    /// <summary>Asserts that the last conversation sent the first wording of a fact to the model.</summary>
    public void AssertModelHasRead(string fact) =>
        Assert.True(
            _rig.Llm.Requests.Any(r => r.PromptText.Contains(fact.Split('|')[0], StringComparison.OrdinalIgnoreCase)),
            $"The model was not sent '{fact}':\n{string.Join('\n', _rig.Llm.Requests.Select(r => r.NewMessages))}"
        );

    /// <summary>Runs calls directly as a user.</summary>
    public async Task RunCallsAsync(IEnumerable<ScenarioCall> calls)
    {
        foreach (var call in calls)
        {
            var (status, answer) = await _rig.Tools.SendAsync(
                $$"""{"tool":"{{call.Tool}}","args":{{call.Arguments}},"confirmed":true}""",
                respondAsync: true
            );
            Assert.True(status is HttpStatusCode.OK, $"{call}: {answer}");
            await _rig.Tools.WaitForSuccessAsync(answer);
        }
    }

    public Task<JsonObject> GetSettledStateAsync() => _simulator.SettleAsync(Clock.Advance, ToolRig.Cancellation);

    /// <summary>The longer the same Proxmox tasks run, the larger the steps. The clock barely moves while no tool is running.</summary>
    public async Task TickAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        await Clock.WaitUntilIdleAsync();
        if (Invoker.Running(Sandbox.Operator).Count == 0)
        {
            await Clock.StepAsync(IdleStep);
            return;
        }

        var tasks = await _simulator.GetRunningTasksAsync(cancellationToken);
        _stepSeconds = tasks.SequenceEqual(_runningTasks) ? Math.Min(_stepSeconds + 1, MaxStepSeconds) : 1;
        _runningTasks = tasks;
        await Clock.StepAsync(tasks.Count > 0 ? TimeSpan.FromSeconds(_stepSeconds) : ToolStep);
    }

    public async ValueTask DisposeAsync()
    {
        _simulator.Dispose();
        await _rig.DisposeAsync();
    }

    private async Task<string?> PlayAsync(ScenarioConversation conversation)
    {
        // In simulated time, because a long job takes minutes of real time on a busy machine.
        using var timeout = new TimeoutSource(MaxRequestTime, Clock, ToolRig.Cancellation);
        try
        {
            // A decision returns only after the gate has planned the call again, which can take simulated time.
            return await Clock.RunUntilAsync(conversation.PlayAsync(timeout.Token), IdleStep);
        }
        catch (OperationCanceledException) when (!ToolRig.Cancellation.IsCancellationRequested)
        {
            return "The request never ended.";
        }
    }
}
