using System.Text.Json.Nodes;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.Tests.Assistant.Support;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.LanguageModels.Providers;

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
