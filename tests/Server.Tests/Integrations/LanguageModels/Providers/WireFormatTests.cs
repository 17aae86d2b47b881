using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>
/// The requests sent to each provider API and the parsing of its responses. The fake rejects what the real API would
/// reject.
/// </summary>
public sealed class WireFormatTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static TheoryData<string> Vendors => ["Claude", "Qwen"];

    [Theory]
    [MemberData(nameof(Vendors))]
    public async Task Text_is_streamed_and_the_response_ends_with_its_usage(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("pve1 is well, Sir. Größe: 5 € 🙂")) { SendsSingleBytes = true });
        List<ChatResponseUpdate> updates = [];
        await foreach (
            var update in (await rig.GetClientAsync(name)).GetStreamingResponseAsync(
                [new(ChatRole.User, "how is pve1?")],
                ProviderRig.CreateToolOptions(),
                Cancellation
            )
        )
        {
            updates.Add(update);
        }

        Assert.True(updates.Count(u => u.Text.Length > 0) > 3);
        var response = updates.ToChatResponse();
        Assert.Equal("pve1 is well, Sir. Größe: 5 € 🙂", response.Text);
        Assert.Equal(ChatFinishReason.Stop, response.FinishReason);
        Assert.Single(response.Messages);
        Assert.Equal(
            (1120, 1000, 50),
            (response.Usage!.InputTokenCount, response.Usage.CachedInputTokenCount, response.Usage.OutputTokenCount)
        );
    }

    [Theory]
    [MemberData(nameof(Vendors))]
    public async Task A_conversation_with_calls_and_results_is_valid_over_several_rounds(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.Output("Let me look."),
                new LlmBlock.ToolCall("toolu_1", "get_node", """{"vmid":101}"""),
                new LlmBlock.ToolCall("toolu_2", "start_guest", "")
            ),
            new LlmReply(new LlmBlock.Output("Done.")),
            new LlmReply(new LlmBlock.Output("You are welcome."))
        );
        var client = await rig.GetClientAsync(name);
        List<ChatMessage> history = [new(ChatRole.System, "You are JARVIS."), new(ChatRole.User, "look")];
        var first = await client.GetResponseAsync(history, ProviderRig.CreateToolOptions(), Cancellation);
        Assert.Equal(ChatFinishReason.ToolCalls, first.FinishReason);
        history.AddRange(first.Messages);
        history.Add(
            new(
                ChatRole.Tool,
                [
                    new FunctionResultContent("toolu_1", """{"cpu":0.1}"""),
                    new FunctionResultContent("toolu_2", """{"status":"awaiting_approval"}"""),
                ]
            )
        );
        history = RoundTrip(history);
        history.AddRange(
            (await client.GetResponseAsync(history, ProviderRig.CreateToolOptions(), Cancellation)).Messages
        );
        history.Add(new(ChatRole.User, "thanks"));
        Assert.Equal(
            "You are welcome.",
            (await client.GetResponseAsync(history, ProviderRig.CreateToolOptions(), Cancellation)).Text
        );
        Assert.Contains(
            """{\u0022cpu\u0022:0.1}""",
            rig.Llm.Requests.ElementAt(1).Text.Replace("\\\"", "\\u0022", StringComparison.Ordinal),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("raw_arguments", rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Claude", "Qwen")]
    [InlineData("Qwen", "Claude")]
    public async Task A_conversation_can_continue_with_a_different_provider(string firstProvider, string secondProvider)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.Thinking("Hm.", "sig-1"), new LlmBlock.ToolCall("call 1:x", "get_node", "{"))
            {
                StopReason = firstProvider == "Claude" ? "max_tokens" : "length",
            },
            new LlmReply(new LlmBlock.Output("Yes."))
        );
        List<ChatMessage> history = [new(ChatRole.User, "look")];
        history.AddRange(
            (
                await (await rig.GetClientAsync(firstProvider)).GetResponseAsync(
                    history,
                    ProviderRig.CreateToolOptions(),
                    Cancellation
                )
            ).Messages
        );
        var call = history[^1].Contents.OfType<FunctionCallContent>().Single();
        Assert.Null(RawArguments.GetBytes(call));
        history.Add(new(ChatRole.Tool, [new FunctionResultContent(call.CallId, "it did not run")]));
        history = RoundTrip([
            .. history.Select(m => secondProvider == "Claude" ? m : new ChatMessage(m.Role, [.. m.Contents])),
        ]);
        Assert.Equal(
            "Yes.",
            (
                await (await rig.GetClientAsync(secondProvider)).GetResponseAsync(
                    history,
                    ProviderRig.CreateToolOptions(),
                    Cancellation
                )
            ).Text
        );
    }

    [Fact]
    public async Task Claude_gets_its_signed_thinking_back_after_it_was_stored()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.Thinking("First the node, then the rest.", "sig-abc"),
                new LlmBlock.Output("Looking."),
                new LlmBlock.ToolCall("toolu_1", "get_node", "{}")
            ),
            new LlmReply(new LlmBlock.Output("Fine."))
        );
        var client = await rig.GetClientAsync("Claude");
        List<ChatMessage> history = [new(ChatRole.User, "look")];
        history.AddRange(
            (await client.GetResponseAsync(history, ProviderRig.CreateToolOptions(), Cancellation)).Messages
        );
        history.Add(new(ChatRole.Tool, [new FunctionResultContent("toolu_1", "ok")]));
        Assert.Equal(
            "Fine.",
            (await client.GetResponseAsync(RoundTrip(history), ProviderRig.CreateToolOptions(), Cancellation)).Text
        );
        Assert.Contains("sig-abc", rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Vendors))]
    public async Task The_request_does_not_depend_on_the_order_of_tools(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("a")), new LlmReply(new LlmBlock.Output("b")));
        var client = await rig.GetClientAsync(name);
        ChatMessage[] messages = [new(ChatRole.System, "You are JARVIS."), new(ChatRole.User, "hi")];
        await client.GetResponseAsync(
            messages,
            ProviderRig.CreateToolOptions("b_tool", "a_tool", "c_tool"),
            Cancellation
        );
        await client.GetResponseAsync(
            messages,
            ProviderRig.CreateToolOptions("c_tool", "b_tool", "a_tool"),
            Cancellation
        );
        var texts = rig.Llm.Requests.Select(s => s.Text).ToList();
        Assert.Equal(texts[0], texts[1]);
        Assert.True(
            texts[0].IndexOf("a_tool", StringComparison.Ordinal) < texts[0].IndexOf("b_tool", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_Claude_request_has_cache_marks_and_the_output_limit()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Claude:MaxOutputTokens", "4000"));
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("a")));
        await (await rig.GetClientAsync("Claude")).GetResponseAsync(
            [
                new(ChatRole.System, [new TextContent("You are JARVIS."), new TextContent("It is noon.")]),
                new(ChatRole.User, "hi"),
            ],
            ProviderRig.CreateToolOptions(),
            Cancellation
        );
        var body = rig.Llm.Requests.Single().Body;
        Assert.Equal(4000, body["max_tokens"]!.GetValue<int>());
        Assert.Equal("claude-sonnet-4-6", body["model"]!.GetValue<string>());
        Assert.Equal("""{"type":"ephemeral"}""", body["cache_control"]!.ToJsonString());
        Assert.Equal([true, false], body["system"]!.AsArray().Select(s => s!["cache_control"] is not null));
        Assert.Equal(
            [("get_node", false), ("start_guest", true)],
            body["tools"]!.AsArray().Select(t => ($"{t!["name"]}", t["cache_control"] is not null))
        );
        Assert.Equal(100, body["tools"]![0]!["input_schema"]!["properties"]!["vmid"]!["minimum"]!.GetValue<int>());
    }

    [Fact]
    public async Task An_OpenAI_compatible_request_sends_the_output_limit_as_max_tokens()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:MaxOutputTokens", "300"));
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("a")));
        await rig.AskAsync("Qwen");
        var body = rig.Llm.Requests.Single().Body;
        Assert.Equal(300, body["max_tokens"]!.GetValue<int>());
        Assert.Equal("""{"include_usage":true}""", body["stream_options"]!.ToJsonString());
        Assert.Equal(
            100,
            body["tools"]![0]!["function"]!["parameters"]!["properties"]!["vmid"]!["minimum"]!.GetValue<int>()
        );
    }

    [Theory]
    [InlineData("reasoning_content")]
    [InlineData("reasoning")]
    public async Task Variations_of_OpenAI_compatible_servers_are_parsed(string reasoningField)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply
            {
                RawStream = """
                data: {"choices":[{"delta":{"reasoning":"Both at once."}}]}

                data: {"choices":[{"delta":{"content":"I look.","tool_calls":[{"id":"a","function":{"name":"get_node","arguments":{"vmid":101}}},{"id":"b","function":{"name":"get_node","arguments":"{\"vmid\":102}"}}]}}],"usage":null}

                data: {"choices":[{"delta":{},"finish_reason":"tool_calls"}],"usage":{"prompt_tokens":7,"completion_tokens":3}}

                data: [DONE]


                """.Replace("reasoning", reasoningField, StringComparison.Ordinal),
            }
        );
        var response = await rig.AskAsync("Qwen");
        var contents = response.Messages.Single().Contents;
        Assert.Equal("Both at once.", contents.OfType<TextReasoningContent>().Single().Text);
        Assert.Equal("I look.", response.Text);
        Assert.Equal(
            ["""{"vmid":101}""", """{"vmid":102}"""],
            contents
                .OfType<FunctionCallContent>()
                .Select(c => System.Text.Encoding.UTF8.GetString(RawArguments.GetBytes(c)!.Value.Span))
        );
        Assert.Equal((7, 3), (response.Usage!.InputTokenCount, response.Usage.OutputTokenCount));
    }

    [Fact]
    public async Task A_model_that_cannot_call_tools_is_not_offered_any()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:CallsTools", "false"));
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("a")));
        await rig.AskAsync("Qwen");
        Assert.Null(rig.Llm.Requests.Single().Body["tools"]);
    }

    [Theory]
    [InlineData("Claude", "max_tokens", "length")]
    [InlineData("Claude", "model_context_window_exceeded", "length")]
    [InlineData("Claude", "refusal", "content_filter")]
    [InlineData("Claude", "pause_turn", "pause_turn")]
    [InlineData("Claude", "stop_sequence", "stop")]
    [InlineData("Qwen", "length", "length")]
    [InlineData("Qwen", "content_filter", "content_filter")]
    [InlineData("Qwen", "stop", "stop")]
    public async Task J07_the_finish_reason_is_reported_and_calls_run_only_after_a_normal_finish(
        string name,
        string stop,
        string finish
    )
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.Output("I"), new LlmBlock.ToolCall("toolu_1", "start_guest", """{"vmid":101}"""))
            {
                StopReason = stop,
            }
        );
        var response = await rig.AskAsync(name);
        Assert.Equal(finish, response.FinishReason?.Value);
        var call = response.Messages.Single().Contents.OfType<FunctionCallContent>().Single();
        Assert.Equal(finish == "stop", RawArguments.GetBytes(call) is not null);
        Assert.Equal(
            finish != "stop",
            RawArguments.GetError(call)?.Contains(finish, StringComparison.Ordinal) ?? false
        );
    }

    [Theory]
    [MemberData(nameof(Vendors))]
    public async Task A_rejected_request_reports_the_error_text_of_the_provider(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        var refused = await Assert.ThrowsAsync<ProviderException>(async () =>
            await (await rig.GetClientAsync(name)).GetResponseAsync(
                [
                    new(ChatRole.User, "x"),
                    new(
                        ChatRole.Assistant,
                        [new FunctionCallContent("toolu_9", "get_node", new Dictionary<string, object?>())]
                    ),
                    new(ChatRole.User, "and?"),
                ],
                ProviderRig.CreateToolOptions(),
                Cancellation
            )
        );
        Assert.Equal((ProviderErrorKind.Refused, 400), (refused.Kind, refused.Status));
        Assert.Contains("toolu_9", refused.Message, StringComparison.Ordinal);
        Assert.Single(rig.Llm.Requests);
    }

    internal static List<ChatMessage> RoundTrip(List<ChatMessage> history) =>
        JsonSerializer.Deserialize<List<ChatMessage>>(
            JsonSerializer.Serialize(history, AIJsonUtilities.DefaultOptions),
            AIJsonUtilities.DefaultOptions
        )!;
}
