using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Chat;

/// <summary>The models to try in order, including unavailable ones, and the reason to show to the user.</summary>
internal sealed record ModelRoute(IReadOnlyList<ProviderChainEntry> Models, string Reason);

/// <summary>Orders the models for one conversation.</summary>
/// <param name="models">All configured models.</param>
/// <param name="usedProviders">The providers that have answered in the conversation.</param>
internal sealed class ModelRouter(IReadOnlyList<ProviderChainEntry> models, IEnumerable<string> usedProviders)
{
    private readonly ModelRanking _ranking = new(models, usedProviders);

    /// <param name="message">The user's message.</param>
    /// <param name="intent">The parser's interpretation of the message.</param>
    /// <param name="chosen">The provider that the user selected, if any.</param>
    /// <param name="followed">The provider of the answer that the message follows up on, if any.</param>
    public ModelRoute Route(Utterance message, Intent intent, string? chosen, string? followed)
    {
        var needsTools = MayNeedTools(message, intent);
        if (models.FirstOrDefault(model => model.Name == chosen) is { } selected)
        {
            var fallbacks = _ranking.SortByStrength(onlyFree: ModelRanking.IsFree(selected)).Where(IsSuitable);
            return new([.. fallbacks.Prepend(selected).Distinct()], "You selected this provider.");
        }

        var suitable = _ranking.ByStrength.Where(IsSuitable).ToList();
        if (suitable.Find(model => model.Name == followed && model.SkipReason is null) is { } previous)
        {
            return new([.. suitable.Prepend(previous).Distinct()], "The message follows up on this model's answer.");
        }

        return new(
            suitable,
            _ranking.StaysFree
                ? "This conversation has used only free models, so it is not sent to a paid one unless you select it."
                : "The strongest available model answers."
        );

        bool IsSuitable(ProviderChainEntry model) => !needsTools || ModelRanking.CallsTools(model);
    }

    // A model without tools would invent its answer, so it gets only messages about something that Jarvis does not know.
    private static bool MayNeedTools(Utterance message, Intent intent) =>
        message.NamedResources.Count > 0
        || message.SentenceType is SentenceType.Request
        || intent
            is not (
                Intent.Unrecognized { Partial: null or Intent.Unrecognized, ResemblesTool: false }
                or Intent.Greeting
            );
}
