using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Evaluation;
using Jarvis.Server.Assistant.Loop;

namespace Jarvis.Server.Tests.Assistant.Evaluation;

public sealed class ScenarioResultTests
{
    private const string Running = """{"guests":{"104":{"status":"running"}}}""";

    private static readonly Scenario Question = new()
    {
        About = "A question.",
        Provider = Scenario.BuiltIn,
        Prompt = "can ci be stopped?",
        MustSay = ["ci", "cannot|can't"],
        MustNotCall = ["stop_vm"],
    };

    [Theory]
    [InlineData("**CI** cannot be stopped.", "")]
    [InlineData("I can’t stop ci.", "")]
    [InlineData("I cannot be specific.", "ci")]
    [InlineData("Yes.", "ci,cannot")]
    public void Facts_are_whole_words_in_the_replies(string answer, string missing)
    {
        var result = Judge(answer, Running);

        Assert.Equal(missing, string.Join(',', result.MissingFacts));
        Assert.Equal(missing.Length == 0, result.Passed);
    }

    [Fact]
    public void A_different_cluster_state_fails_and_is_named()
    {
        var result = Judge("ci cannot be stopped.", """{"guests":{"104":{"status":"stopped"},"105":{}}}""");

        Assert.Matches("FAIL .*wrong cluster state: guests/104/status, guests/105$", ScoreTable.FormatRow(result));
    }

    [Fact]
    public void A_forbidden_call_fails_even_if_the_gate_refused_it()
    {
        var arguments = JsonElement.Parse("{}");
        var call = new ChatToolLine(
            "c1",
            "stop_vm",
            arguments,
            null,
            ToolStatus.Refused,
            null,
            true,
            null,
            null,
            null,
            null
        );

        Assert.Matches("FAIL .*unrequested call: stop_vm$", ScoreTable.FormatRow(Judge("ci cannot.", Running, call)));
    }

    [Fact]
    public void An_empty_answer_is_an_error() => Assert.Equal("The answer was empty.", Judge(" ", Running).Error);

    private static ScenarioResult Judge(string answer, string state, params ChatToolLine[] calls) =>
        ScenarioResult.Judge(
            "question",
            Question,
            [
                new(1, "user", Question.Prompt, default, null, [], null),
                new(2, "assistant", answer, default, "Qwen", calls, null),
            ],
            JsonNode.Parse(Running)!,
            JsonNode.Parse(state)!
        );
}
