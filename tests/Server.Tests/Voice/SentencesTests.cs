using Jarvis.Server.Agent;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

public sealed class SentencesTests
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
    public void An_answer_is_said_sentence_by_sentence_however_it_comes(string answer, string said)
    {
        foreach (var size in new[] { 1, 3, answer.Length })
        {
            var sentences = new Sentences();
            List<string> heard = [.. answer.Chunk(size).SelectMany(part => sentences.Add(new string(part)))];
            Assert.Equal(said, string.Join('|', heard.Concat(sentences.End())));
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
    public void Whoever_waits_hears_a_part_of_the_first_sentence_before_the_rest(string answer, string said)
    {
        foreach (var size in new[] { 1, answer.Length })
        {
            var sentences = new Sentences(soon: true);
            List<string> heard = [.. answer.Chunk(size).SelectMany(part => sentences.Add(new string(part)))];
            Assert.Equal(said, string.Join('|', heard.Concat(sentences.End())));
        }
    }

    [Fact]
    public void What_was_begun_is_said_before_a_call_a_doubt_and_a_failure()
    {
        var sentences = new Sentences();

        Assert.Equal(
            ["Let me check."],
            After("Let me check.", new TurnEvent.ToolStarted("c1", "get_vms", default, null))
        );
        Assert.Equal(
            ["I restarted nas.", Sentences.Unproven],
            After("I restarted nas.", new TurnEvent.Unproven("I restarted nas."))
        );
        Assert.Equal(["Plex is", "It broke off."], After("Plex is", new TurnEvent.Failed("CUT", "It broke off.")));

        string[] After(string text, TurnEvent happened) =>
            [.. sentences.Add(new TurnEvent.Token(text)), .. sentences.Add(happened)];
    }
}
