using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

/// <summary>The providers to try in order, and the reasons for that order.</summary>
internal sealed record ProviderSelection(IReadOnlyList<ProviderCandidate> Candidates, IReadOnlyList<string> Reasons)
{
    /// <summary>The reasons that say why a provider was skipped.</summary>
    public IReadOnlyList<string> Errors { get; init; } = [];
}

/// <summary>
/// Chooses who answers a turn: the provider that the user selected, the model whose answer the message follows up on,
/// the built-in assistant for an exact match, or else the strongest model. The built-in assistant is always the last
/// fallback.
/// </summary>
internal sealed class ProviderSelector(ProviderList providerList, ProviderChain chain, IOptions<AgentOptions> options)
{
    /// <summary>Returns the provider names that a user can select.</summary>
    public async Task<IReadOnlyList<string>> GetNamesAsync(CancellationToken cancellationToken) =>
        [.. (await providerList.GetAllAsync(cancellationToken)).Select(p => p.Name), RuleBasedChatClient.Name];

    public async Task<(ProviderSelection Providers, ProviderCandidate? SummaryProvider)> SelectAsync(
        ChatTurnRequest request,
        ParsedMessage parsed,
        string session,
        ConversationHistory history,
        RuleBasedChatClient chatClient,
        CancellationToken cancellationToken
    )
    {
        var (message, intent) = (parsed.Utterance, parsed.Intent);
        var builtInCandidate = new ProviderCandidate(RuleBasedChatClient.Name, chatClient, null);
        if (request.Provider == RuleBasedChatClient.Name)
        {
            return (new([builtInCandidate], ["You selected this provider."]), null);
        }

        var resumed = TurnLimits.IsContinue(request.Message) ? FindModelAnswer(history)?.Provider : null;
        if (intent.BypassesModel && resumed is null)
        {
            return (
                new([builtInCandidate], ["The message refers to an earlier proposal or action, which needs no model."]),
                null
            );
        }

        var followed = resumed ?? FindFollowedModel(message, intent, history);
        if (request.Provider is null && followed is null && options.Value.FastPath && IsExactMatch(intent))
        {
            return (
                new([builtInCandidate], ["The built-in assistant matched the message exactly, so no model is needed."]),
                null
            );
        }

        var all = await chain.GetOrderedAsync([], session, cancellationToken);
        var router = new ModelRouter(all, history.Lines.Select(line => line.Provider).OfType<string>());
        var (candidates, reason) = router.Route(message, intent, request.Provider, followed);
        var available = candidates.Where(c => c is { Client: not null, Card: not null }).ToList();
        var errors = candidates
            .TakeWhile(c => c.Client is null)
            .Select(c => GetSkipReason(c, request.Caller.Role)!)
            .ToList();
        List<string> reasons = [.. errors];
        if (available.Count == 0)
        {
            reasons.Add("No language model is available, so the built-in assistant answers.");
        }
        else if (request.Provider is null || available[0].Name == request.Provider)
        {
            reasons.Add(reason);
        }

        return (
            new([.. available.Select(ProviderCandidate.From), builtInCandidate], reasons) { Errors = errors },
            // Of the hosted models without consent, only the one that answers may read the conversation.
            ModelSelector.FindCheapest(available.Where((model, index) => index == 0 || model.AllowsBackground))
        );
    }

    /// <summary>Lists all providers in order, each with the reason if it is unavailable.</summary>
    public async Task<IReadOnlyList<ChatProvider>> ListAsync(Role role, CancellationToken cancellationToken) =>
        [
            .. (await chain.GetOrderedAsync([], "", cancellationToken)).Select(c => new ChatProvider(
                c.Name,
                c.Card?.Id,
                GetSkipReason(c, role)
            )),
            new(RuleBasedChatClient.Name, null, null),
        ];

    /// <summary>Returns the latest answer, unless the built-in assistant gave it.</summary>
    private static HistoryLine? FindModelAnswer(ConversationHistory history)
    {
        var answer = history.Lines.LastOrDefault(line => line.Role is "assistant");
        return answer?.Provider is null or RuleBasedChatClient.Name ? null : answer;
    }

    private static string? FindFollowedModel(Utterance message, Intent intent, ConversationHistory history)
    {
        if (FindModelAnswer(history) is not { } answer)
        {
            return null;
        }

        var text = answer.Messages.LastOrDefault(m => m.Role == ChatRole.Assistant)?.Text ?? "";
        return FollowUpDetector.IsFollowUp(message, intent, text) ? answer.Provider : null;
    }

    // An exact read has no unknown words, because one of them may be the important one.
    internal static bool IsExactMatch(Intent intent) =>
        intent is Intent.ToolCalls { IsExact: true, IgnoredWords: null } or Intent.Help or Intent.Greeting;

    // Only operators may see key locations and spending.
    private static string? GetSkipReason(ProviderChainEntry entry, Role role) =>
        entry.SkipReason is null || role >= Role.Operator
            ? entry.SkipReason
            : $"{entry.Name} is currently unavailable.";
}
