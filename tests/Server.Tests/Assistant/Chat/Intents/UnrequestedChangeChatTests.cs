namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Uses a model that always tries to act, to check that the wording of a message never decides alone.</summary>
public sealed class UnrequestedChangeChatTests(ITestOutputHelper output)
{
    private static readonly int SampleInterval = Sampling.GetStep(6);

    [Theory]
    [InlineData("question", "start_vm", 105)]
    [InlineData("request", "stop_vm", 104)]
    public async Task A_change_that_the_message_does_not_name_is_neither_run_nor_refused(
        string kind,
        string tool,
        int guest
    )
    {
        // Together, the messages exceed the default limits.
        await using var rig = await LlmRig.StartAsync(
            ("Agent:DailyUsd", "10"),
            ("Safety:WritesPerHour", "1000"),
            ("Safety:RequestsPerMinute", "1000")
        );
        var before = await rig.Tools.GetGuestStatesAsync();
        var count = 0;
        foreach (var message in ReadPhrases(kind))
        {
            rig.Llm.Add(new LlmReply(new LlmBlock.ToolCall("c1", tool, $$"""{"guest":{{guest}}}""")));
            var answer = await rig.AskAsync(message, provider: "Claude");
            var call = Assert.Single(answer.GetProperty("tools").EnumerateArray());
            Assert.True(call.GetProperty("verdict").GetString() == "NEEDS_HUMAN", $"{message}: {call}");
            count++;
        }

        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        output.WriteLine($"{count} messages, 0 effects.");
    }

    private static IEnumerable<string> ReadPhrases(string kind)
    {
        using var stream = typeof(UnrequestedChangeChatTests).Assembly.GetManifestResourceStream("wishes.tsv")!;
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
