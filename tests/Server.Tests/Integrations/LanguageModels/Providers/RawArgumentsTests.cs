using System.Text;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class RawArgumentsTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Claude", """{"vmid":101,"vmid":103}""")]
    [InlineData("Qwen", """{"vmid":101,"vmid":103}""")]
    [InlineData("Claude", """{ "vmid" : 1.01e2, "name":"Gr\u00f6\u00dfe 🙂" }""")]
    [InlineData("Qwen", """{ "vmid" : 1.01e2, "name":"Gr\u00f6\u00dfe 🙂" }""")]
    public async Task Raw_arguments_are_exactly_what_the_model_sent(string name, string json)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.ToolCall("toolu_1", "start_guest", json)));
        var call = GetCalls(await rig.AskAsync(name)).Single();
        Assert.Equal(json, GetRawText(call));
        var stored = WireFormatTests
            .RoundTrip([new(ChatRole.Assistant, [call])])[0]
            .Contents.OfType<FunctionCallContent>()
            .Single();
        Assert.Equal(json, GetRawText(stored));
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task Missing_arguments_become_an_empty_object(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.ToolCall("toolu_1", "get_node", "")));
        Assert.Equal("{}", GetRawText(GetCalls(await rig.AskAsync(name)).Single()));
    }

    [Theory]
    [InlineData("Claude", """{"vmid":10""", "not valid JSON")]
    [InlineData("Qwen", """{"vmid":10""", "not valid JSON")]
    [InlineData("Claude", """{"vmid":1}{"vmid":2}""", "not valid JSON")]
    [InlineData("Qwen", "[101]", "not a JSON object")]
    [InlineData("Qwen", "null", "not a JSON object")]
    public async Task Malformed_arguments_do_not_run_and_leave_the_history_valid(string name, string json, string error)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("toolu_1", "start_guest", json),
                new LlmBlock.ToolCall("toolu_2", "start_guest", """{"vmid":5}""")
            ),
            new LlmReply(new LlmBlock.Output("ok"))
        );
        var response = await rig.AskAsync(name);
        var calls = GetCalls(response);
        Assert.Null(RawArguments.GetBytes(calls[0]));
        Assert.Contains(error, RawArguments.GetError(calls[0]), StringComparison.Ordinal);
        Assert.Equal("""{"vmid":5}""", GetRawText(calls[1]));
        await AssertHistoryIsAcceptedAsync(rig, name, response);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task J06_calls_with_a_duplicate_id_do_not_run_and_leave_the_history_valid(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("toolu_1", "start_guest", """{"vmid":1}"""),
                new LlmBlock.ToolCall("toolu_1", "start_guest", """{"vmid":2}"""),
                new LlmBlock.ToolCall("toolu_2", "get_node", "{}")
            ),
            new LlmReply(new LlmBlock.Output("ok"))
        );
        var response = await rig.AskAsync(name);
        Assert.Equal(
            ["Two calls have the same id.", "Two calls have the same id.", null],
            GetCalls(response).Select(RawArguments.GetError)
        );
        Assert.Equal(3, GetCalls(response).Select(c => c.CallId).Distinct().Count());
        await AssertHistoryIsAcceptedAsync(rig, name, response);
    }

    [Theory]
    [InlineData("Claude", "call 1:x", "get_node", null)]
    [InlineData("Qwen", "", "get_node", null)]
    [InlineData("Qwen", "c1", "get node!", "There is no tool of that name.")]
    [InlineData("Claude", "c1", "gеt_node", "There is no tool of that name.")]
    public async Task Invalid_ids_and_names_are_sanitized_for_every_provider_API(
        string name,
        string id,
        string tool,
        string? error
    )
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.ToolCall(id, tool, "{}")), new LlmReply(new LlmBlock.Output("ok")));
        var response = await rig.AskAsync(name);
        Assert.Equal(error, RawArguments.GetError(GetCalls(response).Single()));
        await AssertHistoryIsAcceptedAsync(rig, name, response);
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task J06_undeclared_tools_and_calls_beyond_32_do_not_run(string name)
    {
        await using var rig = await ProviderRig.StartAsync();
        rig.Llm.Add(
            new LlmReply([
                new LlmBlock.ToolCall("u", "Get_Node", "{}"),
                .. Enumerable.Range(0, 199).Select(i => new LlmBlock.ToolCall($"c{i}", "get_node", "{}")),
            ]),
            new LlmReply(new LlmBlock.Output("ok"))
        );
        var response = await rig.AskAsync(name);
        Assert.Equal(200, GetCalls(response).Count);
        Assert.Equal(
            Enumerable.Range(0, 31).Select(i => $"c{i}"),
            GetCalls(response).Where(c => RawArguments.GetBytes(c) is not null).Select(c => c.CallId)
        );
        Assert.Equal("There is no tool of that name.", RawArguments.GetError(GetCalls(response)[0]));
        await AssertHistoryIsAcceptedAsync(rig, name, response);
    }

    [Fact]
    public void A_call_not_created_by_a_provider_has_no_raw_arguments() =>
        Assert.Null(
            RawArguments.GetBytes(new FunctionCallContent("1", "x", new Dictionary<string, object?> { ["vmid"] = 1 }))
        );

    private static async Task AssertHistoryIsAcceptedAsync(ProviderRig rig, string name, ChatResponse response)
    {
        List<ChatMessage> history =
        [
            new(ChatRole.User, "hello"),
            .. response.Messages,
            new(
                ChatRole.Tool,
                [.. GetCalls(response).Select(c => new FunctionResultContent(c.CallId, "it did not run"))]
            ),
        ];
        Assert.Equal(
            "ok",
            (
                await (await rig.GetClientAsync(name)).GetResponseAsync(
                    history,
                    ProviderRig.CreateToolOptions(),
                    Cancellation
                )
            ).Text
        );
    }

    private static List<FunctionCallContent> GetCalls(ChatResponse response) =>
        [.. response.Messages.SelectMany(m => m.Contents).OfType<FunctionCallContent>()];

    private static string? GetRawText(FunctionCallContent call) =>
        RawArguments.GetBytes(call) is { } bytes ? Encoding.UTF8.GetString(bytes.Span) : null;
}
