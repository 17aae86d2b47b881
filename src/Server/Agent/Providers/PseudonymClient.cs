using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent.Providers;

/// <summary>Sends aliases in the place of names and addresses, and gives back the names in what is answered and called. What a model thinks
/// goes back as it came, for its provider signs it.</summary>
internal sealed class PseudonymClient(IChatClient inner, string provider, Pseudonyms pseudonyms)
    : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var said = messages as IReadOnlyList<ChatMessage> ?? [.. messages];
        var disguise = await DisguiseAsync(said, cancellationToken);
        var held = "";
        await foreach (
            var update in base.GetStreamingResponseAsync(
                [.. said.Select(m => Hidden(disguise, m))],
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
                    held += text.Text;
                    Tell(Disguise.Unfinished(held));
                    continue;
                }

                Tell(0);
                contents.Add(content is FunctionCallContent call ? RawArguments.Changed(call, disguise.Show) : content);
            }

            if (update.FinishReason is not null)
            {
                Tell(0);
            }

            if (contents.Count == 0 && update.FinishReason is null)
            {
                continue;
            }

            update.Contents = contents;
            yield return update;

            void Tell(int unfinished)
            {
                if (held.Length > unfinished)
                {
                    contents.Add(new TextContent(disguise.Show(held[..^unfinished])));
                }

                held = held[^unfinished..];
            }
        }
    }

    private async Task<Disguise> DisguiseAsync(IReadOnlyList<ChatMessage> said, CancellationToken cancellationToken)
    {
        try
        {
            return await pseudonyms.ForAsync(
                said.SelectMany(m => m.Contents).Select(TextOf).OfType<string>(),
                cancellationToken
            );
        }
        catch (SqliteException e)
        {
            throw new ProviderException(
                provider,
                Trouble.Refused,
                $"{provider} was not asked: names are kept from it, and what stands for them cannot be written down ({e.Message})."
            );
        }
    }

    private static string? TextOf(AIContent content) =>
        content switch
        {
            TextContent text => text.Text,
            FunctionCallContent call => RawArguments.Of(call) is { } raw ? Encoding.UTF8.GetString(raw.Span) : null,
            FunctionResultContent { Result: JsonElement { ValueKind: JsonValueKind.String } text } => text.GetString(),
            FunctionResultContent result => result.Result?.ToString(),
            _ => null,
        };

    // What the system says are rules: they name nothing here, and providers keep them as they are.
    private static ChatMessage Hidden(Disguise disguise, ChatMessage message) =>
        message.Role == ChatRole.System
            ? message
            : new(
                message.Role,
                [
                    .. message.Contents.Select(content =>
                        content switch
                        {
                            TextContent text => new TextContent(disguise.Hide(text.Text)),
                            FunctionCallContent call => RawArguments.Changed(call, disguise.Hide),
                            FunctionResultContent result => new FunctionResultContent(
                                result.CallId,
                                disguise.Hide(TextOf(result) ?? "")
                            ),
                            _ => content,
                        }
                    ),
                ]
            );
}
