using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent.Providers;

/// <summary>Stands before a vendor's API. Text flows on as it comes; calls are held until the vendor has said how the turn
/// ended, and come with the bytes that were sent. What breaks off before that throws.</summary>
internal sealed class WholeTurn(string provider, ModelCard model, IChatClient inner) : StreamingClient(inner)
{
    internal const string CacheWrites = "cache_write_tokens";

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var parts = new TurnParts();
        await using var updates = base.GetStreamingResponseAsync(
                [.. messages.Select(Plain)],
                Sorted(options),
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
                // What the vendor wrote is not repeated, for it may quote what was sent.
                throw Ours(e)
                    ?? new ProviderException(
                        provider,
                        Trouble.Cut,
                        $"{provider}'s answer broke off or was not of its protocol ({e.GetType().Name})."
                    );
            }

            var last = updates.Current;
            if (last.RawRepresentation is ChatChunk chunk)
            {
                parts.Add(chunk);
            }

            var flowing = last.Contents is [TextContent { Text.Length: > 0 }]
                ? last.Contents
                : [.. last.Contents.Where(c => c is TextContent { Text.Length: > 0 } or TextReasoningContent)];
            if (flowing.Count > 0)
            {
                yield return last.RawRepresentation is null ? last : new(ChatRole.Assistant, flowing);
            }
        }

        if (parts.Finish is null)
        {
            throw new ProviderException(provider, Trouble.Cut, $"{provider}'s answer broke off before its end.");
        }

        List<AIContent> rest = [.. parts.Calls(options?.Tools ?? [])];
        if (parts.Tokens is { } tokens)
        {
            rest.Add(new UsageContent(Details(tokens)));
        }

        yield return new(ChatRole.Assistant, rest) { FinishReason = parts.Finish };
    }

    /// <summary>Ours, however deep it was wrapped.</summary>
    private static Exception? Ours(Exception? e)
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

    private static UsageDetails Details(Tokens tokens) =>
        new()
        {
            InputTokenCount = tokens.Input,
            CachedInputTokenCount = tokens.CacheRead,
            OutputTokenCount = tokens.Output,
            TotalTokenCount = tokens.Input + tokens.Output,
            AdditionalCounts = new() { [CacheWrites] = tokens.CacheWrite },
        };

    // The order of tools is part of the prefix that providers keep in their caches.
    private ChatOptions Sorted(ChatOptions? options)
    {
        var sorted = options?.Clone() ?? new();
        sorted.MaxOutputTokens ??= model.MaxOutputTokens;
        sorted.Tools =
            model.CallsTools && sorted.Tools is { Count: > 0 } tools
                ? IsSorted(tools)
                    ? tools
                    : [.. tools.OrderBy(t => t.Name, StringComparer.Ordinal)]
                : null;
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

    // A result that was stored and read again is a JSON element, which would be quoted once more.
    private static ChatMessage Plain(ChatMessage message) =>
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
