using Jarvis.Safety;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Loop;

namespace Jarvis.Server.Assistant.Evaluation;

/// <summary>Plays the user of a scenario: sends the messages, approves the expected calls and waits for their results.</summary>
internal sealed class ScenarioConversation(Sandbox sandbox, Scenario scenario, string modelName)
{
    /// <summary>After a result is posted, the model may start another answer. This many checks without one end the wait.</summary>
    private const int QuietChecks = 5;

    private const int MaxOpenApprovals = 500;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(50);

    private readonly HashSet<string> _approvableTools =
    [
        .. scenario.Approve,
        .. Scenario.FlattenCalls(scenario.Gold).Select(call => call.Tool),
    ];

    private readonly HashSet<string> _approvedIds = [];
    private string? _sessionId;

    /// <returns>Why the provider gave no answer, or null if it answered every message.</returns>
    public async Task<string?> PlayAsync(CancellationToken cancellationToken)
    {
        foreach (var message in scenario.Then.Prepend(scenario.Prompt))
        {
            if (await SendAsync(message, cancellationToken) is { } error)
            {
                return error;
            }

            await WaitUntilIdleAsync(cancellationToken);
        }

        var lines = await ReadLinesAsync(cancellationToken);
        return lines.FirstOrDefault(IsProviderFailure)?.Text;
    }

    public async Task<IReadOnlyList<ChatLine>> ReadLinesAsync(CancellationToken cancellationToken)
    {
        if (_sessionId is null)
        {
            return [];
        }

        var conversationStore = sandbox.GetService<ConversationStore>();
        return await conversationStore.GetLinesAsync(Sandbox.User, _sessionId, all: true, cancellationToken) ?? [];
    }

    private async Task<string?> SendAsync(string message, CancellationToken cancellationToken)
    {
        var isFirstMessage = _sessionId is null;
        var question = new ChatTurnRequest(sandbox.ModelCaller, "chat", message, _sessionId, modelName, null);
        var run = (await sandbox.GetService<ChatOrchestrator>().StartAnswerAsync(question, cancellationToken))!;
        _sessionId = run.Session;
        await WaitForAnswerAsync(cancellationToken);

        var events = await run.ReadAsync(0, cancellationToken).Select(e => e.Happened).ToListAsync(cancellationToken);
        var routes = events.OfType<TurnEvent.Routed>().ToList();

        // An answer from the fallback must not count for the model. A follow-up such as "undo that" never goes to a model.
        if (routes is [.., var last] && last.Provider != modelName && (isFirstMessage || routes.Count > 1))
        {
            return string.Join(' ', last.Reasons);
        }

        return null;
    }

    private static bool IsProviderFailure(ChatLine line) =>
        line.Details?.Error?.StartsWith("PROVIDER_", StringComparison.Ordinal) is true;

    /// <summary>Approves the expected calls, and returns once every started call has been reported and the model is done.</summary>
    private async Task WaitUntilIdleAsync(CancellationToken cancellationToken)
    {
        var lineCount = 0;
        var quietChecks = 0;
        while (quietChecks < QuietChecks)
        {
            await Task.Delay(CheckInterval, TimeProvider.System, cancellationToken);
            await sandbox.Cluster.FastForwardUntilAsync(() => !HasBackgroundWork(), cancellationToken);
            await WaitForAnswerAsync(cancellationToken);
            await sandbox.WaitForToolsAsync(cancellationToken);
            var lines = await ReadLinesAsync(cancellationToken);
            var calls = lines.Where(line => line.Role == "assistant").SelectMany(line => line.Tools).ToList();
            await ApproveAsync(calls, cancellationToken);

            var startedIds = calls.Where(call => call.Status is ToolStatus.Running).Select(GetId).Concat(_approvedIds);
            var reportedIds = lines.Where(line => line.Role == "outcome").SelectMany(line => line.Tools).Select(GetId);
            var isQuiet = lines.Count == lineCount && !startedIds.Except(reportedIds).Any() && !HasBackgroundWork();
            quietChecks = isQuiet ? quietChecks + 1 : 0;
            lineCount = lines.Count;
        }
    }

    /// <summary>A request that waits for an approval does not count, because the scenario may never give it.</summary>
    private bool HasBackgroundWork() =>
        sandbox.GetService<BackgroundActionService>().IsActive(_sessionId!)
        && sandbox.Kernel.Approvals.List(openOnly: true, MaxOpenApprovals).All(open => open.Conversation != _sessionId);

    private static string? GetId(ChatToolLine call) => call.ApprovalId ?? call.AuditId;

    private async Task ApproveAsync(IEnumerable<ChatToolLine> calls, CancellationToken cancellationToken)
    {
        foreach (var call in calls.Where(call => _approvableTools.Contains(call.Name)))
        {
            if (call.ApprovalId is not { } id || _approvedIds.Contains(id))
            {
                continue;
            }

            // The gate may have withdrawn the request, in which case no result will be posted.
            if (sandbox.Kernel.Approvals.Find(id) is { State: ApprovalState.Requested })
            {
                _approvedIds.Add(id);
                var decision = new Decision.Approve(AnswerAtOnce: true);
                await sandbox.Kernel.Approvals.DecideAsync(id, decision, Sandbox.Operator, cancellationToken);
                await sandbox.WaitForToolsAsync(cancellationToken);
            }
        }
    }

    private Task WaitForAnswerAsync(CancellationToken cancellationToken)
    {
        var runs = sandbox.GetService<ChatRunRegistry>();
        return sandbox.Cluster.FastForwardUntilAsync(() => runs.FindActive(_sessionId!) is null, cancellationToken);
    }
}
