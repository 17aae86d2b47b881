using Jarvis.Safety;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Chooses an available model for work outside a chat turn, such as a summary or an investigation.</summary>
internal sealed class ModelSelector(ProviderChain chain)
{
    /// <summary>Returns the available models, strongest first. Background work must check each one's consent.</summary>
    /// <param name="session">The conversation or job to charge.</param>
    /// <param name="requestedBy">The provider that asks for the work, if any. A free model gets no paid one.</param>
    /// <param name="cancellationToken">Cancels reading the spending ledger.</param>
    public async Task<List<ProviderCandidate>> ListByStrengthAsync(
        string session,
        string? requestedBy,
        CancellationToken cancellationToken
    )
    {
        var all = await chain.GetOrderedAsync([], session, cancellationToken);
        return
        [
            .. new ModelRanking(all, requestedBy is null ? [] : [requestedBy])
                .ByStrength.Where(c => c is { Client: not null, Card: not null })
                .Select(ProviderCandidate.From),
        ];
    }

    /// <summary>Returns the cheapest available model for background summaries, or null if there is none.</summary>
    public async Task<ProviderCandidate?> GetCheapestAsync(string session, CancellationToken cancellationToken) =>
        FindCheapest((await chain.GetOrderedAsync([], session, cancellationToken)).Where(c => c.AllowsBackground));

    /// <summary>
    /// Returns the cheapest model for summarizing a conversation in the background. A conversation that used only free
    /// models is never sent to a paid one.
    /// </summary>
    public async Task<ProviderCandidate?> GetCheapestAsync(
        string session,
        IReadOnlyList<string> usedProviders,
        CancellationToken cancellationToken
    )
    {
        var all = await chain.GetOrderedAsync([], session, cancellationToken);
        var usedPaidProvider = all.Any(c => c.Card is { Price.IsFree: false } && usedProviders.Contains(c.Name));
        return FindCheapest(all.Where(c => c.AllowsBackground && (usedPaidProvider || ModelRanking.IsFree(c))));
    }

    /// <summary>Returns the named provider, or null if it is unavailable.</summary>
    public async Task<ProviderCandidate?> FindAvailableAsync(
        string name,
        string session,
        CancellationToken cancellationToken
    ) =>
        (await chain.GetOrderedAsync([name], session, cancellationToken))
            is [{ Client: not null, Card: not null } first, ..]
        && first.Name == name
            ? ProviderCandidate.From(first)
            : null;

    /// <summary>Says why a hosted model was skipped for background work.</summary>
    public static string DescribeMissingConsent(string model) =>
        $"{model} is a hosted model and is not used in the background. An administrator can allow that under Settings → Models.";

    /// <summary>Returns the message of a failed model call. A viewer is not shown the amounts of a spending cap.</summary>
    public static string DescribeError(ProviderException error, Role role) =>
        error.Kind is ProviderErrorKind.Budget && role < Role.Operator
            ? $"{error.Provider} is currently unavailable."
            : error.Message;

    public static ProviderCandidate? FindCheapest(IEnumerable<ProviderChainEntry> all) =>
        all.Where(c => c is { Client: not null, Card: not null })
            .OrderByDescending(c => c.Card!.Price.IsKnown)
            .ThenBy(c => c.Card!.Price.GetCostMicros(new(1_000, 0, 0, 100)))
            .Select(ProviderCandidate.From)
            .FirstOrDefault();
}
