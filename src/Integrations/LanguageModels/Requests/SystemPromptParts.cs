using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// The two parts of the system prompt: fixed rules before the conversation, and the current state appended to the last
/// question. Everything before that question then matches the previous request, so providers and local models can use
/// their prompt cache.
/// </summary>
internal sealed record SystemPromptParts(string Rules, string CurrentState)
{
    public int Tokens => ContextBudget.EstimateTokens(Rules) + ContextBudget.EstimateTokens(CurrentState);

    /// <summary>Returns the messages to send: the history with both parts added.</summary>
    public IReadOnlyList<ChatMessage> ApplyTo(IReadOnlyList<ChatMessage> history)
    {
        List<ChatMessage> all = [new(ChatRole.System, Rules), .. history];
        var questionIndex = 1 + ContextBudget.FindTurnStart(history);
        if (questionIndex < all.Count)
        {
            all[questionIndex] = new(
                all[questionIndex].Role,
                [.. all[questionIndex].Contents, new TextContent(CurrentState)]
            );
        }

        return all;
    }
}
