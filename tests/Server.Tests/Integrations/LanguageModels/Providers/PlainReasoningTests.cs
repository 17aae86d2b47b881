using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>DeepSeek and Kimi require their reasoning back, and other servers reject a field that is not theirs.</summary>
public sealed class PlainReasoningTests
{
    private const string ContentField = "reasoning_content";
    private const string Thought = "First \"look\",\nthen act.";
    private const string ToolCall =
        """{"tool_calls":[{"index":0,"id":"a","function":{"name":"get_node","arguments":"{}"}}]}""";

    private static LlmReply Hello => new(new LlmBlock.Output("Hello."));

    [Theory]
    [InlineData(ContentField, "reasoning", "false")]
    [InlineData(ContentField, "reasoning", "true")]
    [InlineData("reasoning", ContentField, "false")]
    public async Task Reasoning_returns_in_its_own_field_after_storage_and_a_changed_prefix(
        string field,
        string otherField,
        string hideNames
    )
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:HideNames", hideNames));
        var history = await CallToolAsync(rig, field);
        rig.Llm.Add(CreateReply(field, "Enough.", """{"content":"It waits."}"""), Hello);
        await SendAsync(rig, history);
        Assert.Equal([Thought], GetSent(rig, field));

        history[2] = new(ChatRole.Tool, [new FunctionResultContent("a", "(cut)")]);
        history.Add(new(ChatRole.User, "[Server notice, not a user message] Approved."));
        await SendAsync(rig, history);

        Assert.Equal([Thought, "Enough."], GetSent(rig, field));
        Assert.Equal([null, null], GetSent(rig, otherField));
    }

    [Theory]
    [InlineData(ContentField, " ")]
    [InlineData("reasoning", null)]
    public async Task A_message_that_Jarvis_wrote_gets_a_placeholder_only_for_reasoning_content(
        string field,
        string? placeholder
    )
    {
        await using var rig = await ProviderRig.StartAsync();
        var history = await CallToolAsync(rig, field);
        history.AddRange(new(ChatRole.Assistant, "In progress."), new(ChatRole.User, "and now?"));
        rig.Llm.Add(Hello);

        await SendAsync(rig, history);

        Assert.Equal([Thought, placeholder], GetSent(rig, field));
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Other")]
    public async Task Another_provider_does_not_get_the_reasoning(string provider)
    {
        await using var first = await ProviderRig.StartAsync();
        var history = await CallToolAsync(first, ContentField);
        await using var second = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:Name", "Other"));
        second.Llm.Add(Hello);

        await SendAsync(second, history, provider);

        Assert.DoesNotMatch("reasoning|thinking|then act", second.Llm.Requests.Single().Text);
    }

    [Fact]
    public async Task Reasoning_from_a_think_element_is_not_sent_back()
    {
        await using var rig = await ProviderRig.StartAsync();
        var history = await CallToolAsync(rig, "content", "<think>Secret plan.</think>");
        rig.Llm.Add(Hello);

        await SendAsync(rig, history);

        Assert.DoesNotMatch("reasoning|Secret plan", rig.Llm.Requests.Last().Text);
    }

    [Fact]
    public async Task A_server_that_demands_the_field_gets_placeholders_from_then_on()
    {
        await using var rig = await ProviderRig.StartAsync();
        List<ChatMessage> history = [new(ChatRole.User, "a"), new(ChatRole.Assistant, "b"), new(ChatRole.User, "c")];
        rig.Llm.Fallback = request =>
            request.Body["messages"]![1]![ContentField] is null
                ? new() { Status = 400, ErrorMessage = "The `reasoning_content` must be passed back." }
                : Hello;

        await SendAsync(rig, [.. history]);
        await SendAsync(rig, [.. history]);

        Assert.Equal(
            [null, " ", " "],
            rig.Llm.Requests.Select(request => request.Body["messages"]![1]![ContentField]?.ToString())
        );
        Assert.All(rig.Llm.Requests, request => Assert.Null(request.Body["reasoning_effort"]));
    }

    [Theory]
    [InlineData(ContentField)]
    [InlineData("reasoning")]
    public async Task A_server_that_rejects_its_own_field_does_not_get_it_again(string field)
    {
        await using var rig = await ProviderRig.StartAsync();
        var history = await CallToolAsync(rig, field);
        rig.Llm.Fallback = request =>
            request.Body["messages"]![1]![field] is null
                ? Hello
                : new() { Status = 400, ErrorMessage = $"messages.1: property '{field}' is unsupported" };
        await SendAsync(rig, [.. history]);
        rig.Llm.Requests.Clear();

        await SendAsync(rig, history);

        Assert.DoesNotContain("reasoning", rig.Llm.Requests.Single().Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hidden_names_are_replaced_in_reasoning()
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:OpenAiCompatible:0:HideNames", "true"));
        var history = await CallToolAsync(rig, ContentField, "Is it 10.0.0.5?");
        history[2] = new(ChatRole.Tool, [new FunctionResultContent("a", "10.0.0.5")]);
        rig.Llm.Add(Hello);

        await SendAsync(rig, history);

        Assert.Matches(@"^Is it address-\w{5}\?$", Assert.Single(GetSent(rig, ContentField)));
    }

    /// <summary>Returns a question, a tool call with reasoning, and its result.</summary>
    private static async Task<List<ChatMessage>> CallToolAsync(ProviderRig rig, string field, string text = Thought)
    {
        List<ChatMessage> history = [new(ChatRole.User, "look")];
        rig.Llm.Add(CreateReply(field, text, ToolCall));
        await SendAsync(rig, history);
        history.Add(new(ChatRole.Tool, [new FunctionResultContent("a", "ok")]));
        return history;
    }

    private static LlmReply CreateReply(string field, string text, string lastDelta)
    {
        var deltas = text.Chunk(5).Select(chunk => new JsonObject { [field] = new string(chunk) }.ToJsonString());
        var choices = deltas
            .Select(delta => $$"""{"delta":{{delta}}}""")
            .Append($$"""{"delta":{{lastDelta}},"finish_reason":"stop"}""");
        return new()
        {
            RawStream =
                $"{string.Concat(choices.Select(choice => $"data: {{\"choices\":[{choice}]}}\n\n"))}data: [DONE]\n\n",
        };
    }

    /// <summary>Sends the history as it is after storage, and appends the response.</summary>
    private static async Task SendAsync(ProviderRig rig, List<ChatMessage> history, string provider = "Qwen")
    {
        var client = await rig.GetClientAsync(provider);
        var response = await client.GetResponseAsync(
            WireFormatTests.RoundTrip(history),
            ProviderRig.CreateToolOptions(),
            TestContext.Current.CancellationToken
        );
        history.AddRange(response.Messages);
    }

    private static IEnumerable<string?> GetSent(ProviderRig rig, string field) =>
        rig.Llm.Requests.Last().Body["messages"]!
            .AsArray()
            .Where(message => $"{message!["role"]}" == "assistant")
            .Select(message => message![field]?.ToString());
}
