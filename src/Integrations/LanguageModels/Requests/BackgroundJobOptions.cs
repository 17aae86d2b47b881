using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Request options for summaries, notes and image descriptions.</summary>
internal static class BackgroundJobOptions
{
    private const int ThinkingTokens = 2_048;

    /// <summary>Turns thinking off. Some models think anyway, so the limit leaves room for that.</summary>
    public static ChatOptions Create(ModelCard? card, int answerTokens) =>
        new()
        {
            MaxOutputTokens = Math.Clamp(card?.MaxOutputTokens ?? 0, answerTokens, answerTokens + ThinkingTokens),
            Reasoning = new() { Effort = ReasoningEffort.None },
        };
}
