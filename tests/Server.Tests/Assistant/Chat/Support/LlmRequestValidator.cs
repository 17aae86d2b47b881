using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>
/// Rejects the requests that the real APIs reject with HTTP 400. Each method returns the vendor's error message, or
/// null.
/// </summary>
internal sealed partial class LlmRequestValidator
{
    // Issued thinking blocks by signature or data, and signatures by the call that accompanied them.
    private readonly ConcurrentDictionary<string, string> _thinkingBySignature = new();
    private readonly ConcurrentDictionary<string, string> _signatureByCall = new();

    // The request that produced each thinking block, by signature.
    private readonly ConcurrentDictionary<string, string> _prefixes = new();

    public void RecordReply(LlmReply reply, JsonObject request)
    {
        foreach (var thinking in reply.Blocks.OfType<LlmBlock.Thinking>())
        {
            _thinkingBySignature[thinking.Signature] = thinking.Text;
            _prefixes[thinking.Signature] = GetPrefix(request, int.MaxValue);
        }

        foreach (var hidden in reply.Blocks.OfType<LlmBlock.RedactedThinking>())
        {
            _thinkingBySignature[hidden.Data] = "";
            _prefixes[hidden.Data] = GetPrefix(request, int.MaxValue);
        }

        if (reply.Blocks.OfType<LlmBlock.Thinking>().FirstOrDefault() is { } first)
        {
            foreach (var call in reply.Blocks.OfType<LlmBlock.ToolCall>())
            {
                _signatureByCall[call.Id] = first.Signature;
            }
        }
    }

    public string? ValidateAnthropic(JsonObject body, IHeaderDictionary headers)
    {
        if (headers["anthropic-version"].Count != 1)
        {
            return "anthropic-version: header is required";
        }

        if (Text(body["model"]) is null)
        {
            return "model: Field required";
        }

        if (Number(body["max_tokens"]) is not > 0)
        {
            return "max_tokens: Field required";
        }

        if (body["messages"] is not JsonArray { Count: > 0 } messages)
        {
            return "messages: at least one message is required";
        }

        if (Text(messages[0]?["role"]) != "user")
        {
            return "messages: first message must use the \"user\" role";
        }

        if (
            (Text(body["model"]), Text(body["thinking"]?["type"]))
            is
                ("claude-sonnet-5-5", "disabled")
                or
                ("claude-sonnet-5-6" or "claude-opus-5-5" or "claude-opus-5-6", "disabled" or "between_tools")
        )
        {
            return $"\"thinking.type.{body["thinking"]?["type"]}\" is not supported for this model.";
        }

        if (CountCacheMarks(body) > 4)
        {
            return "A maximum of 4 blocks with cache_control may be provided";
        }

        if (ValidateTools(body["tools"], t => t, "input_schema") is { } badTool)
        {
            return badTool;
        }

        if (
            !messages.SelectMany(GetBlocks).All(b => Text(b["type"]) is not ("tool_use" or "tool_result"))
            && body["tools"] is null
        )
        {
            return "tools: must be defined when messages hold tool_use or tool_result blocks";
        }

        var ids = new HashSet<string>();
        var open = new HashSet<string>();
        foreach (var (i, message) in messages.Index())
        {
            if (Text(message?["role"]) is not ("user" or "assistant"))
            {
                return $"messages.{i}.role: must be \"user\" or \"assistant\"";
            }

            var blocks = GetBlocks(message).ToList();
            if (blocks.Count == 0)
            {
                return $"messages.{i}: content must not be empty";
            }

            var results = blocks
                .TakeWhile(b => Text(b["type"]) == "tool_result")
                .Select(b => Text(b["tool_use_id"]) ?? "")
                .ToList();
            if (blocks.Skip(results.Count).Any(b => Text(b["type"]) == "tool_result"))
            {
                return $"messages.{i}: tool_result blocks must come first";
            }

            if (!open.SetEquals(results) || results.Distinct().Count() != results.Count)
            {
                return $"messages.{i}: tool_use ids and tool_result blocks do not match: "
                    + $"[{string.Join(",", open)}] and [{string.Join(",", results)}]";
            }

            open.Clear();
            var prefix = new Lazy<string>(() => GetPrefix(body, i));
            foreach (var block in blocks)
            {
                if (ValidateBlock(block, Text(message?["role"]) == "assistant", blocks, prefix) is { } error)
                {
                    return $"messages.{i}: {error}";
                }

                if (Text(block["type"]) != "tool_use")
                {
                    continue;
                }

                if (!ids.Add(Text(block["id"])!))
                {
                    return $"messages.{i}: tool_use ids must be unique";
                }

                open.Add(Text(block["id"])!);
            }
        }

        return open.Count > 0 ? $"tool_use ids were found without tool_result blocks: {string.Join(",", open)}" : null;
    }

    public static string? ValidateOpenAi(JsonObject body)
    {
        if (Text(body["model"]) is null)
        {
            return "you must provide a model parameter";
        }

        if (FakeResponsesApi.AlwaysReasons(Text(body["model"])!) && body["tools"] is not null)
        {
            return Text(body["reasoning_effort"]) is "none"
                ? "'none' is not supported with this model."
                : "Function tools need reasoning_effort 'none' here. Use /v1/responses.";
        }

        if (Text(body["model"]) is "deepseek-flash" && Text(body["reasoning_effort"]) is "none")
        {
            return "reasoning_effort: unknown variant `none`";
        }

        if (Number(body["max_tokens"] ?? body["max_completion_tokens"]) is not > 0)
        {
            return "max_tokens is missing";
        }

        if (body["max_tokens"] is not null && body["max_completion_tokens"] is not null)
        {
            return "Setting 'max_tokens' and 'max_completion_tokens' at the same time is not supported";
        }

        if (
            body["stream"]?.GetValue<bool>() == true
            && body["stream_options"]?["include_usage"]?.GetValue<bool>() != true
        )
        {
            return "stream_options.include_usage is missing";
        }

        if (body["messages"] is not JsonArray { Count: > 0 } messages)
        {
            return "[] is too short - 'messages'";
        }

        if (ValidateTools(body["tools"], t => t["function"]!, "parameters") is { } badTool)
        {
            return badTool;
        }

        var ids = new HashSet<string>();
        var open = new HashSet<string>();
        foreach (var (i, message) in messages.Index())
        {
            var role = Text(message?["role"]);
            if (role is not ("system" or "user" or "assistant" or "tool"))
            {
                return $"messages.{i}.role '{role}' is not supported";
            }

            if (role == "tool")
            {
                if (!open.Remove(Text(message?["tool_call_id"]) ?? ""))
                {
                    return $"messages.{i}: a 'tool' message must follow its 'tool_calls'";
                }

                if (message?["content"] is null)
                {
                    return $"messages.{i}: content is missing";
                }

                continue;
            }

            if (open.Count > 0)
            {
                return $"an assistant message with 'tool_calls' must be followed by tool messages for: {string.Join(",", open)}";
            }

            if (role == "assistant" && message?["tool_calls"] is JsonArray calls)
            {
                foreach (var call in calls)
                {
                    if (Text(call?["id"]) is not { Length: > 0 } id || !ids.Add(id))
                    {
                        return $"messages.{i}: ids of tool_calls must be given and unique";
                    }

                    if (!NamePattern.IsMatch(Text(call?["function"]?["name"]) ?? ""))
                    {
                        return $"messages.{i}: a tool call's name does not match";
                    }

                    if (!IsObject(Text(call?["function"]?["arguments"])))
                    {
                        return $"messages.{i}: function.arguments must be an object as text";
                    }

                    open.Add(id);
                }
            }
            else if (message?["content"] is null)
            {
                return $"messages.{i}: content is missing";
            }
        }

        return open.Count > 0 ? $"'tool_calls' without tool messages: {string.Join(",", open)}" : null;
    }

    private string? ValidateBlock(JsonNode block, bool assistant, List<JsonNode> all, Lazy<string> prefix)
    {
        if (
            Text(block["signature"] ?? block["data"]) is { } signature
            && _prefixes.TryGetValue(signature, out var original)
            && original != prefix.Value
        )
        {
            return "Invalid `signature` in `thinking` block. The block is bound to a different conversation.";
        }

        switch (Text(block["type"]))
        {
            case "text":
                return string.IsNullOrWhiteSpace(Text(block["text"])) ? "text content blocks must be non-empty" : null;
            case "image" or "document":
                return assistant ? "images are for the user" : null;
            case "tool_result":
                return assistant ? "tool_result blocks are for the user" : null;
            case "tool_use":
                if (!assistant)
                {
                    return "tool_use blocks are for the assistant";
                }
                if (!NamePattern.IsMatch(Text(block["id"]) ?? "") || !NamePattern.IsMatch(Text(block["name"]) ?? ""))
                {
                    return "tool_use id and name must match ^[a-zA-Z0-9_-]+$";
                }
                if (block["input"] is not JsonObject)
                {
                    return "tool_use.input must be an object";
                }
                return
                    _signatureByCall.TryGetValue(Text(block["id"])!, out var callSignature)
                    && _prefixes[callSignature] == prefix.Value
                    && !all.Any(b => Text(b["signature"]) == callSignature)
                    ? "a tool_use that followed thinking must come with its thinking block"
                    : null;
            case "thinking":
                return
                    _thinkingBySignature.TryGetValue(Text(block["signature"]) ?? "", out var text)
                    && text == Text(block["thinking"])
                    ? null
                    : "Invalid `signature` in `thinking` block";
            case "redacted_thinking":
                return _thinkingBySignature.TryGetValue(Text(block["data"]) ?? "", out var hidden) && hidden.Length == 0
                    ? null
                    : "Invalid `data` in `redacted_thinking` block";
            default:
                return $"unknown block type {block["type"]}";
        }
    }

    /// <summary>What a thinking block is bound to: the system prompt, the tools and the earlier messages. Cache marks may move.</summary>
    private static string GetPrefix(JsonObject request, int messageCount)
    {
        JsonNode?[] parts = [request["system"], request["tools"], .. request["messages"]!.AsArray().Take(messageCount)];
        return string.Join('\n', parts.Select(part => WithoutCacheMarks(part)?.ToJsonString()));
    }

    private static JsonNode? WithoutCacheMarks(JsonNode? node) =>
        node switch
        {
            JsonObject fields => new JsonObject(
                fields
                    .Where(field => field.Key != "cache_control")
                    .OrderBy(field => field.Key, StringComparer.Ordinal)
                    .Select(field => KeyValuePair.Create(field.Key, WithoutCacheMarks(field.Value)))
            ),
            JsonArray items => new JsonArray([.. items.Select(WithoutCacheMarks)]),
            _ => node?.DeepClone(),
        };

    private static string? ValidateTools(JsonNode? tools, Func<JsonNode, JsonNode> getDefinition, string schema)
    {
        if (tools is not JsonArray list)
        {
            return null;
        }

        var names = list.Select(t => Text(getDefinition(t!)["name"]) ?? "").ToList();
        if (names.Find(n => !NamePattern.IsMatch(n)) is { } invalid)
        {
            return $"tools: the name '{invalid}' does not match";
        }

        if (names.Distinct().Count() != names.Count)
        {
            return "tools: names must be unique";
        }

        return list.All(t => Text(getDefinition(t!)[schema]?["type"]) == "object")
            ? null
            : $"tools: {schema}.type must be \"object\"";
    }

    private static int CountCacheMarks(JsonNode? node) =>
        node switch
        {
            JsonObject o => o.Sum(p =>
                (p.Key == "cache_control" && p.Value is not null ? 1 : 0) + CountCacheMarks(p.Value)
            ),
            JsonArray a => a.Sum(CountCacheMarks),
            _ => 0,
        };

    private static IEnumerable<JsonNode> GetBlocks(JsonNode? message) =>
        message?["content"] switch
        {
            JsonArray blocks => blocks.OfType<JsonNode>(),
            JsonValue text when Text(text) is { Length: > 0 } content =>
            [
                new JsonObject { ["type"] = "text", ["text"] = content },
            ],
            _ => [],
        };

    private static bool IsObject(string? json)
    {
        try
        {
            return json is not null && JsonNode.Parse(json) is JsonObject;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static string? Text(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue<string>(out var text) ? text : null;

    private static long? Number(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue<long>(out var number) ? number : null;

    [GeneratedRegex("^[a-zA-Z0-9_-]{1,64}$")]
    private static partial Regex NamePattern { get; }
}
