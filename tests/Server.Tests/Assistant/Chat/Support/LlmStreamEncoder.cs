using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Encodes a scripted response in a vendor's streaming format.</summary>
internal static class LlmStreamEncoder
{
    private const int ChunkLength = 7;

    public static byte[] Encode(LlmReply reply, bool anthropic, string model) =>
        Encode(reply, anthropic ? ModelApi.Messages : ModelApi.ChatCompletions, model);

    public static byte[] Encode(LlmReply reply, ModelApi api, string model)
    {
        var events = api switch
        {
            ModelApi.Messages => Anthropic(reply, model),
            ModelApi.Responses => FakeResponsesApi.Encode(reply).Select(Event),
            ModelApi.Gemini => FakeGeminiApi.Encode(reply).Select(chunk => $"data: {chunk.ToJsonString()}\r\n\r\n"),
            _ => OpenAi(reply, model),
        };
        return Encoding.UTF8.GetBytes(reply.RawStream ?? string.Concat(events));
    }

    private static IEnumerable<string> Anthropic(LlmReply reply, string model)
    {
        yield return Event(
            new()
            {
                ["type"] = "message_start",
                ["message"] = new JsonObject
                {
                    ["id"] = "msg_1",
                    ["type"] = "message",
                    ["role"] = "assistant",
                    ["model"] = model,
                    ["content"] = new JsonArray(),
                    ["stop_reason"] = null,
                    ["stop_sequence"] = null,
                    ["usage"] = new JsonObject
                    {
                        ["input_tokens"] = 100,
                        ["cache_creation_input_tokens"] = 20,
                        ["cache_read_input_tokens"] = 1000,
                        ["output_tokens"] = 1,
                    },
                },
            }
        );
        yield return Event(new() { ["type"] = "ping" });
        foreach (var (index, block) in reply.Blocks.Index())
        {
            yield return Event(
                new()
                {
                    ["type"] = "content_block_start",
                    ["index"] = index,
                    ["content_block"] = Start(block),
                }
            );
            foreach (var delta in Deltas(block))
            {
                yield return Event(
                    new()
                    {
                        ["type"] = "content_block_delta",
                        ["index"] = index,
                        ["delta"] = delta,
                    }
                );
            }

            yield return Event(new() { ["type"] = "content_block_stop", ["index"] = index });
        }

        yield return Event(
            new()
            {
                ["type"] = "message_delta",
                ["delta"] = new JsonObject
                {
                    ["stop_reason"] = reply.StopReason
                        ?? (reply.Blocks.Any(b => b is LlmBlock.ToolCall) ? "tool_use" : "end_turn"),
                    ["stop_sequence"] = null,
                },
                ["usage"] = new JsonObject { ["output_tokens"] = 50 },
            }
        );
        yield return Event(new() { ["type"] = "message_stop" });
    }

    private static JsonObject Start(LlmBlock block) =>
        block switch
        {
            LlmBlock.Output => new() { ["type"] = "text", ["text"] = "" },
            LlmBlock.Thinking => new()
            {
                ["type"] = "thinking",
                ["thinking"] = "",
                ["signature"] = "",
            },
            LlmBlock.RedactedThinking hidden => new() { ["type"] = "redacted_thinking", ["data"] = hidden.Data },
            LlmBlock.ToolCall call => new()
            {
                ["type"] = "tool_use",
                ["id"] = call.Id,
                ["name"] = call.Name,
                ["input"] = new JsonObject(),
            },
            _ => throw new InvalidOperationException(),
        };

    private static IEnumerable<JsonObject> Deltas(LlmBlock block) =>
        block switch
        {
            LlmBlock.Output output => SplitIntoChunks(output.Text)
                .Select(p => new JsonObject { ["type"] = "text_delta", ["text"] = p }),
            LlmBlock.Thinking thinking => SplitIntoChunks(thinking.Text)
                .Select(p => new JsonObject { ["type"] = "thinking_delta", ["thinking"] = p })
                .Append(new() { ["type"] = "signature_delta", ["signature"] = thinking.Signature }),
            LlmBlock.ToolCall call => SplitIntoChunks(call.Arguments)
                .Select(p => new JsonObject { ["type"] = "input_json_delta", ["partial_json"] = p }),
            _ => [],
        };

    private static IEnumerable<string> OpenAi(LlmReply reply, string model)
    {
        yield return Chunk(model, new() { ["role"] = "assistant", ["content"] = "" });
        var calls = 0;
        foreach (var block in reply.Blocks)
        {
            if (block is LlmBlock.Output output)
            {
                foreach (var piece in SplitIntoChunks(output.Text))
                {
                    yield return Chunk(model, new() { ["content"] = piece });
                }
            }

            if (block is not LlmBlock.ToolCall call)
            {
                continue;
            }

            yield return Chunk(
                model,
                Call(
                    new()
                    {
                        ["index"] = calls,
                        ["id"] = call.Id,
                        ["type"] = "function",
                        ["function"] = new JsonObject { ["name"] = call.Name, ["arguments"] = "" },
                    }
                )
            );
            foreach (var piece in SplitIntoChunks(call.Arguments))
            {
                yield return Chunk(
                    model,
                    Call(
                        new()
                        {
                            ["index"] = calls,
                            ["function"] = new JsonObject { ["arguments"] = piece },
                        }
                    )
                );
            }

            calls++;
        }

        yield return Chunk(model, [], reply.StopReason ?? (calls > 0 ? "tool_calls" : "stop"));
        if (!reply.OmitsUsage)
        {
            var last = Envelope(model, []);
            last["usage"] = new JsonObject
            {
                ["prompt_tokens"] = 1120,
                ["completion_tokens"] = 50,
                ["total_tokens"] = 1170,
                ["prompt_tokens_details"] = new JsonObject { ["cached_tokens"] = 1000 },
            };
            yield return $"data: {last.ToJsonString()}\n\n";
        }

        yield return "data: [DONE]\n\n";
    }

    private static JsonObject Call(JsonObject call) => new() { ["tool_calls"] = new JsonArray(call) };

    private static string Chunk(string model, JsonObject delta, string? finish = null) =>
        $"data: {Envelope(model, [new JsonObject { ["index"] = 0, ["delta"] = delta, ["finish_reason"] = finish }]).ToJsonString()}\n\n";

    private static JsonObject Envelope(string model, JsonArray choices) =>
        new()
        {
            ["id"] = "cc-1",
            ["object"] = "chat.completion.chunk",
            ["created"] = 1,
            ["model"] = model,
            ["choices"] = choices,
        };

    private static string Event(JsonObject data) => $"event: {data["type"]}\ndata: {data.ToJsonString()}\n\n";

    private static IEnumerable<string> SplitIntoChunks(string text)
    {
        for (var i = 0; i < text.Length; i += ChunkLength)
        {
            yield return text.Substring(i, Math.Min(ChunkLength, text.Length - i));
        }
    }
}
