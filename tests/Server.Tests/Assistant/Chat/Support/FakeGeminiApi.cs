using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The rules and the stream format of Gemini's own API.</summary>
internal static class FakeGeminiApi
{
    public const string InvalidKey =
        """{"error":{"code":400,"message":"API key not valid.","status":"INVALID_ARGUMENT","details":[{"reason":"API_KEY_INVALID"}]}}""";

    /// <summary>Returns the error message of HTTP 400, or null.</summary>
    public static string? Validate(LlmRequest request)
    {
        var isGemini3 = request.Path.StartsWith("/v1beta/models/gemini-3", StringComparison.Ordinal);
        var thinking = request.Body["generationConfig"]?["thinkingConfig"];
        var turns = request.Body["contents"]!
            .AsArray()
            .Select(content => content!["parts"] as JsonArray ?? [])
            .ToList();
        var calls = turns.Select(parts => parts.Where(part => part!["functionCall"] is not null).ToList()).ToList();
        var responses = turns.Select(parts => parts.Count(part => part!["functionResponse"]?["name"] is not null));
        (bool IsBroken, string Error)[] rules =
        [
            (isGemini3 && (int?)thinking?["thinkingBudget"] is 0, "Request contains an invalid argument."),
            (!isGemini3 && thinking?["thinkingLevel"] is not null, "Thinking level is not supported for this model."),
            (turns.Exists(parts => parts.Count == 0), "contents.parts must not be empty."),
            (
                isGemini3 && calls.Exists(parts => parts.Count > 0 && parts[0]!["thoughtSignature"] is null),
                "Function call is missing a thought_signature."
            ),
            (
                !calls.Select(parts => parts.Count).Prepend(0).SequenceEqual(responses.Append(0)),
                "Each function call needs a named response in the next turn."
            ),
            (
                request.Body["toolConfig"] is not null && request.Body["tools"] is null,
                "Function calling config is set without function_declarations."
            ),
        ];
        return Array.Find(rules, rule => rule.IsBroken).Error;
    }

    /// <summary>The signature of a thinking block is sent with the next call. Calls have no IDs.</summary>
    public static IEnumerable<JsonObject> Encode(LlmReply reply)
    {
        string? signature = null;
        foreach (var block in reply.Blocks)
        {
            if (block is LlmBlock.Thinking thinking)
            {
                signature = Convert.ToBase64String(Encoding.UTF8.GetBytes(thinking.Signature));
            }
            else if (block is LlmBlock.Output output)
            {
                yield return CreateChunk(new() { ["text"] = output.Text }, null);
            }
            else if (block is LlmBlock.ToolCall call)
            {
                var function = new JsonObject { ["name"] = call.Name, ["args"] = JsonNode.Parse(call.Arguments) };
                yield return CreateChunk(new() { ["functionCall"] = function, ["thoughtSignature"] = signature }, null);
                signature = null;
            }
        }

        var last = CreateChunk(new() { ["text"] = "" }, reply.StopReason ?? "STOP");
        last["usageMetadata"] = JsonNode.Parse(
            """{"promptTokenCount":1120,"cachedContentTokenCount":1000,"candidatesTokenCount":10,"thoughtsTokenCount":40,"totalTokenCount":1170}"""
        );
        yield return last;
    }

    private static JsonObject CreateChunk(JsonObject part, string? finish)
    {
        var content = new JsonObject { ["role"] = "model", ["parts"] = new JsonArray(part) };
        return new()
        {
            ["candidates"] = new JsonArray(new JsonObject { ["content"] = content, ["finishReason"] = finish }),
        };
    }
}
