using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>
/// Rewrites the stream chunks of OpenAI-compatible servers into what OpenAI's SDK can parse. The SDK throws on an empty or unknown
/// finish reason, on null numbers and on arguments sent as an object, and it ignores errors within a stream.
/// </summary>
internal sealed class ChunkNormalizer(HttpMessageHandler inner) : DelegatingHandler(inner)
{
    public static ReadOnlySpan<byte> FinishReasonPath => "$.finish_reason"u8;

    public static ReadOnlySpan<byte> ReasoningDetailsPath => "$.reasoning_details"u8;

    /// <summary>The name of the field in which the server sent the chunk's reasoning.</summary>
    public static ReadOnlySpan<byte> ReasoningFieldPath => "$.reasoning_field"u8;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var response = await base.SendAsync(request, cancellationToken);
        response.Content = new StreamContent(
            new NormalizedStream(await response.Content.ReadAsStreamAsync(cancellationToken))
        );
        return response;
    }

    private static string Normalize(string data)
    {
        if (data == "[DONE]" || JsonNode.Parse(data) is not JsonObject chunk)
        {
            return data;
        }

        // Some servers report an error and then end the stream as if the answer were complete.
        if (chunk["error"] is not null)
        {
            throw new InvalidDataException(
                "The model server reported an error in the response stream. Check that server's log."
            );
        }

        var choice = chunk["choices"] is JsonArray and [JsonObject first, ..] ? first : [];
        var delta = Take(choice, "delta") as JsonObject ?? [];
        var details = Take(delta, "reasoning_details");
        var finish = Take(choice, "finish_reason");
        var reasoningField = PlainReasoning.Fields.FirstOrDefault(field => delta[field]?.ToString().Length > 0);
        if (reasoningField is not null)
        {
            delta[PlainReasoning.ContentField] = Take(delta, reasoningField);
        }

        delta.Remove("role");
        foreach (var (position, call) in (delta["tool_calls"] as JsonArray ?? []).OfType<JsonObject>().Index())
        {
            call.Remove("type");
            call["index"] ??= position;
            var function = call["function"] ??= new JsonObject();
            if (function["arguments"] is JsonObject arguments)
            {
                // A JsonObject that was never accessed is written from its source, so duplicate keys still reach the gate.
                function["arguments"] = arguments.ToJsonString();
            }
        }

        var normalized = new JsonObject
        {
            ["choices"] = new JsonArray(new JsonObject { ["delta"] = delta }),
            ["reasoning_field"] = reasoningField,
            ["usage"] = Take(chunk, "usage"),
            ["finish_reason"] = finish?.ToString() is { Length: > 0 } ? finish : null,
        };
        RemoveNulls(normalized);
        if (details is not null)
        {
            normalized["reasoning_details"] = details;
        }

        return normalized.ToJsonString();
    }

    private static JsonNode? Take(JsonObject parent, string name)
    {
        var value = parent[name];
        parent.Remove(name);
        return value;
    }

    private static void RemoveNulls(JsonNode? node)
    {
        if (node is JsonArray items)
        {
            foreach (var item in items)
            {
                RemoveNulls(item);
            }
        }
        else if (node is JsonObject fields)
        {
            foreach (var (name, value) in fields.ToList())
            {
                if (value is null)
                {
                    fields.Remove(name);
                }

                RemoveNulls(value);
            }
        }
    }

    private sealed class NormalizedStream(Stream inner) : AsyncReadOnlyStream(inner)
    {
        private IAsyncEnumerator<SseItem<string>>? _events;
        private ReadOnlyMemory<byte> _pending;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            // The SDK passes the same token to every read.
            _events ??= SseParser.Create(Inner).EnumerateAsync(cancellationToken).GetAsyncEnumerator(cancellationToken);
            if (_pending.IsEmpty && await _events.MoveNextAsync())
            {
                _pending = Encoding.UTF8.GetBytes($"data: {Normalize(_events.Current.Data)}\n\n");
            }

            var count = Math.Min(buffer.Length, _pending.Length);
            _pending[..count].CopyTo(buffer);
            _pending = _pending[count..];
            return count;
        }
    }
}
