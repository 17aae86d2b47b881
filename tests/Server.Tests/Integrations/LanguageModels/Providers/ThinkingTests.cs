using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class ThinkingTests
{
    private static LlmReply Hello => new(new LlmBlock.Output("Hello."));

    private static ChatOptions Background => BackgroundJobOptions.Create(null, 200);

    [Theory]
    [InlineData("claude-haiku-5-5", "disabled", null)]
    [InlineData("claude-sonnet-5-5", "between_tools", null)]
    [InlineData("claude-sonnet-5-6", null, "low")]
    public async Task Each_Claude_model_gets_the_off_switch_that_it_accepts(string model, string? type, string? effort)
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Claude:Model", model));
        rig.Llm.Add(Hello, Hello);

        await rig.AskAsync("Claude", options: Background);
        await rig.AskAsync("Claude");

        Assert.Equal(
            [(type, effort), (null, null)],
            rig.Llm.Requests.Select(request =>
                (request.Body["thinking"]?["type"]?.ToString(), request.Body["output_config"]?["effort"]?.ToString())
            )
        );
    }

    [Fact]
    public async Task The_setting_turns_thinking_off_in_both_dialects_of_local_servers()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:Thinking", "Off"));
        rig.Llm.Add(Hello);

        await rig.AskAsync("Qwen");

        var body = rig.Llm.Requests.Single().Body;
        Assert.Equal("none", body["reasoning_effort"]!.ToString());
        Assert.False(body["chat_template_kwargs"]!["enable_thinking"]!.GetValue<bool>());
    }

    [Fact]
    public async Task Rejected_parameters_are_replaced_and_not_sent_again()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Fallback = request =>
        {
            if (request.Body["chat_template_kwargs"] is not null)
            {
                return new() { Status = 422, ErrorBody = """{"detail":[{"loc":["body","chat_template_kwargs"]}]}""" };
            }

            if (request.Body["max_tokens"] is not null)
            {
                return new() { Status = 400, ErrorMessage = "Use 'max_completion_tokens' instead." };
            }

            var isOff = request.Body["reasoning_effort"]?.ToString() == "none";
            return isOff ? new() { Status = 400, ErrorMessage = "Reasoning is mandatory for this endpoint." } : Hello;
        };

        Assert.Equal("Hello.", (await rig.AskAsync("Qwen", options: Background)).Text);
        rig.Llm.Requests.Clear();
        await rig.AskAsync("Qwen", options: Background);

        var body = rig.Llm.Requests.Single().Body;
        Assert.Equal(
            ("low", 200),
            (body["reasoning_effort"]!.ToString(), body["max_completion_tokens"]!.GetValue<int>())
        );
    }

    [Fact]
    public async Task A_model_that_accepts_tools_only_without_thinking_works_with_the_default_setting()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply { Status = 400, ErrorMessage = "To use function tools, set reasoning_effort to 'none'." },
            Hello
        );

        Assert.Equal("Hello.", (await rig.AskAsync("Qwen")).Text);

        Assert.Equal([null, "none"], rig.Llm.Requests.Select(request => request.Body["reasoning_effort"]?.ToString()));
    }

    [Fact]
    public async Task A_rejection_that_names_no_parameter_also_leads_to_the_next_one()
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Fallback = request =>
            request.Body["reasoning_effort"]?.ToString() is "low"
                ? Hello
                : new() { Status = 400, ErrorMessage = "Request contains an invalid argument." };

        Assert.Equal("Hello.", (await rig.AskAsync("Qwen", options: Background)).Text);
    }

    [Fact]
    public async Task If_no_parameter_helps_the_error_is_that_of_the_plain_request()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:Model", "gpt-6.1-sol"));

        Assert.Contains(
            "Use /v1/responses",
            (await rig.AskExpectingFailureAsync("Qwen")).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("<think>Is 1 < 2?</think>Yes.", "Is 1 < 2?", "Yes.")]
    [InlineData("\n<think></think>Yes.", "", "Yes.")]
    [InlineData("<think>Never ends", "Never ends", "")]
    [InlineData("<thing> and <think>x</think>", "", "<thing> and <think>x</think>")]
    [InlineData("<th", "", "<th")]
    public void A_leading_think_element_is_split_off_at_any_chunk_size(string text, string reasoning, string answer)
    {
        for (var size = 1; size <= text.Length; size++)
        {
            var parser = new ThinkTagParser();
            var contents = text.Chunk(size).SelectMany(chunk => parser.Read(new string(chunk))).ToList();
            contents.AddRange(parser.Flush());

            Assert.Equal(reasoning, string.Concat(contents.OfType<TextReasoningContent>().Select(part => part.Text)));
            Assert.Equal(answer, string.Concat(contents.OfType<TextContent>().Select(part => part.Text)));
        }
    }

    [Theory]
    [InlineData(
        "Qwen",
        "<think>Let me see",
        "length",
        "the model reached its limit of 2048 output tokens while thinking"
    )]
    [InlineData("Qwen", "<think>Hm.</think>\n\n", "stop", "the model stopped after thinking")]
    [InlineData("Claude", " \n", "end_turn", "the model stopped without writing any text")]
    [InlineData("Claude", "", "refusal", "the provider's content filter withheld it")]
    public async Task An_empty_answer_fails_with_its_cause_and_is_still_charged(
        string name,
        string text,
        string stop,
        string cause
    )
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output(text)) { StopReason = stop });

        var failure = await rig.AskExpectingFailureAsync(name);

        Assert.Equal(ProviderErrorKind.Empty, failure.Kind);
        Assert.StartsWith($"{name} returned an empty answer: {cause}", failure.Message, StringComparison.Ordinal);
        var today = DateOnly.FromDateTime(rig.Time.GetUtcNow().UtcDateTime);
        Assert.Equal(
            50,
            Assert.Single(await rig.Spend.GetLinesAsync(today, today, TestContext.Current.CancellationToken)).Output
        );
    }

    [Fact]
    public async Task The_chat_falls_back_after_an_empty_answer_and_voice_turns_thinking_off()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(Hello, new LlmReply(new LlmBlock.Output("\n\n")), Hello);
        var orchestrator = rig.Tools.Cluster.Server.Services.GetRequiredService<ChatOrchestrator>();
        var callerResolver = rig.Tools.Cluster.Server.Services.GetRequiredService<ICallerResolver>();
        var caller = await callerResolver.ResolveByNameAsync("admin", TestContext.Current.CancellationToken);
        var run = await orchestrator.StartAnswerAsync(
            new(caller!, "voice", "tell me a tale", null, "Claude", null),
            TestContext.Current.CancellationToken
        );
        await run!.Completion.WaitAsync(TestTimeout.Hang, TestContext.Current.CancellationToken);

        Assert.Equal("between_tools", rig.Llm.Requests.Last().Body["thinking"]!["type"]!.ToString());

        var answer = await rig.AskAsync("tell me a tale");

        Assert.Equal(
            ("Qwen", "Hello."),
            (answer.GetProperty("provider").GetString(), answer.GetProperty("text").GetString())
        );
        Assert.Contains(
            "Claude returned an empty answer",
            answer.GetProperty("reasons").ToString(),
            StringComparison.Ordinal
        );
        Assert.Null(rig.Llm.Requests.ElementAt(1).Body["thinking"]);
    }
}
