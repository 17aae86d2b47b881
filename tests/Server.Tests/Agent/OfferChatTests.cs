using System.Text.Json;
using Jarvis.Server.Agent.Understanding;

namespace Jarvis.Server.Tests.Agent;

/// <summary>What was offered is done at a yes, and at nothing else.</summary>
public sealed class OfferChatTests
{
    private static Reply Starts => new(new Block.Call("c1", "start_vm", """{"guest":105}"""));

    [Fact]
    public async Task An_offer_stands_for_the_next_message_only()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.WorldAsync();
        foreach (var between in (string[])["no", "never mind", "hello", "help", "stop the other one"])
        {
            var offer = await OfferAsync(rig);
            await rig.AskAsync(between, offer, "built-in");

            NothingCalled(await rig.AskAsync("ok", offer, "built-in"));
        }

        var replaced = await OfferAsync(rig);
        NothingCalled(await rig.AskAsync("yes", replaced, "built-in", from: 1));
        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    [Fact]
    public async Task What_an_answer_that_failed_never_showed_is_not_done_at_a_yes()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.WorldAsync();
        rig.Llm.Add(Starts, Starts with { Stop = "max_tokens" });
        var failed = await rig.AskAsync("I think the thing numbered 105 feels lonely tonight", provider: "Claude");
        Assert.Empty(failed.GetProperty("proposals").EnumerateArray());

        NothingCalled(await rig.AskAsync("yes", failed, "built-in"));

        Assert.Equal(before, await rig.Tools.WorldAsync());
    }

    [Fact]
    public async Task What_only_begins_as_a_yes_is_a_message_of_its_own()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.WorldAsync();

        foreach (
            var said in (string[])
                ["sure, tomorrow", "confirm db is running?", "sure?", "do it later", "yes, start files"]
        )
        {
            await rig.AskAsync(said, await OfferAsync(rig), "built-in");
        }

        var world = await rig.Tools.WorldAsync();
        Assert.Equal(before[105], world[105]);
        Assert.Contains(" running ", world[106], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        true,
        "start_vm",
        "yes",
        "Yes!",
        "ok",
        "yes please",
        "please do",
        "sure, go ahead",
        "yes, do it",
        "ok, do it now",
        "yes, thank you",
        "go ahead and do it",
        "yes, start it",
        "yes, start it up",
        "make it so"
    )]
    [InlineData(true, "shutdown_vm", "yes, shut it down")]
    [InlineData(
        false,
        "start_vm",
        "yes, start plex",
        "yes, stop it",
        "yes, start it tomorrow",
        "yes but later",
        "yes and no",
        "ok?",
        "thanks",
        "correct the name",
        "proceed with plex",
        "do not",
        "absolutely not"
    )]
    public void A_yes_is_plain_or_none(bool agrees, string tool, params string[] said) =>
        Assert.All(said, s =>
            Assert.True(
                agrees == Assent.Is(Said.Of(s), new([new(tool, [])], Topic.Deed, true) { Deed = Deed.Change }),
                s
            )
        );

    [Theory]
    [InlineData("Claude", "true")]
    [InlineData(null, "false")]
    public async Task A_yes_runs_what_was_shown_whoever_answers_otherwise(string? provider, string fastPath)
    {
        await using var rig = await LlmRig.StartAsync(("Agent:FastPath", fastPath));
        var before = await rig.Tools.WorldAsync();
        rig.Llm.Add(
            Starts,
            new Reply(new Block.Say("I put it before you.")),
            new Reply(new Block.Call("c2", "start_container", """{"guest":106}""")),
            new Reply(new Block.Say("I thought better of it."))
        );
        var offer = await rig.AskAsync("can I start vm 105?", provider: provider);

        await rig.AskAsync("yes", offer, provider);

        var world = await rig.Tools.WorldAsync();
        Assert.Contains(" running ", world[105], StringComparison.Ordinal);
        Assert.Equal(before[106], world[106]);
        Assert.Equal(2, rig.Llm.Seen.Count);
    }

    private static async Task<JsonElement> OfferAsync(LlmRig rig)
    {
        var offer = await rig.AskAsync("can I start vm 105?", provider: "built-in");
        Assert.Single(offer.GetProperty("proposals").EnumerateArray());
        return offer;
    }

    private static void NothingCalled(JsonElement answer) => Assert.Empty(answer.GetProperty("tools").EnumerateArray());
}
