using System.Text;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>The presets of the hosted providers, against stand-ins on loopback that refuse what the real ones refuse.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class HostedProviderTests
{
    private const string Name = "Qwen";

    private static LlmReply Hello => new(new LlmBlock.Output("Hello."));

    private static LlmReply SignedCall =>
        new(new LlmBlock.Thinking("", "signed"), new LlmBlock.ToolCall("call_1", "get_node", """{"vmid":101}"""));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public Task A_key_and_a_model_are_enough_for_every_kind_of_request() => AddAndSendAsync("openai", "gpt-6.1-sol");

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("anthropic", "claude-sonnet-5-5")]
    [InlineData("anthropic", "claude-next-9")]
    [InlineData("openai", "gpt-6.2-sol")]
    [InlineData("openai", "gpt-4.1")]
    [InlineData("gemini", "gemini-3.8-flash")]
    [InlineData("gemini", "models/gemini-2.5-flash-lite")]
    [InlineData("openrouter", "anthropic/claude-sonnet-5.5")]
    [InlineData("deepseek", "deepseek-flash")]
    public Task Each_provider_accepts_every_kind_of_request(string provider, string model) =>
        AddAndSendAsync(provider, model);

    [Theory]
    [InlineData("https://api.openai.com/v1", null, "openai")]
    [InlineData("https://generativelanguage.googleapis.com/v1beta/openai/", "other", "gemini")]
    [InlineData("https://api.deepseek.com/v1", null, "deepseek")]
    [InlineData("https://gateway.example/v1", "openai", "openai")]
    [InlineData("http://localhost:11434/v1", null, "other")]
    public void A_hosted_provider_is_recognized_by_its_address(string address, string? chosen, string expected) =>
        Assert.Equal(expected, ProviderPreset.Resolve(ModelKind.OpenAi, chosen, new(address)).Id);

    [Fact]
    public void Each_known_model_has_a_provider_that_can_turn_its_thinking_off()
    {
        foreach (var models in KnownModel.ByProvider)
        {
            var preset = ProviderPreset.All.Single(candidate => candidate.Id == models.Key);
            Assert.All(models, model =>
                Assert.Contains(model.ThinkingOff ?? preset.ThinkingOff[0], preset.ThinkingOff)
            );
        }
    }

    [Theory]
    [InlineData("openai", "gpt-6.1-sol", "\"encrypted_content\":\"signed\"", 20 * 2 + 100 + 250 + 500)]
    [InlineData("gemini", "gemini-3.8-flash", "\"thoughtSignature\":\"c2lnbmVk\"", 180 + 150 + 375)]
    public async Task Signed_thinking_is_sent_back_and_charged(
        string provider,
        string model,
        string signature,
        long micros
    )
    {
        await using var rig = await StartAsync(provider, model);
        rig.Llm.Add(SignedCall, Hello);
        var client = await rig.GetClientAsync(Name);
        List<ChatMessage> history = [new(ChatRole.User, "look")];
        var first = await client.GetResponseAsync(history, ProviderRig.CreateToolOptions(), Token);
        var call = first.Messages.Single().Contents.OfType<FunctionCallContent>().Single();
        history.AddRange([.. first.Messages, new(ChatRole.Tool, [new FunctionResultContent(call.CallId, "ok")])]);

        var answer = await client.GetResponseAsync(
            WireFormatTests.RoundTrip(history),
            ProviderRig.CreateToolOptions(),
            Token
        );

        Assert.Equal("Hello.", answer.Text);
        Assert.Equal("""{"vmid":101}""", Encoding.UTF8.GetString(RawArguments.GetBytes(call)!.Value.Span));
        Assert.Equal(micros, first.Usage!.AdditionalCounts![SpendingClient.CostMicros]);
        var sent = rig.Llm.Requests.Last();
        Assert.Contains(signature, sent.Text, StringComparison.Ordinal);
        Assert.Contains("\"minimum\":100", sent.Text, StringComparison.Ordinal);
        Assert.Single(sent.HeaderNames.Except(["accept", "accept-encoding", "content-length", "content-type", "host"]));
    }

    [Fact]
    public async Task The_cost_that_OpenRouter_reports_is_recorded()
    {
        await using var rig = await StartAsync("openrouter", "openrouter/auto");
        const string Chunk = """
            {"choices":[{"delta":{"content":"Hi."},"finish_reason":"stop"}],"usage":{"prompt_tokens":9,"completion_tokens":3,"cost":0.0123}}
            """;
        rig.Llm.Add(new LlmReply { RawStream = $"data: {Chunk}\n\n" });

        var answer = await rig.AskAsync(Name);

        Assert.Equal(12_300, answer.Usage!.AdditionalCounts![SpendingClient.CostMicros]);
    }

    [Fact]
    public async Task An_entered_price_keeps_the_surcharge_for_long_prompts()
    {
        await using var rig = await ProviderRig.StartAsync(
            ("Agent:Claude:Model", "claude-haiku-5-5"),
            ("Agent:Claude:InputPerMillion", "1"),
            ("Agent:Claude:OutputPerMillion", "5")
        );

        var card = (await rig.GetEntryAsync("Claude")).Card!;

        Assert.Equal(1_000_000, card.Price.GetCostMicros(new(200_000, 0, 0, 0)));
    }

    [Fact]
    public async Task A_model_with_only_one_price_has_a_token_cap()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:InputPerMillion", "1"));

        Assert.Equal(500_000, (await rig.GetEntryAsync(Name)).Card!.DailyTokens);
    }

    [Theory]
    [InlineData(500, "image input is not supported - hint: provide the mmproj", ProviderErrorKind.Refused)]
    [InlineData(401, "You have insufficient permissions. Missing scopes: api.responses.write", ProviderErrorKind.Key)]
    internal async Task A_misleading_status_does_not_hide_the_reason(int status, string reason, ProviderErrorKind kind)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply { Status = status, ErrorMessage = reason });

        var failed = await rig.AskExpectingFailureAsync(Name);

        Assert.Equal(kind, failed.Kind);
        Assert.Contains(reason, failed.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"capabilities":["completion","tools"]}""", false)]
    [InlineData("""{"capabilities":["completion","vision"]}""", true)]
    [InlineData("{}", true)]
    public async Task Ollama_gets_no_image_that_it_would_drop(string details, bool isSent)
    {
        await using var rig = await StartAsync("ollama", "qwen3");
        rig.Llm.LoadedModels = """{"models":[]}""";
        rig.Llm.ModelDetails = details;
        rig.Llm.Add(Hello);
        var client = await rig.GetClientAsync(Name);

        var failure = await Record.ExceptionAsync(() =>
            client.GetResponseAsync(ImageAnalyzer.CreateRequest(ModelTester.TestImage, "Who is there?"), null, Token)
        );

        Assert.Equal(isSent ? null : ProviderErrorKind.Refused, ((ProviderException?)failure)?.Kind);
        Assert.Equal(isSent ? 1 : 0, rig.Llm.Requests.Count);
    }

    [Fact]
    public async Task OpenAI_stores_nothing_and_the_gate_gets_the_arguments_as_written()
    {
        await using var rig = await StartAsync("openai", "gpt-6-luna");
        rig.Llm.Add(new LlmReply(new LlmBlock.ToolCall("a", "get_node", """{"vmid":1,"vmid":2}""")));

        var call = (await rig.AskAsync(Name)).Messages.Single().Contents.OfType<FunctionCallContent>().Single();

        Assert.Equal("""{"vmid":1,"vmid":2}""", Encoding.UTF8.GetString(RawArguments.GetBytes(call)!.Value.Span));
        Assert.False((bool)rig.Llm.Requests.Single().Body["store"]!);
    }

    [Theory]
    [InlineData("openai", "max_output_tokens", "length")]
    [InlineData("gemini", "MAX_TOKENS", "length")]
    [InlineData("gemini", "SAFETY", "content_filter")]
    [InlineData("gemini", "MALFORMED_FUNCTION_CALL", "MALFORMED_FUNCTION_CALL")]
    public async Task A_call_in_an_incomplete_answer_cannot_run(string provider, string reason, string finish)
    {
        await using var rig = await StartAsync(provider, "model");
        rig.Llm.Add(SignedCall with { StopReason = reason });

        var answer = await rig.AskAsync(Name);

        Assert.Equal(finish, answer.FinishReason?.Value);
        Assert.Null(RawArguments.GetBytes(answer.Messages.Single().Contents.OfType<FunctionCallContent>().Single()));
    }

    [Theory]
    [InlineData("openai")]
    [InlineData("gemini")]
    public async Task A_stream_that_ends_early_or_stalls_fails(string provider)
    {
        await using var rig = await StartAsync(provider, "model");
        var client = await rig.GetClientAsync(Name);
        rig.Llm.Add(Hello with { PauseAfter = "" }, SignedCall with { CutAt = 200, EndsCleanly = true });
        var stalled = Assert.ThrowsAsync<ProviderException>(() => client.GetResponseAsync("hello", null, Token));
        await rig.Llm.WaitForRequestAsync();
        rig.Time.Advance(TimeSpan.FromSeconds(120));

        Assert.Equal(ProviderErrorKind.TimedOut, (await stalled.WaitAsync(TestTimeout.Hang, Token)).Kind);
        var cut = await Assert.ThrowsAsync<ProviderException>(() => client.GetResponseAsync("hello", null, Token));
        Assert.Equal(ProviderErrorKind.Cut, cut.Kind);
    }

    [Theory]
    [InlineData("openai", "gpt-6.1-sol", "\"effort\":\"low\"")]
    [InlineData("openai", "gpt-6-luna", "\"effort\":\"none\"")]
    [InlineData("gemini", "gemini-3.8-flash", "\"thinkingLevel\":\"LOW\"")]
    [InlineData("gemini", "gemini-2.5-flash", "\"thinkingBudget\":0")]
    [InlineData("deepseek", "deepseek-flash", "\"thinking\":{\"type\":\"disabled\"}")]
    public async Task The_first_background_request_has_the_right_thinking_switch(
        string provider,
        string model,
        string expected
    )
    {
        await using var rig = await StartAsync(provider, model);
        rig.Llm.Add(Hello);

        await rig.AskAsync(Name, options: BackgroundJobOptions.Create(null, 200));

        Assert.Contains(expected, rig.Llm.Requests.Single().Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("anthropic/claude-sonnet-5.5", true)]
    [InlineData("qwen/qwen3", false)]
    public async Task OpenRouter_is_asked_to_cache_the_prompts_of_Claude(string model, bool isAsked)
    {
        await using var rig = await StartAsync("openrouter", model);
        rig.Llm.Add(Hello);

        await rig.AskAsync(Name);

        Assert.Equal(isAsked, rig.Llm.Requests.Single().Body["cache_control"] is not null);
    }

    [Theory]
    [InlineData(
        "openrouter",
        """{"error":{"code":429,"message":"Provider returned error","metadata":{"provider_name":"Acme","raw":"Try again soon."}}}""",
        ProviderErrorKind.Busy,
        "(HTTP 429): Acme reports: Try again soon."
    )]
    [InlineData(
        "openrouter",
        """{"error":{"code":400,"metadata":{"raw":"{\"error\":{\"message\":\"Bad KEY.\"}}"}}}""",
        ProviderErrorKind.Refused,
        "The provider reports: Bad …."
    )]
    [InlineData(
        "other",
        """{"error":{"message":"out of memory"}}""",
        ProviderErrorKind.Cut,
        "interrupted: out of memory"
    )]
    [InlineData(
        "openai",
        """{"type":"error","error":{"code":"insufficient_quota","message":"No quota."}}""",
        ProviderErrorKind.Key,
        "No quota. Add credit"
    )]
    [InlineData(
        "openai",
        """{"type":"error","code":"rate_limit_exceeded","message":"Slow down."}""",
        ProviderErrorKind.Busy,
        "Slow down."
    )]
    [InlineData(
        "openai",
        """{"type":"response.failed","response":{"error":{"code":"server_error","message":"Retry."}}}""",
        ProviderErrorKind.Down,
        "Retry."
    )]
    [InlineData("gemini", """{"error":{"code":503,"message":"Bad KEY."}}""", ProviderErrorKind.Busy, "Bad ….")]
    internal async Task An_error_within_the_stream_names_its_cause(
        string provider,
        string data,
        ProviderErrorKind kind,
        string expected
    )
    {
        await using var rig = await StartAsync(provider, "model");
        rig.Llm.Add(
            new LlmReply { RawStream = $"data: {data.Replace("KEY", FakeLlm.Key, StringComparison.Ordinal)}\n\n" }
        );

        var failure = await rig.AskExpectingFailureAsync(Name);

        Assert.Equal(kind, failure.Kind);
        Assert.Contains(expected, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Gemini_lists_its_chat_models_and_reports_a_wrong_key()
    {
        await using var rig = await StartAsync("gemini", "models/gemini-next");
        rig.Llm.ModelList = """
            {"models":[{"name":"models/gemini-next","inputTokenLimit":65536,"supportedGenerationMethods":["generateContent"]},
              {"name":"models/embedding","supportedGenerationMethods":["embedContent"]}]}
            """;
        var provider = rig.Services.GetRequiredService<ProviderList>().Configured[1];

        Assert.Equal([new("gemini-next", 65_536, null, null, null)], await provider.ListModelsAsync(Token));
        Assert.Equal(65_536, provider.Card.ContextTokens);

        await rig.WriteKeyAsync("wrong");
        Assert.Equal(ProviderErrorKind.Key, (await rig.AskExpectingFailureAsync(Name)).Kind);
    }

    [Theory]
    [InlineData("", "Enter the workspace ID")]
    [InlineData("wrkspc_1", null)]
    public async Task A_key_for_several_workspaces_needs_the_workspace(string workspace, string? nextStep)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Claude:WorkspaceId", workspace));
        rig.Llm.Workspace = "wrkspc_1";
        rig.Llm.Add(Hello);

        var failure = await Record.ExceptionAsync(() => rig.AskAsync("Claude"));

        Assert.Equal(nextStep is null, failure is null);
        Assert.Contains(nextStep ?? "", failure?.Message ?? "", StringComparison.Ordinal);
        Assert.Equal(nextStep is null, rig.Llm.Requests.Single().HeaderNames.Contains("anthropic-workspace-id"));
    }

    private static Task<ProviderRig> StartAsync(string provider, string model) =>
        ProviderRig.StartAsync(
            ("Agent:OpenAiCompatible:0:Provider", provider),
            ("Agent:OpenAiCompatible:0:Model", model),
            ("Agent:Attempts", "1")
        );

    private static async Task AddAndSendAsync(string provider, string model)
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var server = await TestServer.StartAsync([("Agent:Claude:BaseUrl", $"{llm.Address}")]);
        // A model that does not reason returns no signature.
        llm.Add(model is "gpt-4.1" ? new(SignedCall.Blocks[1]) : SignedCall);
        llm.Fallback = _ => Hello;

        var added = await RequestKinds.AddModelAsync(server, provider, $"{llm.Address}v1", model, FakeLlm.Key);
        await added.SendTextRequestsAsync();

        Assert.Equal("Hello.", (await added.SendImageAsync()).Text);
        Assert.InRange(added.Card.ContextTokens, 128_000, 200_000);
        Assert.False(added.Card.Price.IsFree);
        Assert.Equal(added.Card.Price.IsKnown ? null : 500_000, added.Card.DailyTokens);
    }
}
