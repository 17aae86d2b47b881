using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Providers;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>The models to try in order, including unavailable ones, and the reason to show to the user.</summary>
internal sealed record ModelRoute(IReadOnlyList<ProviderChainEntry> Models, string Reason);

/// <summary>Orders the models for one conversation.</summary>
/// <param name="models">All configured models.</param>
/// <param name="usedProviders">The providers that have answered in the conversation.</param>
internal sealed class ModelRouter(IReadOnlyList<ProviderChainEntry> models, IEnumerable<string> usedProviders)
{
    private readonly bool _staysFree = IsOnlyFree(models, usedProviders.Except([RuleBasedChatClient.Name]));

    /// <summary>
    /// The models that may read the conversation, strongest first. No provider reports a model's strength, so its price
    /// and then its context size stand in for it.
    /// </summary>
    public IEnumerable<ProviderChainEntry> ByStrength => SortByStrength(onlyFree: _staysFree);

    /// <param name="message">The user's message.</param>
    /// <param name="intent">The parser's interpretation of the message.</param>
    /// <param name="chosen">The provider that the user selected, if any.</param>
    /// <param name="followed">The provider of the answer that the message follows up on, if any.</param>
    public ModelRoute Route(Utterance message, Intent intent, string? chosen, string? followed)
    {
        var needsTools = MayNeedTools(message, intent);
        if (models.FirstOrDefault(model => model.Name == chosen) is { } selected)
        {
            var fallbacks = SortByStrength(onlyFree: IsFree(selected)).Where(IsSuitable);
            return new([.. fallbacks.Prepend(selected).Distinct()], "You selected this provider.");
        }

        var suitable = ByStrength.Where(IsSuitable).ToList();
        if (suitable.Find(model => model.Name == followed && model.SkipReason is null) is { } previous)
        {
            return new([.. suitable.Prepend(previous).Distinct()], "The message follows up on this model's answer.");
        }

        return new(
            suitable,
            _staysFree
                ? "This conversation has used only free models, so it is not sent to a paid one unless you select it."
                : "The strongest available model answers."
        );

        bool IsSuitable(ProviderChainEntry model) => !needsTools || CallsTools(model);
    }

    // A model without tools would invent its answer, so it gets only messages about something that Jarvis does not know.
    private static bool MayNeedTools(Utterance message, Intent intent) =>
        message.NamedResources.Count > 0
        || message.SentenceType is SentenceType.Request
        || intent is not (Intent.Unrecognized { Partial: null or Intent.Unrecognized } or Intent.Greeting);

    private static bool IsOnlyFree(IReadOnlyList<ProviderChainEntry> models, IEnumerable<string> names) =>
        names.ToList() is { Count: > 0 } used
        && used.TrueForAll(name => models.Any(model => model.Name == name && IsFree(model)));

    private static bool IsFree(ProviderChainEntry model) => model.Card is { Price.IsFree: true };

    private static bool CallsTools(ProviderChainEntry model) => model.Card is not { CallsTools: false };

    private IEnumerable<ProviderChainEntry> SortByStrength(bool onlyFree) =>
        models
            .Where(model => !onlyFree || IsFree(model))
            .OrderByDescending(CallsTools)
            .ThenBy(IsFree)
            .ThenByDescending(model => model.Card?.Price.Output)
            .ThenByDescending(model => model.Card?.ContextTokens);
}
