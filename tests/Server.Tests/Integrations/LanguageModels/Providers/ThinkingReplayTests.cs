using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>Anthropic accepts a thinking block only after the exact prefix that produced it.</summary>
public sealed class ThinkingReplayTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_ten_turn_conversation_with_tools_and_a_summary_is_accepted()
    {
        await using var rig = await LlmRig.StartAsync();
        var conversationStore = rig.Tools.Cluster.Server.Services.GetRequiredService<ConversationStore>();
        string? session = null;
        for (var turn = 1; turn <= 10; turn++)
        {
            rig.Llm.Add(
                new LlmReply(
                    new LlmBlock.Thinking("", $"first-{turn}"),
                    new LlmBlock.ToolCall($"a{turn}", "get_cluster_status", "{}")
                ),
                new LlmReply(
                    new LlmBlock.RedactedThinking($"second-{turn}"),
                    new LlmBlock.ToolCall($"b{turn}", "get_guest_config", """{"guest":104}""")
                ),
                new LlmReply(new LlmBlock.Thinking("Enough.", $"third-{turn}"), new LlmBlock.Output($"Answer {turn}."))
            );

            var answer = await rig.AskAsync($"tell me a tale, part {turn}", session, "Claude");

            Assert.Equal(
                ("Claude", $"Answer {turn}."),
                (answer.GetProperty("provider").GetString(), answer.GetProperty("text").GetString())
            );
            Assert.Equal([$"first-{turn}", $"second-{turn}"], Signatures(rig.Llm.Requests.Last()));
            session = answer.GetProperty("sessionId").GetString()!;
            if (turn == 6)
            {
                await conversationStore.SaveSummaryAsync(session, 8, "Four parts were told.", ToolRig.Cancellation);
            }
        }

        Assert.Equal(30, rig.Llm.Requests.Count);
        Assert.Contains("Four parts were told.", rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
        Assert.DoesNotContain("part 4", rig.Llm.Requests.Last().Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("nothing", new[] { "sig-1", "sig-2" })]
    [InlineData("result", new[] { "sig-1" })]
    [InlineData("question", new string[0])]
    [InlineData("tools", new string[0])]
    public async Task A_change_within_a_turn_drops_only_the_thinking_after_it(string changed, string[] expected)
    {
        await using var rig = await ProviderRig.StartAsync();
        var history = await RunTwoRoundsAsync(rig);
        var options = changed == "tools" ? ProviderRig.CreateToolOptions("get_node") : ProviderRig.CreateToolOptions();
        if (changed == "question")
        {
            history[0] = new(ChatRole.User, "look at guest-bcdfg");
        }
        else if (changed == "result")
        {
            history[2] = new(ChatRole.Tool, [new FunctionResultContent("c1", "(cut)")]);
        }

        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Done.")));
        var answer = await (await rig.GetClientAsync("Claude")).GetResponseAsync(history, options, Token);

        Assert.Equal("Done.", answer.Text);
        Assert.Equal(expected, Signatures(rig.Llm.Requests.Last()));
    }

    [Fact]
    public async Task The_fake_rejects_a_thinking_block_after_a_changed_prefix()
    {
        await using var rig = await ProviderRig.StartAsync();
        await RunTwoRoundsAsync(rig);
        var body = rig.Llm.Requests.Last().Body.DeepClone();
        body["messages"]![0]!["content"]![0]!["text"] = "another question";
        using var http = new HttpClient { BaseAddress = rig.Llm.Address };
        http.DefaultRequestHeaders.Add("x-api-key", FakeLlm.Key);
        http.DefaultRequestHeaders.Add("anthropic-version", "2026-10-21");

        using var response = await http.PostAsJsonAsync("/v1/messages", body, Token);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(
            "bound to a different conversation",
            await response.Content.ReadAsStringAsync(Token),
            StringComparison.Ordinal
        );
    }

    private static async Task<List<ChatMessage>> RunTwoRoundsAsync(ProviderRig rig)
    {
        var client = await rig.GetClientAsync("Claude");
        List<ChatMessage> history = [new(ChatRole.User, "look at nas")];
        for (var round = 1; round <= 2; round++)
        {
            rig.Llm.Add(
                new LlmReply(
                    new LlmBlock.Thinking("Hm.", $"sig-{round}"),
                    new LlmBlock.ToolCall($"c{round}", "get_node", "{}")
                )
            );
            history.AddRange((await client.GetResponseAsync(history, ProviderRig.CreateToolOptions(), Token)).Messages);
            history.Add(new(ChatRole.Tool, [new FunctionResultContent($"c{round}", "a long result")]));
        }

        return history;
    }

    private static string[] Signatures(LlmRequest request) =>
        [
            .. request.Body["messages"]!
                .AsArray()
                .SelectMany(message => message!["content"]!.AsArray())
                .Select(block => block!["signature"] ?? block["data"])
                .OfType<JsonNode>()
                .Select(signature => signature.ToString()),
        ];
}
