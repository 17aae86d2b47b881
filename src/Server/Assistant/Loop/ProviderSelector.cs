using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Providers;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>The providers to try in order, and the reasons for that order.</summary>
internal sealed record ProviderSelection(IReadOnlyList<ProviderCandidate> Candidates, IReadOnlyList<string> Reasons);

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

        if (intent.BypassesModel)
        {
            return (
                new([builtInCandidate], ["The message refers to an earlier proposal or action, which needs no model."]),
                null
            );
        }

        var followed = FindFollowedModel(message, intent, history);
        if (request.Provider is null && followed is null && options.Value.FastPath && IsExactMatch(message, intent))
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
        List<string> reasons =
        [
            .. candidates.TakeWhile(c => c.Client is null).Select(c => GetSkipReason(c, request.Caller.Role)!),
        ];
        if (available.Count == 0)
        {
            reasons.Add("No language model is available, so the built-in assistant answers.");
        }
        else if (request.Provider is null || available[0].Name == request.Provider)
        {
            reasons.Add(reason);
        }

        return (new([.. available.Select(ToCandidate), builtInCandidate], reasons), FindCheapest(available));
    }

    /// <summary>Returns the strongest available model, or null if there is none.</summary>
    /// <param name="session">The conversation or job to charge.</param>
    /// <param name="requestedBy">The provider that asks for the work, if any. A free model gets no paid one.</param>
    /// <param name="cancellationToken">Cancels reading the spending ledger.</param>
    public async Task<ProviderCandidate?> GetStrongestAsync(
        string session,
        string? requestedBy,
        CancellationToken cancellationToken
    )
    {
        var all = await chain.GetOrderedAsync([], session, cancellationToken);
        return new ModelRouter(all, requestedBy is null ? [] : [requestedBy])
            .ByStrength.Where(c => c is { Client: not null, Card: not null })
            .Select(ToCandidate)
            .FirstOrDefault();
    }

    /// <summary>Returns the cheapest available model for summaries, or null if there is none.</summary>
    public async Task<ProviderCandidate?> GetCheapestAsync(string session, CancellationToken cancellationToken) =>
        FindCheapest(await chain.GetOrderedAsync([], session, cancellationToken));

    /// <summary>
    /// Returns the cheapest model for summarizing a conversation. A conversation that used only free models is never
    /// sent to a paid one.
    /// </summary>
    public async Task<ProviderCandidate?> GetCheapestAsync(
        string session,
        IReadOnlyList<string> usedProviders,
        CancellationToken cancellationToken
    )
    {
        var all = await chain.GetOrderedAsync([], session, cancellationToken);
        var usedPaidProvider = all.Any(c => c.Card is { Price.IsFree: false } && usedProviders.Contains(c.Name));
        return FindCheapest(all.Where(c => usedPaidProvider || c.Card is { Price.IsFree: true }));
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

    /// <summary>Returns the named provider, or null if it is unavailable.</summary>
    public async Task<ProviderCandidate?> FindAvailableAsync(
        string name,
        string session,
        CancellationToken cancellationToken
    ) =>
        (await chain.GetOrderedAsync([name], session, cancellationToken))
            is [{ Client: not null, Card: not null } first, ..]
        && first.Name == name
            ? ToCandidate(first)
            : null;

    private static string? FindFollowedModel(Utterance message, Intent intent, ConversationHistory history)
    {
        var answer = history.Lines.LastOrDefault(line => line.Role is "assistant");
        if (answer?.Provider is null or RuleBasedChatClient.Name)
        {
            return null;
        }

        var text = answer.Messages.LastOrDefault(m => m.Role == ChatRole.Assistant)?.Text ?? "";
        return FollowUpDetector.IsFollowUp(message, intent, text) ? answer.Provider : null;
    }

    // An exact action is always fully parsed. A question must have no unknown words, because one of them may be the
    // important one.
    private static bool IsExactMatch(Utterance message, Intent intent) =>
        intent switch
        {
            { IgnoredWords: not null } => false,
            // A model can investigate a why-question further. Without a model, the built-in assistant still answers.
            Intent.ToolCalls { Symptom: not null } => false,
            Intent.ToolCalls { IsExact: true, Action: not null } or Intent.Help or Intent.Greeting => true,
            Intent.ToolCalls { IsExact: true, Topic: Topic.Memories or Topic.Home } => true,
            Intent.ToolCalls { IsExact: true } => IntentParser.HasOnlyKnownWords(message),
            _ => false,
        };

    /// <summary>Returns the message of a failed model call. A viewer is not shown the amounts of a spending cap.</summary>
    internal static string DescribeError(ProviderException error, Role role) =>
        error.Kind is ProviderErrorKind.Budget && role < Role.Operator
            ? $"{error.Provider} is currently unavailable."
            : error.Message;

    // Only operators may see key locations and spending.
    private static string? GetSkipReason(ProviderChainEntry entry, Role role) =>
        entry.SkipReason is null || role >= Role.Operator
            ? entry.SkipReason
            : $"{entry.Name} is currently unavailable.";

    private static ProviderCandidate? FindCheapest(IEnumerable<ProviderChainEntry> all) =>
        all.Where(c => c is { Client: not null, Card: not null })
            .OrderByDescending(c => c.Card!.Price.IsKnown)
            .ThenBy(c => c.Card!.Price.GetCostMicros(new(1_000, 0, 0, 100)))
            .Select(ToCandidate)
            .FirstOrDefault();

    private static ProviderCandidate ToCandidate(ProviderChainEntry entry) =>
        new(entry.Name, entry.Client!, entry.Card);
}
