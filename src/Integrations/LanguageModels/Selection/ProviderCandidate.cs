using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// A chat client that can answer a turn: a provider's model, or the built-in assistant, which has no model card.
/// </summary>
internal sealed record ProviderCandidate(string Name, IChatClient Client, ModelCard? Card)
{
    /// <summary>The provider name of the built-in assistant.</summary>
    public const string BuiltInName = "built-in";

    /// <inheritdoc cref="ModelProvider.AllowsBackground"/>
    public bool AllowsBackground { get; init; } = Card is null;

    /// <inheritdoc cref="ModelProvider.FileRecipient"/>
    public FileRecipient? FileRecipient { get; init; }

    /// <summary>Returns the candidate for an available model.</summary>
    public static ProviderCandidate From(ProviderChainEntry entry) =>
        new(entry.Name, entry.Client!, entry.Card)
        {
            AllowsBackground = entry.AllowsBackground,
            FileRecipient = entry.FileRecipient,
        };
}
