using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Replaces names and addresses with aliases in requests, and restores them in answers and tool calls. Signed
/// reasoning is sent back unchanged.
/// </summary>
internal sealed class PseudonymClient(IChatClient inner, string provider, PseudonymStore store) : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var history = messages as IReadOnlyList<ChatMessage> ?? [.. messages];
        var pseudonymizer = await GetPseudonymizerAsync(history, cancellationToken);
        var pending = "";
        await foreach (
            var update in base.GetStreamingResponseAsync(
                [.. history.Select(m => Pseudonymize(pseudonymizer, m))],
                options,
                cancellationToken
            )
        )
        {
            var contents = new List<AIContent>();
            foreach (var content in update.Contents)
            {
                if (content is TextContent text)
                {
                    pending += text.Text;
                    Flush(Pseudonymizer.GetPartialAliasLength(pending));
                    continue;
                }

                Flush(0);
                contents.Add(
                    content is FunctionCallContent call ? RawArguments.Transform(call, pseudonymizer.Restore) : content
                );
            }

            if (update.FinishReason is not null)
            {
                Flush(0);
            }

            if (contents.Count == 0 && update.FinishReason is null)
            {
                continue;
            }

            update.Contents = contents;
            yield return update;

            void Flush(int holdBack)
            {
                if (pending.Length > holdBack)
                {
                    contents.Add(new TextContent(pseudonymizer.Restore(pending[..^holdBack])));
                }

                pending = pending[^holdBack..];
            }
        }
    }

    private async Task<Pseudonymizer> GetPseudonymizerAsync(
        IReadOnlyList<ChatMessage> history,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await store.GetPseudonymizerAsync(
                history.SelectMany(m => m.Contents).Select(GetText).OfType<string>(),
                cancellationToken
            );
        }
        catch (DbException e)
        {
            throw new ProviderException(
                provider,
                ProviderErrorKind.Refused,
                $"{provider} was skipped: it must not receive real names, and their aliases cannot be saved ({e.Message})."
            );
        }
    }

    private static string? GetText(AIContent content) =>
        content switch
        {
            TextContent text => text.Text,
            FunctionCallContent call => RawArguments.GetBytes(call) is { } raw
                ? Encoding.UTF8.GetString(raw.Span)
                : null,
            FunctionResultContent { Result: JsonElement { ValueKind: JsonValueKind.String } text } => text.GetString(),
            FunctionResultContent result => result.Result?.ToString(),
            _ => null,
        };

    // The system prompt contains no names, and providers cache it unchanged.
    private static ChatMessage Pseudonymize(Pseudonymizer pseudonymizer, ChatMessage message) =>
        message.Role == ChatRole.System
            ? message
            : new(
                message.Role,
                [
                    .. message.Contents.Select(content =>
                        content switch
                        {
                            TextContent text => new TextContent(pseudonymizer.Pseudonymize(text.Text)),
                            FunctionCallContent call => RawArguments.Transform(call, pseudonymizer.Pseudonymize),
                            FunctionResultContent result => new FunctionResultContent(
                                result.CallId,
                                pseudonymizer.Pseudonymize(GetText(result) ?? "")
                            ),
                            TextReasoningContent reasoning when PlainReasoning.GetField(reasoning) is not null =>
                                Pseudonymize(pseudonymizer, reasoning),
                            _ => content,
                        }
                    ),
                ]
            );

    // Reasoning is stored with its aliases. They are restored first, because a name can be a part of an alias.
    private static TextReasoningContent Pseudonymize(Pseudonymizer pseudonymizer, TextReasoningContent reasoning) =>
        new(pseudonymizer.Pseudonymize(pseudonymizer.Restore(reasoning.Text)))
        {
            ProtectedData = reasoning.ProtectedData,
            AdditionalProperties = reasoning.AdditionalProperties,
        };
}
