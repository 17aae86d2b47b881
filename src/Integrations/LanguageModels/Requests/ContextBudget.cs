using System.Runtime.InteropServices;
using System.Text.Json;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Fits a conversation into a model's context window. The newest messages have priority, tool results stay whole while
/// they fit and are shortened before messages are dropped, and a question is always sent with its tool calls.
/// </summary>
internal static class ContextBudget
{
    private const double CharactersPerToken = 3.2;
    private const double MaxResultShare = 0.15;
    private const double MaxProblemsShare = 0.25;
    private const double TotalResultsShare = 0.8;
    private const double ShorteningStepShare = 0.125;
    private const double ShrinkFactor = 0.9;
    private const int ShortResultLength = 400;
    private const double ChunkShare = 0.1;
    private const int MaxChunkLength = 8_000;

    /// <summary>Estimates the token count, erring on the high side.</summary>
    public static int EstimateTokens(string text) => (int)Math.Ceiling(text.Length / CharactersPerToken);

    public static int EstimateTokens(ChatMessage message) =>
        4
        + message.Contents.Sum(c =>
            c switch
            {
                TextContent text => EstimateTokens(text.Text),
                TextReasoningContent reasoning => EstimateTokens(reasoning.Text)
                    + EstimateTokens(reasoning.ProtectedData ?? ""),
                FunctionCallContent call => 12
                    + EstimateTokens(call.Name)
                    + EstimateTokens(JsonSerializer.Serialize(call.Arguments, AIJsonUtilities.DefaultOptions)),
                FunctionResultContent result => 8 + EstimateTokens(result.Result?.ToString() ?? ""),
                _ => 100,
            }
        );

    public static int EstimateTokens(IEnumerable<AITool> tools) =>
        tools
            .OfType<AIFunctionDeclaration>()
            .Sum(t =>
                12
                + EstimateTokens(t.Name)
                + EstimateTokens(t.Description)
                + (int)Math.Ceiling(JsonMarshal.GetRawUtf8Value(t.JsonSchema).Length / CharactersPerToken)
            );

    /// <summary>The minimum token budget of the history, regardless of the prompt size.</summary>
    public static int GetMinHistoryTokens(ModelCard card) => card.ContextTokens / 4;

    /// <summary>
    /// The tokens left for the history after the system prompt, the tool declarations and the answer.
    /// </summary>
    public static int GetHistoryTokens(ModelCard card, SystemPromptParts systemPrompt, IReadOnlyList<AITool> tools) =>
        Math.Max(
            GetMinHistoryTokens(card),
            card.ContextTokens
                - systemPrompt.Tokens
                - (card.CallsTools ? EstimateTokens(tools) : 0)
                - Math.Min(card.MaxOutputTokens, card.ContextTokens / 4)
                - card.ContextTokens / 20
        );

    /// <summary>
    /// The number of characters of a result that a model can read in one call without further truncation.
    /// </summary>
    public static int GetChunkLength(ModelCard? card) =>
        card is null
            ? MaxChunkLength
            : Math.Min(MaxChunkLength, (int)(card.ContextTokens * ChunkShare * CharactersPerToken));

    /// <summary>
    /// Returns the history at its smallest: the results of all earlier turns are excerpts. Only if that does not fit is
    /// a summary needed.
    /// </summary>
    public static IReadOnlyList<ChatMessage> TruncateResults(
        IReadOnlyList<ChatMessage> history,
        ModelCard card,
        int budget
    )
    {
        var messages = FitCurrentTurn(WithoutEarlierReasoning(history), card, budget);
        ShortenOldest(messages, history, card, ..FindTurnStart(history), int.MaxValue);
        return messages;
    }

    /// <summary>Returns the messages to send.</summary>
    public static IReadOnlyList<ChatMessage> Fit(IReadOnlyList<ChatMessage> history, ModelCard card, int budget)
    {
        var turnStart = FindTurnStart(history);
        // Some providers want their earlier reasoning back. It is the first thing to go when space is short.
        var keepsReasoning = history.Sum(EstimateTokens) <= budget;
        var truncated = FitCurrentTurn(keepsReasoning ? history : WithoutEarlierReasoning(history), card, budget);
        // Shortening a result discards the prompt cache after it. Freeing space in large steps keeps the same results
        // short for many turns.
        var step = Math.Max(1, (int)(card.ContextTokens * ShorteningStepShare));
        var steps = (int)Math.Ceiling((double)(truncated.Sum(EstimateTokens) - budget) / step);
        ShortenOldest(truncated, history, card, ..turnStart, steps * step);

        var from = truncated.Count;
        var sum = 0;
        for (var index = truncated.Count - 1; index >= 0; index--)
        {
            sum += EstimateTokens(truncated[index]);
            // The current turn is always sent, even if it exceeds the budget.
            if (sum > budget && index < turnStart)
            {
                break;
            }

            // The history must start at a user message, because providers reject a result without its call.
            if (truncated[index].Role == ChatRole.User)
            {
                from = index;
            }
        }

        return [.. truncated.Skip(from)];
    }

    /// <summary>Returns the index of the user message that started the current turn.</summary>
    public static int FindTurnStart(IReadOnlyList<ChatMessage> history)
    {
        for (var index = history.Count - 1; index >= 0; index--)
        {
            if (history[index].Role == ChatRole.User)
            {
                return index;
            }
        }

        return 0;
    }

    private static IReadOnlyList<ChatMessage> WithoutEarlierReasoning(IReadOnlyList<ChatMessage> history)
    {
        var turnStart = FindTurnStart(history);
        return [.. history.Select((message, index) => index < turnStart ? WithoutReasoning(message) : message)];
    }

    private static ChatMessage WithoutReasoning(ChatMessage message) =>
        message.Contents.Any(c => c is TextReasoningContent)
            ? new(message.Role, [.. message.Contents.Where(c => c is not TextReasoningContent)])
            : message;

    /// <summary>Limits each result to its share of the context, and those of the current turn to the budget.</summary>
    private static List<ChatMessage> FitCurrentTurn(IReadOnlyList<ChatMessage> history, ModelCard card, int budget)
    {
        var turnStart = FindTurnStart(history);
        var maxLength = Math.Max(ShortResultLength, GetLength(card, MaxResultShare));
        var maxProblemsLength = GetLength(card, MaxProblemsShare);
        var messages = history.Select(message => Truncate(message, maxLength, maxProblemsLength)).ToList();
        var newest = messages.FindLastIndex(HasResults);
        if (newest < turnStart)
        {
            return messages;
        }

        var maxTokens = (int)(budget * TotalResultsShare);
        ShortenOldest(messages, history, card, turnStart..newest, CountTokens() - maxTokens);
        while (CountTokens() > maxTokens && maxLength > ShortResultLength)
        {
            maxLength = Math.Max(ShortResultLength, (int)(maxLength * ShrinkFactor));
            messages[newest] = Truncate(history[newest], maxLength, maxProblemsLength);
        }

        // The problems alone do not fit. A cut that says so is better than a request that the provider rejects.
        if (CountTokens() > budget)
        {
            var count = history.Skip(turnStart).Sum(m => m.Contents.Count(c => c is FunctionResultContent));
            var share = (int)(maxTokens * CharactersPerToken / count);
            for (var index = turnStart; index <= newest; index++)
            {
                messages[index] = Truncate(history[index], ShortResultLength, share);
            }
        }

        return messages;

        int CountTokens() => messages.Skip(turnStart).Where(HasResults).Sum(EstimateTokens);
    }

    /// <summary>Reduces the results in a range to excerpts, oldest first, until enough tokens are saved.</summary>
    private static void ShortenOldest(
        List<ChatMessage> messages,
        IReadOnlyList<ChatMessage> history,
        ModelCard card,
        Range range,
        int tokensToSave
    )
    {
        for (var index = range.Start.Value; index < range.End.Value && tokensToSave > 0; index++)
        {
            if (HasResults(history[index]))
            {
                var excerpt = Truncate(history[index], ShortResultLength, GetLength(card, MaxProblemsShare));
                tokensToSave -= EstimateTokens(messages[index]) - EstimateTokens(excerpt);
                messages[index] = excerpt;
            }
        }
    }

    private static int GetLength(ModelCard card, double share) =>
        (int)(card.ContextTokens * share * CharactersPerToken);

    private static bool HasResults(ChatMessage message) => message.Contents.Any(c => c is FunctionResultContent);

    // The full result stays in the history, for read_more.
    private static ChatMessage Truncate(ChatMessage message, int maxLength, int maxProblemsLength)
    {
        return HasResults(message) ? new(message.Role, [.. message.Contents.Select(TruncateContent)]) : message;

        AIContent TruncateContent(AIContent content) =>
            content is FunctionResultContent result
                ? new FunctionResultContent(
                    result.CallId,
                    ResultText.FromContent(result).Truncate(result.CallId, maxLength, maxProblemsLength)
                )
                : content;
    }
}
