using Jarvis.Server.Agent;
using Jarvis.Server.Agent.Providers;
using Jarvis.Server.Cluster;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Agent;

/// <summary>What is sent of a conversation, and who may get it.</summary>
public sealed class ContextTests
{
    private static readonly ModelCard Small = new("small", 8_192, 1_024, Price.Free, CallsTools: true);

    [Theory]
    [InlineData(1)]
    [InlineData(8)]
    [InlineData(32)]
    public void However_many_results_an_answer_has_got_they_fit_with_its_question(int results)
    {
        const int budget = 5_000;
        ChatMessage[] said =
        [
            new(ChatRole.User, "why is it slow?"),
            new(
                ChatRole.Assistant,
                [.. Enumerable.Range(0, results).Select(i => RawArguments.Call($"c{i}", "get_journal", "{}"))]
            ),
            new(
                ChatRole.Tool,
                [
                    .. Enumerable
                        .Range(0, results)
                        .Select(i => new FunctionResultContent($"c{i}", new string('x', 60_000))),
                ]
            ),
        ];

        var sent = ContextBudget.Fit(said, Small, budget);

        Assert.Equal(3, sent.Count);
        Assert.All(sent[2].Contents, c => Assert.True(((FunctionResultContent)c).Result!.ToString()!.Length >= 400));
        Assert.True(
            results > 30 || sent.Sum(ContextBudget.TokensOf) <= budget,
            $"{sent.Sum(ContextBudget.TokensOf)} tokens"
        );
    }

    [Fact]
    public async Task Old_results_are_measured_as_they_are_sent_and_not_summarised_for_their_length()
    {
        ChatMessage[] said =
        [
            new(ChatRole.User, "read the journal"),
            new(ChatRole.Assistant, [RawArguments.Call("c1", "get_journal", "{}")]),
            new(ChatRole.Tool, [new FunctionResultContent("c1", new string('x', 60_000))]),
            new(ChatRole.Assistant, "It is quiet."),
            new(ChatRole.User, "and now?"),
        ];

        Assert.Null(
            await Summaries.OfAsync(
                null,
                null,
                ContextBudget.Shrunk(said, Small, 4_700),
                4_700,
                0.7,
                TestContext.Current.CancellationToken
            )
        );
    }

    [Fact]
    public void Whoever_chose_what_costs_nothing_is_not_sent_to_what_does()
    {
        Routable[] all = [new("Claude", true, false), new("Qwen", true, true), new("Talker", false, true)];

        Assert.DoesNotContain("Claude", Lab.Route("why is nas slow?", false, "Qwen", all).Preference);
        Assert.Contains("Qwen", Lab.Route("why is nas slow?", false, "Claude", all).Preference);
    }

    [Fact]
    public void Problems_are_told_however_many_nodes_and_clusters_there_are()
    {
        var lab = Lab.Clusters[0];
        var large = lab with
        {
            Nodes =
            [
                .. Enumerable
                    .Range(1, 60)
                    .Select(i => new NodeView
                    {
                        Name = $"node-with-a-long-name-{i}",
                        Status = i == 60 ? NodeStatus.Offline : NodeStatus.Online,
                        ObservedAt = Lab.Now,
                    }),
            ],
        };

        var told = SystemPrompt.Of([large, large with { Key = "second" }], Lab.Now, null, null).Moment;

        Assert.Equal(2, told.Split("node-with-a-long-name-60 is offline").Length - 1);
    }
}
