using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Sends reasoning back only to the model that produced it. A signed thinking block also needs everything before it to
/// be unchanged, because Anthropic rejects any other replay with HTTP 400. The prefix changes when results are
/// shortened, old turns are summarized or a name gets a new alias, so each block is stamped with a hash of the request
/// that produced it. <see cref="PlainReasoning"/> is valid after any prefix.
/// </summary>
internal sealed class ReasoningReplayClient(IChatClient inner, string origin) : StreamingClient(inner)
{
    private const string PrefixHash = "prefix_hash";
    private const string OriginHash = "origin_hash";

    // Hashed, because it is stored with the conversation and can contain the server's address.
    private readonly string _originHash = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(origin)));

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var (sent, requestHash) = RemoveInvalidReasoning(messages, options);
        await foreach (var update in base.GetStreamingResponseAsync(sent, options, cancellationToken))
        {
            if (!IsTextOnly(update))
            {
                foreach (var reasoning in update.Contents.OfType<TextReasoningContent>())
                {
                    (reasoning.AdditionalProperties ??= [])[PrefixHash] = requestHash;
                    reasoning.AdditionalProperties[OriginHash] = _originHash;
                }
            }

            yield return update;
        }
    }

    private (List<ChatMessage> Messages, string Hash) RemoveInvalidReasoning(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options
    )
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Append(hash, _originHash);
        foreach (var tool in (options?.Tools ?? []).OfType<AIFunctionDeclaration>())
        {
            Append(hash, tool.Name);
            Append(hash, tool.Description);
            Append(hash, JsonMarshal.GetRawUtf8Value(tool.JsonSchema));
        }

        List<ChatMessage> sent = [];
        foreach (var message in messages)
        {
            var filtered = message;
            if (message.Contents.Any(content => content is TextReasoningContent))
            {
                var prefix = Convert.ToHexString(hash.GetCurrentHash());
                var contents = message.Contents.Select(content => GetReplayable(content, prefix));
                filtered = new(message.Role, [.. contents.OfType<AIContent>()]);
            }

            sent.Add(filtered);
            Append(hash, filtered.Role.Value);
            foreach (var content in filtered.Contents)
            {
                Append(hash, content);
            }
        }

        return (sent, Convert.ToHexString(hash.GetCurrentHash()));
    }

    /// <summary>Returns the content as it may be sent after this prefix, or null if it must be left out.</summary>
    private AIContent? GetReplayable(AIContent content, string prefix)
    {
        if (content is not TextReasoningContent reasoning)
        {
            return content;
        }

        if (!string.IsNullOrEmpty(reasoning.ProtectedData) && GetStamp(reasoning, PrefixHash) == prefix)
        {
            return reasoning;
        }

        return GetStamp(reasoning, OriginHash) == _originHash && PlainReasoning.GetField(reasoning) is { } field
            ? PlainReasoning.Create(reasoning.Text, field)
            : null;
    }

    private static string? GetStamp(TextReasoningContent reasoning, string key) =>
        reasoning.AdditionalProperties?.GetValueOrDefault(key)?.ToString();

    private static void Append(IncrementalHash hash, AIContent content)
    {
        switch (content)
        {
            case TextContent text:
                Append(hash, text.Text);
                break;
            case TextReasoningContent reasoning:
                Append(hash, reasoning.ProtectedData);
                break;
            case DataContent data:
                Append(hash, data.Data.Span);
                break;
            case FunctionCallContent call:
                Append(hash, call.CallId);
                Append(hash, call.Name);
                Append(hash, RawArguments.GetBytes(call).GetValueOrDefault().Span);
                break;
            case FunctionResultContent result:
                Append(hash, result.CallId);
                Append(hash, result.Result?.ToString());
                break;
        }
    }

    private static void Append(IncrementalHash hash, string? text) =>
        Append(hash, MemoryMarshal.AsBytes(text.AsSpan()));

    private static void Append(IncrementalHash hash, ReadOnlySpan<byte> bytes)
    {
        hash.AppendData(BitConverter.GetBytes(bytes.Length));
        hash.AppendData(bytes);
    }
}
