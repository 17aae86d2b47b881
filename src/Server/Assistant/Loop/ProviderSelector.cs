using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Providers;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>The providers to try in order, and the reasons for that order.</summary>
internal sealed record ProviderSelection(IReadOnlyList<ProviderCandidate> Candidates, IReadOnlyList<string> Reasons);

/// <summary>
/// Chooses the model for a turn: the one that the user selected, the built-in assistant for an exact match, or else the
/// available models. The built-in assistant is always the last fallback.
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
        var (message, intent, _, homeNames) = parsed;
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

        if (request.Provider is null && options.Value.FastPath && IsExactMatch(message, intent))
        {
            return (
                new([builtInCandidate], ["The built-in assistant matched the message exactly, so no model is needed."]),
                null
            );
        }

        var all = await chain.GetOrderedAsync([], session, cancellationToken);
        var previousTurnUsedTools =
            history
                .Lines.LastOrDefault(l => l.Role is "assistant")
                ?.Messages.SelectMany(m => m.Contents)
                .OfType<FunctionCallContent>()
                .Any()
            is true;
        var routingDecision = MessageTopicClassifier.Decide(
            message,
            intent,
            homeNames,
            previousTurnUsedTools,
            request.Provider,
            [
                .. all.Select(c => new RoutableProvider(
                    c.Name,
                    c.Card is null or { CallsTools: true },
                    c.Card?.Price.IsFree is true
                )),
            ]
        );
        var candidates = routingDecision.Preference.Select(n => all.First(c => c.Name == n)).ToList();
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
            reasons.AddRange(routingDecision.Reasons);
        }

        return (new([.. available.Select(ToCandidate), builtInCandidate], reasons), FindCheapest(available));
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

    // An exact action is always fully parsed. A question must have no unknown words, because one of them may be the
    // important one.
    private static bool IsExactMatch(Utterance message, Intent intent) =>
        intent switch
        {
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
