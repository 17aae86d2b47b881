using System.Text.Json.Nodes;
using Anthropic;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>Our adapter adds cache marks and keeps schemas; otherwise it must behave like the plain SDK.</summary>
public sealed class ClaudeMessagesClientTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Requests_and_responses_match_those_of_the_official_Anthropic_client(bool mayCall)
    {
        await using var rig = await ProviderRig.StartAsync();
        using var official = new AnthropicClient
        {
            ApiKey = FakeLlm.Key,
            BaseUrl = rig.Llm.Address.AbsoluteUri.TrimEnd('/'),
            MaxRetries = 0,
        };

        var theirs = await ConverseAsync(rig, official.AsIChatClient("claude-sonnet-4-6", 8_192), mayCall);
        var ours = await ConverseAsync(rig, await rig.GetClientAsync("Claude"), mayCall);

        Assert.Equal((theirs.Asked.Path, theirs.Asked.AuthHeaders), (ours.Asked.Path, ours.Asked.AuthHeaders));
        Assert.Equal(Normalize(theirs.Asked.Body)!.ToJsonString(), Normalize(ours.Asked.Body)!.ToJsonString());
        Assert.Equal(
            (theirs.Answer.Text, theirs.Answer.FinishReason, theirs.Answer.Usage!.OutputTokenCount),
            (ours.Answer.Text, ours.Answer.FinishReason, ours.Answer.Usage!.OutputTokenCount)
        );
    }

    [Theory]
    [InlineData("overloaded_error", ProviderErrorKind.Busy)]
    [InlineData("api_error", ProviderErrorKind.Down)]
    [InlineData("rate_limit_error", ProviderErrorKind.Busy)]
    [InlineData("invalid_request_error", ProviderErrorKind.Refused)]
    [InlineData("new_error", ProviderErrorKind.Cut)]
    internal async Task An_error_in_the_stream_is_reported_with_its_reason_and_without_the_key(
        string type,
        ProviderErrorKind kind
    )
    {
        await using var rig = await ProviderRig.StartAsync(("Agent:Attempts", "1"));
        rig.Llm.Add(
            new LlmReply
            {
                RawStream =
                    $$$"""event: error{{{'\n'}}}data: {"type":"error","error":{"type":"{{{type}}}","message":"The reason for {{{FakeLlm.Key}}}"}}"""
                    + "\n\n",
            }
        );

        var failed = await rig.AskExpectingFailureAsync("Claude");

        Assert.Equal(kind, failed.Kind);
        Assert.EndsWith(": The reason for …", failed.Message, StringComparison.Ordinal);
    }

    /// <summary>
    /// Holds a conversation with an image, all kinds of thinking, calls and results. Returns the first response and the
    /// request that replays it.
    /// </summary>
    private static async Task<(ChatResponse Answer, LlmRequest Asked)> ConverseAsync(
        ProviderRig rig,
        IChatClient client,
        bool mayCall
    )
    {
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.Thinking("First the node, then the rest.", "sig-1"),
                new LlmBlock.RedactedThinking("hidden-1"),
                new LlmBlock.Thinking("", "sig-2"),
                new LlmBlock.Output("Größe: 5 € 🙂 \n"),
                new LlmBlock.ToolCall("toolu_1", "get_node", """{"vmid":101,"tags":["a",{"b":null}]}"""),
                new LlmBlock.ToolCall("toolu_2", "start_guest", "")
            ),
            new LlmReply(new LlmBlock.Output("Fine."))
        );
        var options = ProviderRig.CreateToolOptions("get_node", "start_guest");
        options.ToolMode = mayCall ? ChatToolMode.Auto : ChatToolMode.None;
        List<ChatMessage> history =
        [
            new(ChatRole.System, "You are JARVIS."),
            new(
                ChatRole.User,
                [new DataContent(new byte[] { 0xff, 0xd8, 0xff }, "image/jpeg"), new TextContent("what is <this>?")]
            ),
        ];
        var answer = await client
            .GetStreamingResponseAsync(history, options, Cancellation)
            .ToChatResponseAsync(Cancellation);
        history =
        [
            .. WireFormatTests.RoundTrip([.. history, .. answer.Messages]),
            new(
                ChatRole.Tool,
                [new FunctionResultContent("toolu_1", """{"cpu":0.1}"""), new FunctionResultContent("toolu_2", "Done.")]
            ),
            new(ChatRole.Assistant, " "),
            new(ChatRole.User, "and?"),
        ];
        await client.GetStreamingResponseAsync(history, options, Cancellation).ToChatResponseAsync(Cancellation);
        return (answer, rig.Llm.Requests.Last());
    }

    // Sorts keys and drops nulls, cache marks and tool schemas. We set our own cache marks, the SDK rewrites schemas,
    // and the wire format tests cover both.
    private static JsonNode? Normalize(JsonNode? node) =>
        node switch
        {
            JsonObject all => new JsonObject(
                all.Where(p => p is { Value: not null, Key: not ("cache_control" or "input_schema") })
                    .OrderBy(p => p.Key, StringComparer.Ordinal)
                    .Select(p => KeyValuePair.Create(p.Key, Normalize(p.Value)))
            ),
            JsonArray all => new JsonArray([.. all.Select(Normalize)]),
            _ => node?.DeepClone(),
        };
}
