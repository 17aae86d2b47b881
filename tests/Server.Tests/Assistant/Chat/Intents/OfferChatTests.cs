using System.Text.Json;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>An offered action runs only after a plain confirmation.</summary>
public sealed class OfferChatTests
{
    private static LlmReply StartVmReply => new(new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}"""));

    [Fact]
    public async Task An_offer_is_valid_for_the_next_message_only()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        foreach (var interveningMessage in (string[])["no", "never mind", "hello", "help", "stop the other one"])
        {
            var offer = await OfferAsync(rig);
            await rig.AskAsync(interveningMessage, offer, "built-in");

            AssertNoToolCalls(await rig.AskAsync("ok", offer, "built-in"));
        }

        var replaced = await OfferAsync(rig);
        AssertNoToolCalls(await rig.AskAsync("yes", replaced, "built-in", from: 1));
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task An_offer_from_a_failed_answer_cannot_be_confirmed()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        // The read gives the model another round, in which its answer fails.
        var read = new LlmBlock.ToolCall("r1", "get_node_status", """{"node":"pve1"}""");
        rig.Llm.Add(new LlmReply([.. StartVmReply.Blocks, read]), StartVmReply with { StopReason = "max_tokens" });
        var failed = await rig.AskAsync("I think the thing numbered 105 feels lonely tonight", provider: "Claude");
        Assert.Empty(failed.GetProperty("proposals").EnumerateArray());

        AssertNoToolCalls(await rig.AskAsync("yes", failed, "built-in"));

        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task A_message_that_only_starts_with_yes_does_not_confirm_the_offer()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();

        foreach (
            var message in (string[])
                ["sure, tomorrow", "confirm db is running?", "sure?", "do it later", "yes, start files"]
        )
        {
            await rig.AskAsync(message, await OfferAsync(rig), "built-in");
        }

        var state = await rig.Tools.GetGuestStatesAsync();
        Assert.Equal(before[105], state[105]);
        Assert.Contains(" running ", state[106], StringComparison.Ordinal);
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
    public void Only_a_plain_yes_is_a_confirmation(bool isConfirmation, string tool, params string[] messages) =>
        Assert.All(messages, s =>
            Assert.True(
                isConfirmation
                    == ConfirmationParser.IsConfirmation(
                        TokenizedText.Parse(s),
                        new([new(tool, [])], true) { Action = ActionKind.Change }
                    ),
                s
            )
        );

    [Theory]
    [InlineData("Claude", "true")]
    [InlineData(null, "false")]
    public async Task A_confirmation_runs_the_offered_call_and_allows_the_model_nothing_else(
        string? provider,
        string fastPath
    )
    {
        await using var rig = await LlmRig.StartAsync(("Agent:FastPath", fastPath));
        var before = await rig.Tools.GetGuestStatesAsync();
        rig.Llm.Add(StartVmReply, new LlmReply(new LlmBlock.ToolCall("c2", "start_container", """{"guest":106}""")));
        var offer = await rig.AskAsync("can I start vm 105?", provider: provider);

        await rig.AskAsync("yes", offer, provider);
        var lines = await rig.SettleAsync(offer);

        var state = await rig.Tools.GetGuestStatesAsync();
        Assert.Contains(" running ", state[105], StringComparison.Ordinal);
        Assert.Equal(before[106], state[106]);
        Assert.Equal("NEEDS_HUMAN", lines[^1].GetProperty("tools")[0].GetProperty("verdict").GetString());
    }

    private static async Task<JsonElement> OfferAsync(LlmRig rig)
    {
        var offer = await rig.AskAsync("can I start vm 105?", provider: "built-in");
        Assert.Single(offer.GetProperty("proposals").EnumerateArray());
        return offer;
    }

    private static void AssertNoToolCalls(JsonElement answer) =>
        Assert.Empty(answer.GetProperty("tools").EnumerateArray());
}
