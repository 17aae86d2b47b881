using System.Text.Json.Nodes;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Rewrites the stream chunks of OpenAI-compatible servers into what OpenAI's SDK can parse. The SDK throws on an empty or unknown
/// finish reason, on null numbers and on arguments sent as an object.
/// </summary>
internal static class ChunkNormalizer
{
    public static ReadOnlySpan<byte> FinishReasonPath => "$.finish_reason"u8;

    public static ReadOnlySpan<byte> ReasoningDetailsPath => "$.reasoning_details"u8;

    /// <summary>The name of the field in which the server sent the chunk's reasoning.</summary>
    public static ReadOnlySpan<byte> ReasoningFieldPath => "$.reasoning_field"u8;

    public static string Normalize(string data)
    {
        if (data == "[DONE]" || JsonNode.Parse(data) is not JsonObject chunk)
        {
            return data;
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
}
