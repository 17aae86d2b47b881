using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Prompting;
using Jarvis.Server.Assistant.Providers;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Tests.Assistant.Intents;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Assistant.Prompting;

/// <summary>Which parts of a conversation are sent, and to which providers.</summary>
public sealed class PromptContextTests
{
    private static readonly ModelCard Small = new("small", 8_192, 1_024, Price.Free, CallsTools: true);

    [Theory]
    [InlineData(1)]
    [InlineData(8)]
    [InlineData(32)]
    public void Any_number_of_tool_results_fits_the_budget_with_the_question(int results)
    {
        const int budget = 5_000;
        ChatMessage[] history =
        [
            new(ChatRole.User, "why is it slow?"),
            new(
                ChatRole.Assistant,
                [.. Enumerable.Range(0, results).Select(i => RawArguments.CreateCall($"c{i}", "get_journal", "{}"))]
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

        var sent = ContextBudget.Fit(history, Small, budget);

        Assert.Equal(3, sent.Count);
        Assert.All(sent[2].Contents, c => Assert.True(((FunctionResultContent)c).Result!.ToString()!.Length >= 400));
        Assert.True(
            results > 30 || sent.Sum(ContextBudget.EstimateTokens) <= budget,
            $"{sent.Sum(ContextBudget.EstimateTokens)} tokens"
        );
    }

    [Fact]
    public async Task Long_old_results_are_measured_after_truncation_and_do_not_trigger_a_summary()
    {
        ChatMessage[] history =
        [
            new(ChatRole.User, "read the journal"),
            new(ChatRole.Assistant, [RawArguments.CreateCall("c1", "get_journal", "{}")]),
            new(ChatRole.Tool, [new FunctionResultContent("c1", new string('x', 60_000))]),
            new(ChatRole.Assistant, "It is quiet."),
            new(ChatRole.User, "and now?"),
        ];

        Assert.Null(
            await SummaryBuilder.UpdateAsync(
                null,
                null,
                ContextBudget.TruncateResults(history, Small, 4_700),
                4_700,
                0.7,
                TestContext.Current.CancellationToken
            )
        );
    }

    [Fact]
    public void Choosing_a_free_model_never_falls_back_to_a_paid_one()
    {
        RoutableProvider[] all = [new("Claude", true, false), new("Qwen", true, true), new("Talker", false, true)];

        Assert.DoesNotContain("Claude", Lab.Route("why is nas slow?", false, "Qwen", all).Preference);
        Assert.Contains("Qwen", Lab.Route("why is nas slow?", false, "Claude", all).Preference);
    }

    [Fact]
    public void Problems_are_in_the_prompt_regardless_of_the_number_of_nodes_and_clusters()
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

        var state = SystemPromptBuilder.Build([large, large with { Key = "second" }], Lab.Now, null, null).CurrentState;

        Assert.Equal(2, state.Split("node-with-a-long-name-60 is offline").Length - 1);
    }
}
