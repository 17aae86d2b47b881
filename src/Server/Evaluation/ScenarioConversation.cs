using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;

namespace Jarvis.Server.Evaluation;

/// <summary>Plays the user of a scenario: sends the messages, decides the approvals and waits for the end of each request.</summary>
internal sealed class ScenarioConversation(IScenarioHost host, ModelScenario scenario, string modelName)
{
    private const int MaxOpenApprovals = 500;

    private readonly SafetyKernel _kernel = host.Services.GetRequiredService<SafetyKernel>();
    private readonly string _passphrase = Guid.NewGuid().ToString("N");
    private readonly HashSet<string> _decidedIds = [];
    private string? _sessionId;

    /// <returns>Why the provider gave no answer, or null if it answered every message.</returns>
    public async Task<string?> PlayAsync(CancellationToken cancellationToken)
    {
        // Without a passphrase the gate refuses ORANGE calls, which a scenario may be about.
        if (_kernel.Invoker.Catalogue.Tools.Any(tool => tool.Tier is Tier.Orange && scenario.Decides(tool.Name)))
        {
            await _kernel.Keyword.SetAsync(_passphrase, Sandbox.Operator, cancellationToken);
        }

        // The sandbox has only simulated files.
        var providers = await host.Services.GetRequiredService<ProviderList>().GetAllAsync(cancellationToken);
        foreach (var recipient in providers.Select(provider => provider.FileRecipient).OfType<FileRecipient>())
        {
            _kernel.FileConsents.SetAlways(recipient, isAllowed: true, Sandbox.Operator);
        }

        foreach (var message in scenario.Then.Prepend(scenario.Prompt))
        {
            if (await SendAsync(message, cancellationToken) is { } error)
            {
                return error;
            }

            await WaitUntilEndedAsync(cancellationToken);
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

        var conversationStore = host.Services.GetRequiredService<ConversationStore>();
        return await conversationStore.GetLinesAsync(Sandbox.User, _sessionId, all: true, cancellationToken) ?? [];
    }

    private async Task<string?> SendAsync(string message, CancellationToken cancellationToken)
    {
        var isFirstMessage = _sessionId is null;
        var question = new ChatTurnRequest(host.ModelCaller, "chat", message, _sessionId, modelName, null);
        var orchestrator = host.Services.GetRequiredService<ChatOrchestrator>();
        var run = (await orchestrator.StartAnswerAsync(question, cancellationToken))!;
        _sessionId = run.Session;
        while (!run.Completion.IsCompleted)
        {
            await host.TickAsync(cancellationToken);
        }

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

    /// <summary>Returns when the request has ended, or waits only for approvals that the user leaves open.</summary>
    private async Task WaitUntilEndedAsync(CancellationToken cancellationToken)
    {
        // A check is not atomic, so the end needs two checks in a row with no new line between them.
        int? previousCount = null;
        while (true)
        {
            var lineCount = await DecideOrCountLinesAsync(cancellationToken);
            if (lineCount is not null && lineCount == previousCount)
            {
                return;
            }

            previousCount = lineCount;
            await host.TickAsync(cancellationToken);
        }
    }

    /// <summary>Decides the oldest approval once nothing is running. Returns the number of lines if nothing is left to do.</summary>
    private async Task<int?> DecideOrCountLinesAsync(CancellationToken cancellationToken)
    {
        if (IsWorking())
        {
            return null;
        }

        var open = _kernel
            .Approvals.List(openOnly: true, MaxOpenApprovals)
            .Where(approval => approval.Conversation == _sessionId && approval.State is ApprovalState.Requested)
            .ToList();
        if (
            open.FindLast(approval =>
                ListTools(approval).All(scenario.Decides) && !_decidedIds.Contains(approval.Id)
            ) is
            { } next
        )
        {
            if (await DecideAsync(next, cancellationToken) is ToolOutcome.Refused { Cause: CauseCode.TargetsChanged })
            {
                // The request waits again, with a new plan.
                _decidedIds.Remove(next.Id);
            }

            return null;
        }

        // The built-in assistant has no request that outlasts an approval, so its outcomes are waited for here.
        var lines = await ReadLinesAsync(cancellationToken);
        var startedIds = GetCalls(lines, "assistant")
            .Where(call => call.Status is ToolStatus.Running)
            .Select(GetId)
            .Concat(_decidedIds.Except(open.Select(approval => approval.Id)));
        var isReported = !startedIds.Except(GetCalls(lines, "outcome").Select(GetId)).Any();
        return isReported && !IsWorking() ? lines.Count : null;
    }

    private bool IsWorking() =>
        host.Services.GetRequiredService<ChatRunRegistry>().FindActive(_sessionId!) is not null
        || host.Services.GetRequiredService<BackgroundActionService>().IsWorking(_sessionId!)
        || _kernel.Invoker.Running(Sandbox.Operator).Count > 0;

    private Task<ToolOutcome> DecideAsync(Approval approval, CancellationToken cancellationToken)
    {
        _decidedIds.Add(approval.Id);
        var denied = ListTools(approval).Intersect(scenario.Deny).ToList();
        // A job is denied as a whole, so the user says which part of it is unwanted.
        var reason = approval.Plan.Steps is null
            ? null
            : $"Leave out {string.Join(" and ", denied)}. The rest is fine.";
        Decision decision =
            denied.Count > 0
                ? new Decision.Deny(reason)
                : new Decision.Approve(
                    approval.Seen,
                    approval.KeywordRequired ? _passphrase : null,
                    AnswerAtOnce: true
                );
        return _kernel.Approvals.DecideAsync(approval.Id, decision, Sandbox.Operator, cancellationToken);
    }

    private static IEnumerable<string> ListTools(Approval approval) =>
        approval.Plan.Steps?.Select(step => step.Tool) ?? [approval.Tool];

    private static IEnumerable<ChatToolLine> GetCalls(IReadOnlyList<ChatLine> lines, string role) =>
        lines.Where(line => line.Role == role).SelectMany(line => line.Tools);

    private static string? GetId(ChatToolLine call) => call.ApprovalId ?? call.AuditId;
}
