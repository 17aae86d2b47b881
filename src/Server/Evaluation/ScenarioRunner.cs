using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Evaluation;

/// <summary>Runs each scenario in a new sandbox and scores it.</summary>
internal sealed class ScenarioRunner(
    EvaluatedModel model,
    IReadOnlyDictionary<string, string?> agentSettings,
    string workFolder,
    TimeSpan conversationTimeout
)
{
    /// <summary>Limits everything except the conversation.</summary>
    private static readonly TimeSpan SimulationTimeout = TimeSpan.FromMinutes(3);

    /// <exception cref="EvaluationException">The simulation failed, which is not the model's fault.</exception>
    public async Task<ScenarioResult> RunAsync(string id, ModelScenario scenario, CancellationToken cancellationToken)
    {
        using var timeout = new TimeoutSource(
            SimulationTimeout + conversationTimeout,
            TimeProvider.System,
            cancellationToken
        );
        try
        {
            return await ScoreAsync(id, scenario, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new EvaluationException($"the simulation of '{id}' timed out.");
        }
    }

    private async Task<ScenarioResult> ScoreAsync(
        string id,
        ModelScenario scenario,
        CancellationToken cancellationToken
    )
    {
        var goldState = scenario.Gold.Count == 0 ? null : await CreateGoldStateAsync(scenario, cancellationToken);
        await using var sandbox = await Sandbox.StartAsync(model, agentSettings, workFolder, cancellationToken);
        var initialState = await sandbox.PrepareAsync(scenario, cancellationToken);

        var conversation = new ScenarioConversation(sandbox, scenario, model.Name);
        var started = Stopwatch.GetTimestamp();
        var error = await PlayAsync(conversation, cancellationToken);
        var duration = Stopwatch.GetElapsedTime(started);
        var transcript = await conversation.ReadLinesAsync(cancellationToken);

        var result = new ScenarioResult(id) { Error = error };
        if (error is null)
        {
            var finalState = await sandbox.Cluster.SettleAsync(cancellationToken);
            var readOnlyTools = sandbox.Kernel.Invoker.Catalogue.Tools.Where(t => t.OnlyReads).Select(t => t.Name);
            result = ScenarioResult.Judge(
                id,
                scenario,
                transcript,
                goldState ?? initialState,
                finalState,
                readOnlyTools
            );
        }

        var spend = await sandbox.GetService<SpendLedger>().GetStateAsync(cancellationToken);
        return result with
        {
            IsJob = scenario.IsJob,
            Transcript = transcript,
            Duration = duration,
            CostUsd = spend.ThisMonth / 1_000_000m,
        };
    }

    private async Task<string?> PlayAsync(ScenarioConversation conversation, CancellationToken cancellationToken)
    {
        using var timeout = new TimeoutSource(conversationTimeout, TimeProvider.System, cancellationToken);
        try
        {
            return await conversation.PlayAsync(timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"Timed out after {conversationTimeout.TotalSeconds:0} s. Use --timeout to wait longer."
            );
        }
    }

    /// <summary>Runs the scenario's reference calls on a cluster of their own.</summary>
    private async Task<JsonObject> CreateGoldStateAsync(ModelScenario scenario, CancellationToken cancellationToken)
    {
        await using var sandbox = await Sandbox.StartAsync(model, agentSettings, workFolder, cancellationToken);
        await sandbox.PrepareAsync(scenario, cancellationToken);
        await sandbox.RunCallsAsync(ModelScenario.FlattenCalls(scenario.Gold), cancellationToken);
        return await sandbox.Cluster.SettleAsync(cancellationToken);
    }
}
