using System.Text.Json;

namespace Jarvis.Server.Tests.Agent;

/// <summary>"Undo that" is about the last deed of a conversation, and never about one before it.</summary>
public sealed class UndoChatTests
{
    [Fact]
    public async Task What_was_approved_later_is_taken_back_and_not_what_was_done_before_it()
    {
        await using var rig = await LlmRig.StartAsync();
        var first = await rig.AskAsync("snapshot db");
        var before = await rig.Tools.WorldAsync();
        await rig.DecideAsync(await rig.AskAsync("stop ci", first), "approve");
        Assert.Contains(" stopped ", (await rig.Tools.WorldAsync())[104], StringComparison.Ordinal);

        var back = await rig.AskAsync("undo that", first);

        Assert.Empty(back.GetProperty("approvals").EnumerateArray());
        var world = await rig.Tools.WorldAsync();
        Assert.Contains(" running ", world[104], StringComparison.Ordinal);
        Assert.Equal(before[102], world[102]);
    }

    [Fact]
    public async Task A_deed_of_two_calls_that_were_approved_one_by_one_is_taken_back_whole()
    {
        await using var rig = await LlmRig.StartAsync();
        var stopped = await rig.AskAsync("stop ci and cache");
        foreach (var approval in stopped.GetProperty("approvals").EnumerateArray())
        {
            await rig.DecideAsync(stopped, "approve", approval.GetString());
        }

        Assert.Equal(2, stopped.GetProperty("approvals").GetArrayLength());

        await rig.AskAsync("undo that", stopped);

        var world = await rig.Tools.WorldAsync();
        Assert.All([world[103], world[104]], guest => Assert.Contains(" running ", guest, StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_a_model_did_is_taken_back_by_code()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new Reply(
                new Block.Call("c1", "start_vm", """{"guest":"nobody"}"""),
                new Block.Call("c2", "start_vm", """{"guest":105}"""),
                new Block.Call("c3", "get_cluster_status", "{}")
            ),
            new Reply(new Block.Say("It runs."))
        );
        var started = await rig.AskAsync("please start vm 105", provider: "Claude");
        Assert.Contains(" running ", (await rig.Tools.WorldAsync())[105], StringComparison.Ordinal);

        await rig.DecideAsync(await rig.AskAsync("undo that", started, "Claude"), "approve");

        Assert.Contains(" stopped ", (await rig.Tools.WorldAsync())[105], StringComparison.Ordinal);
        Assert.Equal(2, rig.Llm.Seen.Count);
    }

    [Fact]
    public async Task What_ended_after_its_answer_is_taken_back()
    {
        await using var rig = await LlmRig.StartAsync();
        // Without a clock that runs, no task of the cluster ends.
        var asking = rig.Tools.Cluster.AskAsync(HttpMethod.Post, "/api/chat", new { message = "please start vm 105" });
        await BrokenChatTests.BeginsAsync(rig.Tools.Cluster);
        var started = await rig.StopAsync(asking);
        await rig.LinesAsync(started, l => l.Count == 3);

        await rig.DecideAsync(await rig.AskAsync("undo that", started), "approve");

        Assert.Contains(" stopped ", (await rig.Tools.WorldAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_waits_was_denied_or_has_no_way_back_is_said_to_be_so()
    {
        await using var rig = await LlmRig.StartAsync();
        var first = await rig.AskAsync("snapshot db");
        var before = await rig.Tools.WorldAsync();

        var waits = await rig.AskAsync("shut down ci", first);
        Assert.StartsWith("“Shut down ci” still waits for approval", await WhyNotAsync(), StringComparison.Ordinal);
        await rig.DecideAsync(waits, "deny");
        Assert.Equal("There is nothing to take back: “shut down ci (104)” was denied.", await WhyNotAsync());
        await rig.DecideAsync(await rig.AskAsync("restart cache", first), "approve");
        Assert.StartsWith("I can't take “restart cache (103)” back", await WhyNotAsync(), StringComparison.Ordinal);
        Assert.Equal(before, await rig.Tools.WorldAsync());

        async Task<string?> WhyNotAsync()
        {
            var answer = await rig.AskAsync("undo that", first);
            Assert.Empty(answer.GetProperty("tools").EnumerateArray());
            return answer.GetProperty("text").GetString();
        }
    }

    [Fact]
    public async Task Nothing_is_taken_back_for_who_only_asks_or_may_mean_another_deed()
    {
        await using var rig = await LlmRig.StartAsync();
        var stopped = await rig.AskAsync("stop ci");
        await rig.DecideAsync(stopped, "approve");

        foreach (
            var said in (string[])
                [
                    "don't undo that",
                    "undo the backup of db",
                    "did you undo that",
                    "no need to undo that",
                    "I will undo that myself",
                    "revert that snapshot",
                    "can I undo that?",
                ]
        )
        {
            Assert.Empty((await rig.AskAsync(said, stopped, "built-in")).GetProperty("tools").EnumerateArray());
        }

        Assert.Contains(" stopped ", (await rig.Tools.WorldAsync())[104], StringComparison.Ordinal);
        await rig.AskAsync("yes", stopped);
        Assert.Contains(" running ", (await rig.Tools.WorldAsync())[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_a_model_noted_is_forgotten_and_not_what_was_noted_before()
    {
        await using var rig = await LlmRig.StartAsync();
        var first = await rig.AskAsync("remember that the rack stands in the cellar");
        rig.Llm.Add(
            new Reply(new Block.Call("c1", "remember", """{"text":"My cat is called Proxy"}""")),
            new Reply(new Block.Say("Noted."))
        );
        await rig.AskAsync("remember that my cat is called Proxy", first, "Claude");

        await rig.AskAsync("undo that", first);

        Assert.Equal(
            "The rack stands in the cellar",
            Text(
                Assert.Single(
                    (await rig.Tools.Cluster.AskAsync("/api/memory?tier=semantic"))
                        .GetProperty("items")
                        .EnumerateArray()
                )
            )
        );

        static string? Text(JsonElement memory) => memory.GetProperty("text").GetString();
    }
}
