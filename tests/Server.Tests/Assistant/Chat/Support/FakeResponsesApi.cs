using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The rules and the stream format of OpenAI's Responses API. The models' limits follow the AI SDK's model catalog.</summary>
internal static class FakeResponsesApi
{
    /// <summary>Returns the error message of HTTP 400, or null.</summary>
    public static string? Validate(JsonObject body)
    {
        var model = $"{body["model"]}";
        var effort = $"{body["reasoning"]?["effort"]}";
        var reasons = !model.StartsWith("gpt-4", StringComparison.Ordinal);
        var input = body["input"]!.AsArray().OfType<JsonObject>().ToList();
        var tools = (body["tools"] as JsonArray ?? []).OfType<JsonObject>();
        (bool IsBroken, string Error)[] rules =
        [
            ((int?)body["max_output_tokens"] < 16, "max_output_tokens must be at least 16."),
            (effort is "none" && AlwaysReasons(model), "'none' is not supported with this model."),
            (effort.Length > 0 && !reasons, "'reasoning.effort' is not supported with this model."),
            (
                body["include"] is JsonArray { Count: > 0 } && !reasons,
                "Encrypted content is not supported with this model."
            ),
            (body["temperature"] is not null && reasons, "'temperature' is not supported with this model."),
            (tools.Any(tool => (bool?)tool["strict"] is not false), "A strict schema must require every property."),
            (
                OfType("reasoning").Any(item => item["id"] is null || item["encrypted_content"] is null),
                "A reasoning item needs its id and its encrypted content when store is false."
            ),
            (
                !GetCallIds("function_call").SequenceEqual(GetCallIds("function_call_output")),
                "Each function call needs one output."
            ),
        ];
        return Array.Find(rules, rule => rule.IsBroken).Error;

        IEnumerable<JsonObject> OfType(string type) => input.Where(item => $"{item["type"]}" == type);

        IEnumerable<string> GetCallIds(string type) => OfType(type).Select(item => $"{item["call_id"]}");
    }

    public static bool AlwaysReasons(string model) => model is "gpt-6.1-sol" or "gpt-6.2-sol" or "gpt-6-astra";

    public static IEnumerable<JsonObject> Encode(LlmReply reply)
    {
        yield return new() { ["type"] = "response.created", ["response"] = CreateResponse("in_progress") };
        foreach (var (index, block) in reply.Blocks.Index())
        {
            yield return CreateItemEvent("added", index, block);
            if (block is LlmBlock.Output output)
            {
                yield return new() { ["type"] = "response.output_text.delta", ["delta"] = output.Text };
            }

            yield return CreateItemEvent("done", index, block);
        }

        var status = reply.StopReason is null ? "completed" : "incomplete";
        var response = CreateResponse(status);
        response["incomplete_details"] = reply.StopReason is { } reason ? new JsonObject { ["reason"] = reason } : null;
        response["usage"] = JsonNode.Parse(
            """
            {"input_tokens":1120,"input_tokens_details":{"cached_tokens":1000,"cache_write_tokens":100},
             "output_tokens":50,"output_tokens_details":{"reasoning_tokens":40},"total_tokens":1170}
            """
        );
        yield return new() { ["type"] = $"response.{status}", ["response"] = response };
    }

    private static JsonObject CreateResponse(string status) =>
        new()
        {
            ["id"] = "resp_1",
            ["object"] = "response",
            ["created_at"] = 1,
            ["status"] = status,
            ["output"] = new JsonArray(),
        };

    private static JsonObject CreateItemEvent(string stage, int index, LlmBlock block)
    {
        JsonObject item = block switch
        {
            LlmBlock.ToolCall call => new()
            {
                ["type"] = "function_call",
                ["call_id"] = call.Id,
                ["name"] = call.Name,
                ["arguments"] = call.Arguments,
            },
            LlmBlock.Thinking thinking => new()
            {
                ["type"] = "reasoning",
                ["summary"] = new JsonArray(),
                ["encrypted_content"] = thinking.Signature,
            },
            _ => new()
            {
                ["type"] = "message",
                ["role"] = "assistant",
                ["content"] = new JsonArray(),
            },
        };
        item["id"] = $"item_{index}";
        return new()
        {
            ["type"] = $"response.output_item.{stage}",
            ["output_index"] = index,
            ["item"] = item,
        };
    }
}
