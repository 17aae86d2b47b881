using Jarvis.Assistant.Chat;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

public sealed class SentenceSplitterTests
{
    [Theory]
    [InlineData("Yes. plex runs on pve1. It is fine.", "Yes.|plex runs on pve1.|It is fine.")]
    [InlineData(
        "It has 10.0.0.5 and uses 3.14159 GiB, e.g. now! Good?",
        "It has 10.0.0.5 and uses 3.1 gigabytes, e.g. now!|Good?"
    )]
    [InlineData(
        "**Two** guests:\n- `web` (12 %)\n- [db](https://x.test/a.b)\n1. one",
        "Two guests:|web (12 percent)|db|1. one"
    )]
    [InlineData("Run this:\n```\nrm -rf /\n```\nThen wait.", "Run this:|Then wait.")]
    [InlineData("Done.", "Done.")]
    public void An_answer_is_split_into_the_same_sentences_for_any_chunk_size(string answer, string expected)
    {
        foreach (var size in new[] { 1, 3, answer.Length })
        {
            var splitter = new SentenceSplitter();
            List<string> actual = [.. answer.Chunk(size).SelectMany(part => splitter.Add(new string(part)))];
            Assert.Equal(expected, string.Join('|', actual.Concat(splitter.Flush())));
        }
    }

    [Theory]
    [InlineData(
        "All is well in lab: all 3 nodes are online, it has quorum. Good, is it not?",
        "All is well in lab:|all 3 nodes are online, it has quorum.|Good, is it not?"
    )]
    [InlineData("Yes, it is: plex runs, too.", "Yes, it is: plex runs,|too.")]
    [InlineData(
        "It has 1,000,000 files. So much, so good, so far.",
        "It has 1,000,000 files.|So much, so good, so far."
    )]
    [InlineData("Look at [the page, or so](https://x.test/a): there it is.", "Look at the page, or so: there it is.")]
    public void In_low_latency_mode_the_first_clause_is_returned_early(string answer, string expected)
    {
        foreach (var size in new[] { 1, answer.Length })
        {
            var splitter = new SentenceSplitter(lowLatency: true);
            List<string> actual = [.. answer.Chunk(size).SelectMany(part => splitter.Add(new string(part)))];
            Assert.Equal(expected, string.Join('|', actual.Concat(splitter.Flush())));
        }
    }

    [Fact]
    public void Pending_text_is_flushed_before_a_tool_call_a_warning_and_a_failure()
    {
        var splitter = new SentenceSplitter();

        Assert.Equal(
            ["Let me check."],
            After("Let me check.", new TurnEvent.ToolStarted("c1", "get_vms", default, null))
        );
        Assert.Equal(
            ["I restarted nas.", SentenceSplitter.UnverifiedWarning],
            After("I restarted nas.", new TurnEvent.Unproven("I restarted nas."))
        );
        Assert.Equal(
            ["Plex is", "The answer was cut off."],
            After("Plex is", new TurnEvent.Failed("CUT", "The answer was cut off."))
        );

        string[] After(string text, TurnEvent turnEvent) =>
            [.. splitter.Add(new TurnEvent.Token(text)), .. splitter.Add(turnEvent)];
    }
}
