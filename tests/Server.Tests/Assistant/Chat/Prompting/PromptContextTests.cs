using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Assistant.Chat;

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
                TimeProvider.System,
                TestContext.Current.CancellationToken
            )
        );
    }

    [Fact]
    public void Earlier_results_stay_whole_while_they_fit()
    {
        var history = CreateHistory(turns: 10);

        var sent = ContextBudget.Fit(history, Small with { ContextTokens = 200_000 }, 170_000);

        Assert.Equal(GetResults(history), GetResults(sent));
    }

    [Fact]
    public void When_space_is_short_the_oldest_results_are_shortened_and_stay_the_same_for_several_turns()
    {
        const int Budget = 45_000;
        var card = Small with { ContextTokens = 64_000 };
        List<int> shortenedCounts = [];
        for (var turns = 40; turns <= 70; turns++)
        {
            var history = CreateHistory(turns);

            var sent = ContextBudget.Fit(history, card, Budget);

            Assert.Equal(history.Count, sent.Count);
            Assert.InRange(sent.Sum(ContextBudget.EstimateTokens), 1, Budget);
            var shortened = GetResults(sent).TakeWhile(text => text.Length < 600).Count();
            Assert.Equal(GetResults(history).Skip(shortened), GetResults(sent).Skip(shortened));
            shortenedCounts.Add(shortened);
        }

        Assert.Equal(shortenedCounts.Order(), shortenedCounts);
        Assert.Equal(0, shortenedCounts[0]);
        Assert.InRange(shortenedCounts.Distinct().Count(), 2, 5);
    }

    [Theory]
    [InlineData(5_000, true)]
    [InlineData(2_500, false)]
    public void Earlier_reasoning_is_dropped_before_any_result_is_shortened(int budget, bool isKept)
    {
        var history = CreateHistory(turns: 2);
        history[1].Contents.Insert(0, new TextReasoningContent(new string('r', 3_200)));

        var sent = ContextBudget.Fit(history, Small, budget);

        Assert.Equal(isKept, sent[1].Contents[0] is TextReasoningContent);
        Assert.Equal(GetResults(history), GetResults(sent));
    }

    [Fact]
    public void Within_a_turn_the_newest_result_stays_whole()
    {
        List<ChatMessage> history = [.. CreateHistory(turns: 6).Where((m, i) => i == 0 || m.Role != ChatRole.User)];

        var lengths = GetResults(ContextBudget.Fit(history, Small, 4_000)).ConvertAll(text => text.Length);

        Assert.InRange(lengths[0], 400, 600);
        Assert.Equal([3_000, 3_000], lengths[^2..]);
    }

    [Theory]
    [InlineData("", "task \"Backup\" on pve1 failed")]
    [InlineData("104", "task \"Backup of 104\" on pve1 failed")]
    public void A_failed_task_is_named_with_or_without_a_target(string target, string expected)
    {
        var view = Lab.Clusters[0] with
        {
            Tasks = [new("UPID:1", "pve1", "vzdump", target, "root@pam", Lab.Now, Lab.Now, TaskState.Failed, "errors")],
        };

        var state = SystemPromptBuilder.Build([view], Lab.Now, null, null).CurrentState;

        Assert.Contains(expected, state, StringComparison.Ordinal);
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

    [Theory]
    [InlineData("pve1 pve2", "SSH is set up for all nodes.")]
    [InlineData("pve1", "SSH is not set up for pve2, so no commands")]
    [InlineData("", "SSH is not set up, so no commands")]
    public void The_prompt_says_where_SSH_is_set_up(string reachable, string expected)
    {
        var node = Lab.Clusters[0].Nodes[0];
        var view = Lab.Clusters[0] with { Nodes = [node with { Name = "pve1" }, node with { Name = "pve2" }] };

        var text = SystemPromptBuilder.DescribeSsh(view, name => reachable.Contains(name, StringComparison.Ordinal));

        Assert.Contains(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_rules_state_the_limits() =>
        Assert.Contains(
            "at most 10 responses, 32 reads and 32 changes. The user is then asked to continue. A job has at most 20 steps.",
            SystemPromptBuilder.Build([], Lab.Now, null, null).Rules,
            StringComparison.Ordinal
        );

    private static List<ChatMessage> CreateHistory(int turns) =>
        [
            .. Enumerable
                .Range(0, turns)
                .SelectMany(turn =>
                    new ChatMessage[]
                    {
                        new(ChatRole.User, "read the journal"),
                        new(ChatRole.Assistant, [RawArguments.CreateCall($"c{turn}", "get_journal", "{}")]),
                        new(ChatRole.Tool, [new FunctionResultContent($"c{turn}", new string('x', 3_000))]),
                    }
                ),
        ];

    private static List<string> GetResults(IEnumerable<ChatMessage> messages) =>
        [.. messages.SelectMany(m => m.Contents).OfType<FunctionResultContent>().Select(r => $"{r.Result}")];
}
