using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using Jarvis.Server.Assistant.Providers;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Prompting;

/// <summary>
/// Fits a conversation into a model's context window. The newest messages have priority, tool results are truncated
/// before messages are dropped, and a question is always sent with its tool calls.
/// </summary>
internal static class ContextBudget
{
    private const double CharactersPerToken = 3.2;
    private const double MaxResultShare = 0.15;
    private const double TotalResultsShare = 0.8;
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
    /// Truncates tool results: those of earlier turns to a short excerpt, and those of the current turn so that all of
    /// them fit.
    /// </summary>
    public static IReadOnlyList<ChatMessage> TruncateResults(
        IReadOnlyList<ChatMessage> history,
        ModelCard card,
        int budget
    )
    {
        var turnStart = FindTurnStart(history);
        var results = history.Skip(turnStart).Sum(m => m.Contents.Count(c => c is FunctionResultContent));
        var maxLength = Math.Max(
            ShortResultLength,
            (int)(
                Math.Min(card.ContextTokens * MaxResultShare, budget * TotalResultsShare / Math.Max(1, results))
                * CharactersPerToken
            )
        );
        return
        [
            .. history.Select(
                (m, i) =>
                    i >= turnStart
                        ? TruncateResults(m, maxLength)
                        : TruncateResults(WithoutReasoning(m), ShortResultLength)
            ),
        ];
    }

    /// <summary>Returns the messages to send.</summary>
    public static IReadOnlyList<ChatMessage> Fit(IReadOnlyList<ChatMessage> history, ModelCard card, int budget)
    {
        var turnStart = FindTurnStart(history);
        var truncated = TruncateResults(history, card, budget);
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

    // Thinking of finished turns is never sent again, so it must not count against the budget.
    private static ChatMessage WithoutReasoning(ChatMessage message) =>
        message.Contents.Any(c => c is TextReasoningContent)
            ? new(message.Role, [.. message.Contents.Where(c => c is not TextReasoningContent)])
            : message;

    private static ChatMessage TruncateResults(ChatMessage message, int maxLength) =>
        !message.Contents.Any(c => c is FunctionResultContent r && GetText(r).Length > maxLength)
            ? message
            : new(
                message.Role,
                [
                    .. message.Contents.Select(c =>
                        c is FunctionResultContent r && GetText(r).Length > maxLength
                            ? new FunctionResultContent(r.CallId, Truncate(GetText(r), r.CallId, maxLength))
                            : c
                    ),
                ]
            );

    private static string GetText(FunctionResultContent result) => result.Result?.ToString() ?? "";

    // Keeps the closing tag of untrusted text, or everything after it would appear untrusted too. The full result stays
    // in the history.
    private static string Truncate(string text, string callId, int maxLength)
    {
        var closingTagIndex = text.StartsWith("<outside ", StringComparison.Ordinal)
            ? text.LastIndexOf("\n</outside ", StringComparison.Ordinal)
            : -1;
        var closingTag = closingTagIndex < 0 ? "" : text[closingTagIndex..];
        var length = Math.Min(maxLength, closingTagIndex < 0 ? text.Length : closingTagIndex);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{text[..length]}{closingTag}\n(truncated from {text.Length} characters; "
                + $"call {ToolDeclarations.ReadMore} with handle {callId} and offset {length} for more)"
        );
    }
}
