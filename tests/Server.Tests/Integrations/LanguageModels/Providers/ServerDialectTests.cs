using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>Where Gemini, OpenRouter, Ollama and llama.cpp differ from OpenAI's API.</summary>
public sealed class ServerDialectTests
{
    private const string Loaded = """{"models":[{"name":"qwen2.5:latest","context_length":4096}]}""";
    private static LlmReply Hello => new(new LlmBlock.Output("Hello."));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("false")]
    [InlineData("true")]
    public async Task Gemini_gets_its_thought_signature_back(string hideNames)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:HideNames", hideNames));

        var sent = await ReplayAsync(
            rig,
            """
            data: {"choices":[{"delta":{"tool_calls":[{"id":"a","function":{"name":"get_node","arguments":"{}"},"extra_content":{"google":{"thought_signature":"c2ln"}}}]},"finish_reason":"stop"}]}
            """
        );

        Assert.Equal(
            """{"google":{"thought_signature":"c2ln"}}""",
            sent["tool_calls"]![0]!["extra_content"]!.ToJsonString()
        );
    }

    [Fact]
    public async Task OpenRouter_gets_its_reasoning_details_back_and_its_comments_are_ignored()
    {
        await using var rig = await ProviderRig.StartAsync();

        var sent = await ReplayAsync(
            rig,
            """
            : OPENROUTER PROCESSING

            data: {"choices":[{"delta":{"reasoning":"First ","reasoning_details":[{"type":"reasoning.text","index":0,"text":"First "}]},"finish_reason":""}]}

            data: {"choices":[{"delta":{"reasoning_details":[{"type":"reasoning.text","index":0,"text":"look.","signature":"s"},{"type":"reasoning.encrypted","data":"d"}]}}]}

            data: {"choices":[{"delta":{"tool_calls":[{"index":0,"id":"a","function":{"name":"get_node","arguments":"{}"}}]},"finish_reason":"tool_calls"}]}
            """
        );

        Assert.Equal(
            """[{"type":"reasoning.text","index":0,"text":"First look.","signature":"s"},{"type":"reasoning.encrypted","data":"d"}]""",
            sent["reasoning_details"]!.ToJsonString()
        );
    }

    [Theory]
    [InlineData(400, """[{"error":{"code":400,"message":"Invalid argument."}}]""", "(HTTP 400): Invalid argument.")]
    [InlineData(400, """{"object":"error","message":"Too long."}""", "(HTTP 400): Too long.")]
    [InlineData(
        402,
        """{"error":{"message":"Add credits."}}""",
        "no credit left for this key (HTTP 402): Add credits."
    )]
    [InlineData(403, """{"error":{"message":"Input was flagged."}}""", "(HTTP 403): Input was flagged.")]
    [InlineData(503, """{"error":{"message":"Loading model"}}""", "is still loading the model")]
    public async Task Errors_name_their_cause(int status, string body, string expected)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(new LlmReply { Status = status, ErrorBody = body });

        Assert.Contains(expected, (await rig.AskExpectingFailureAsync("Qwen")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_context_is_limited_to_what_Ollama_reports_once_the_model_is_loaded()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.LoadedModels = """{"models":[]}""";
        rig.Llm.Fallback = _ =>
        {
            rig.Llm.LoadedModels = Loaded;
            return Hello;
        };

        await rig.AskAsync("Qwen");

        var card = (await rig.GetEntryAsync("Qwen")).Card!;
        Assert.Equal((4096, 1024), (card.ContextTokens, card.MaxOutputTokens));
    }

    [Theory]
    [InlineData("""{"models":[]}""", 420)]
    [InlineData(Loaded, 120)]
    public async Task Ollama_gets_extra_time_only_to_load_the_model(string loaded, int seconds)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.LoadedModels = loaded;
        rig.Llm.Add(Hello with { PauseAfter = "" });
        var request = rig.AskExpectingFailureAsync("Qwen");
        await rig.Llm.WaitForRequestAsync();

        rig.Time.Advance(TimeSpan.FromSeconds(seconds));

        var failure = await request;
        Assert.Equal(ProviderErrorKind.TimedOut, failure.Kind);
        Assert.Contains($"within {seconds} s", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"parameters":"top_k     20\ntemperature     0.6\ntop_p     0.95"}""", "0.6 0.95")]
    [InlineData("{}", "0.8 0.9")]
    public async Task Ollama_gets_the_sampling_of_the_model_and_no_tools_that_it_must_not_call(
        string details,
        string sampling
    )
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.LoadedModels = Loaded;
        rig.Llm.ModelDetails = details;
        rig.Llm.Add(Hello);
        var options = ProviderRig.CreateToolOptions();
        options.ToolMode = ChatToolMode.None;

        await rig.AskAsync("Qwen", options: options);

        var body = rig.Llm.Requests.Single().Body;
        Assert.Equal(sampling, $"{body["temperature"]} {body["top_p"]}");
        Assert.Null(body["tools"]);
    }

    [Theory]
    [InlineData(0, "notice\n\nrestart 101\n\n# Current state")]
    [InlineData(1, "restart 101\n\n# Current state")]
    public async Task The_texts_of_a_question_are_sent_as_one_string(int skipped, string expected)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(Hello);
        ChatMessage[] messages =
        [
            new(ChatRole.User, "notice"),
            new(ChatRole.User, [new TextContent("restart 101"), new TextContent("# Current state")]),
        ];

        await (await rig.GetClientAsync("Qwen")).GetResponseAsync(messages.Skip(skipped), null, Token);

        Assert.Equal(
            expected,
            (string?)Assert.Single(rig.Llm.Requests.Single().Body["messages"]!.AsArray())!["content"]
        );
    }

    [Theory]
    [InlineData("\"total_tokens\":105", 0, 0, 96)]
    [InlineData("\"prompt_cache_hit_tokens\":8", 8, 0, 3)]
    [InlineData("\"prompt_tokens_details\":{\"cached_tokens\":2,\"cache_write_tokens\":5}", 2, 5, 3)]
    public async Task Thinking_and_cached_tokens_are_counted(string field, int read, int written, int output)
    {
        await using var rig = await ProviderRig.StartAsync();
        var chunk =
            $$"""{"choices":[{"delta":{"content":"Hi."},"finish_reason":"stop"}],"usage":{"prompt_tokens":9,"completion_tokens":3,{{field}} } }""";
        rig.Llm.Add(new LlmReply { RawStream = $"data: {chunk}\n\n" });

        var usage = (await rig.AskAsync("Qwen")).Usage!;

        Assert.Equal(
            (read, written, output),
            (usage.CachedInputTokenCount, usage.AdditionalCounts!["cache_write_tokens"], usage.OutputTokenCount)
        );
    }

    /// <summary>Streams a tool call, stores it, and returns the assistant message of the request that carries its result.</summary>
    private static async Task<JsonNode> ReplayAsync(ProviderRig rig, string events)
    {
        rig.Llm.Add(new LlmReply { RawStream = $"{events}\n\ndata: [DONE]\n\n" }, Hello);
        var client = await rig.GetClientAsync("Qwen");
        List<ChatMessage> history = [new(ChatRole.User, "look")];
        history.AddRange((await client.GetResponseAsync(history, ProviderRig.CreateToolOptions(), Token)).Messages);
        history.Add(new(ChatRole.Tool, [new FunctionResultContent("a", "ok")]));
        await client.GetResponseAsync(WireFormatTests.RoundTrip(history), ProviderRig.CreateToolOptions(), Token);
        return rig.Llm.Requests.Last().Body["messages"]![1]!;
    }
}
