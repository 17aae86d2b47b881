namespace Jarvis.Integrations.LanguageModels;

/// <summary>Ranks the models for one conversation.</summary>
/// <param name="models">All configured models.</param>
/// <param name="usedProviders">The providers that have answered in the conversation.</param>
internal sealed class ModelRanking(IReadOnlyList<ProviderChainEntry> models, IEnumerable<string> usedProviders)
{
    /// <summary>Whether the conversation has used only free models, and so is not sent to a paid one.</summary>
    public bool StaysFree { get; } = IsOnlyFree(models, usedProviders.Except([ProviderCandidate.BuiltInName]));

    /// <summary>
    /// The models that may read the conversation, strongest first. No provider reports a model's strength, so its price
    /// and then its context size are used instead.
    /// </summary>
    public IEnumerable<ProviderChainEntry> ByStrength => SortByStrength(onlyFree: StaysFree);

    public static bool IsFree(ProviderChainEntry model) => model.Card is { Price.IsFree: true };

    public static bool CallsTools(ProviderChainEntry model) => model.Card is not { CallsTools: false };

    public IEnumerable<ProviderChainEntry> SortByStrength(bool onlyFree) =>
        models
            .Where(model => !onlyFree || IsFree(model))
            .OrderByDescending(CallsTools)
            .ThenBy(IsFree)
            .ThenByDescending(model => model.Card?.Price.Output)
            .ThenByDescending(model => model.Card?.ContextTokens);

    private static bool IsOnlyFree(IReadOnlyList<ProviderChainEntry> models, IEnumerable<string> names) =>
        names.ToList() is { Count: > 0 } used
        && used.TrueForAll(name => models.Any(model => model.Name == name && IsFree(model)));
}
