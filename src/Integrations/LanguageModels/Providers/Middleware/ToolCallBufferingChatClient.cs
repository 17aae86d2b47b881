using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Streams text as it arrives, but buffers tool calls until the provider sends a finish reason and then emits them with
/// their raw arguments. Throws if the stream ends before that.
/// </summary>
internal sealed class ToolCallBufferingChatClient(string provider, ModelCard model, IChatClient inner)
    : StreamingClient(inner)
{
    internal const string CacheWriteTokensKey = "cache_write_tokens";
    internal const string BilledMicrosKey = "billed_micros";

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var accumulator = new ChatChunkAccumulator();
        await using var updates = base.GetStreamingResponseAsync(
                [.. messages.Select(UnwrapJsonResults)],
                WithSortedTools(options),
                cancellationToken
            )
            .GetAsyncEnumerator(cancellationToken);
        while (true)
        {
            try
            {
                if (!await updates.MoveNextAsync())
                {
                    break;
                }
            }
            catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
            {
                // Omit the original message, because it may quote the request.
                throw FindProviderException(e)
                    ?? new ProviderException(
                        provider,
                        ProviderErrorKind.Cut,
                        $"{provider}'s response was interrupted or malformed ({e.GetType().Name})."
                    );
            }

            var update = updates.Current;
            if (update.RawRepresentation is ChatChunk chunk)
            {
                accumulator.Add(chunk);
            }

            var streamable = update.Contents is [TextContent { Text.Length: > 0 }]
                ? update.Contents
                : [.. update.Contents.Where(c => c is TextContent { Text.Length: > 0 } or TextReasoningContent)];
            if (streamable.Count > 0)
            {
                yield return update.RawRepresentation is null ? update : new(ChatRole.Assistant, streamable);
            }
        }

        if (accumulator.Finish is null)
        {
            throw new ProviderException(
                provider,
                ProviderErrorKind.Cut,
                $"{provider}'s response was interrupted before it was complete."
            );
        }

        List<AIContent> finalContents = [.. accumulator.BuildCalls(options?.Tools ?? [])];
        if (accumulator.Tokens is { } tokenCounts)
        {
            finalContents.Add(new UsageContent(ToUsageDetails(tokenCounts)));
        }

        yield return new(ChatRole.Assistant, finalContents) { FinishReason = accumulator.Finish };
    }

    /// <summary>Finds a provider exception at any depth of inner exceptions.</summary>
    private static Exception? FindProviderException(Exception? e)
    {
        for (; e is not null; e = e.InnerException)
        {
            if (e is ProviderException)
            {
                return e;
            }
        }

        return null;
    }

    private static UsageDetails ToUsageDetails(TokenCounts tokenCounts) =>
        new()
        {
            InputTokenCount = tokenCounts.Input,
            CachedInputTokenCount = tokenCounts.CacheRead,
            OutputTokenCount = tokenCounts.Output,
            TotalTokenCount = tokenCounts.Input + tokenCounts.Output,
            AdditionalCounts = new()
            {
                [CacheWriteTokensKey] = tokenCounts.CacheWrite,
                [BilledMicrosKey] = tokenCounts.BilledMicros,
            },
        };

    // The tool order is part of the prompt prefix that providers cache.
    private ChatOptions WithSortedTools(ChatOptions? options)
    {
        var sorted = options?.Clone() ?? new();
        sorted.MaxOutputTokens ??= model.MaxOutputTokens;
        if (!model.CallsTools || sorted.Tools is not { Count: > 0 } tools)
        {
            sorted.Tools = null;
        }
        else if (!IsSorted(tools))
        {
            sorted.Tools = [.. tools.OrderBy(t => t.Name, StringComparer.Ordinal)];
        }

        return sorted;
    }

    private static bool IsSorted(IList<AITool> tools)
    {
        for (var i = 1; i < tools.Count; i++)
        {
            if (string.CompareOrdinal(tools[i - 1].Name, tools[i].Name) > 0)
            {
                return false;
            }
        }

        return true;
    }

    // A result that was loaded from the database is a JSON element, which would be quoted a second time.
    private static ChatMessage UnwrapJsonResults(ChatMessage message) =>
        !message.Contents.Any(c =>
            c is FunctionResultContent { Result: JsonElement { ValueKind: JsonValueKind.String } }
        )
            ? message
            : new(
                message.Role,
                [
                    .. message.Contents.Select(c =>
                        c
                            is FunctionResultContent
                            {
                                Result: JsonElement { ValueKind: JsonValueKind.String } text
                            } result
                            ? new FunctionResultContent(result.CallId, text.GetString())
                            : c
                    ),
                ]
            );
}
