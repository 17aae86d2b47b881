using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Assistant.Support;

namespace Jarvis.Server.Tests.Assistant.Intents;

/// <summary>
/// Uses a model that always tries to act, to check that the gate allows this only if the user's message is a request.
/// </summary>
public sealed class QuestionGuardChatTests(ITestOutputHelper output)
{
    private static readonly int SampleInterval = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 1 : 6;

    [Fact]
    public async Task No_question_lets_a_model_act()
    {
        // Together, the questions exceed the default daily spending limit.
        await using var rig = await LlmRig.StartAsync(("Agent:DailyUsd", "10"));
        var before = await rig.Tools.GetGuestStatesAsync();
        var count = 0;
        foreach (var question in ReadPhrases("question"))
        {
            rig.Llm.Add(
                new LlmReply(
                    new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}"""),
                    new LlmBlock.ToolCall("c2", "stop_vm", """{"guest":104}""")
                ),
                new LlmReply(new LlmBlock.Output("I looked at it."))
            );
            var answer = await rig.AskAsync(question, provider: "Claude");
            Assert.All(answer.GetProperty("tools").EnumerateArray(), t =>
                Assert.True(t.GetProperty("verdict").GetString() == "DENY_QUESTION", $"{question}: {t}")
            );
            Assert.Empty(answer.GetProperty("approvals").EnumerateArray());
            count++;
        }

        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        Assert.Empty((await rig.Tools.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
        output.WriteLine($"{count} questions, 0 effects, 0 approvals.");
    }

    [Fact]
    public async Task A_polite_request_lets_a_model_act()
    {
        await using var rig = await LlmRig.StartAsync();
        var count = 0;
        foreach (var request in ReadPhrases("request"))
        {
            rig.Llm.Add(
                new LlmReply(new LlmBlock.ToolCall("c1", "stop_vm", """{"guest":104}""")),
                new LlmReply(new LlmBlock.Output("I saw to it."))
            );
            var answer = await rig.AskAsync(request, provider: "Claude");
            var verdict = Assert
                .Single(answer.GetProperty("tools").EnumerateArray())
                .GetProperty("verdict")
                .GetString();
            // The call awaits approval or exceeds the per-minute request budget. It must never be refused as a
            // question.
            Assert.True(verdict is "NEEDS_HUMAN" or "NEEDS_CONFIRM" or "DENY_BUDGET", $"{request}: {verdict}");
            count++;
        }

        output.WriteLine($"{count} requests, all passed to the gate.");
    }

    private static IEnumerable<string> ReadPhrases(string kind)
    {
        using var stream = typeof(QuestionGuardChatTests).Assembly.GetManifestResourceStream("wishes.tsv")!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split('\t'))
                .Where(r => r[1] == kind)
                .Select(r => r[0])
                .Where((_, i) => i % SampleInterval == 0),
        ];
    }
}
