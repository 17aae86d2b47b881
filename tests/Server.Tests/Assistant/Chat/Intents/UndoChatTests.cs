using System.Text.Json;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>"Undo that" refers to the last action of a conversation, never to an earlier one.</summary>
public sealed class UndoChatTests
{
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Undo_reverses_the_action_that_was_approved_last()
    {
        await using var rig = await LlmRig.StartAsync();
        var first = await rig.AskAsync("snapshot db");
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.DecideAsync(await rig.AskAsync("stop ci", first), "approve");
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[104], StringComparison.Ordinal);

        var undoAnswer = await rig.AskAsync("undo that", first);

        Assert.Empty(undoAnswer.GetProperty("approvals").EnumerateArray());
        var state = await rig.Tools.GetGuestStatesAsync();
        Assert.Contains(" running ", state[104], StringComparison.Ordinal);
        Assert.Equal(before[102], state[102]);
    }

    [Fact]
    public async Task Undo_reverses_a_start_a_snapshot_and_a_migration()
    {
        await using var rig = await LlmRig.StartAsync();
        (string Message, string Undo, bool NeedsApproval)[] cases =
        [
            ("start files", "undo that", false),
            ("snapshot ci", "undo", false),
            ("migrate spare to pve2", "undo that", true),
        ];
        foreach (var (message, undo, needsApproval) in cases)
        {
            var before = await rig.Tools.GetGuestStatesAsync();
            var answer = await rig.AskAsync(message);
            if (needsApproval)
            {
                await rig.DecideAsync(answer, "approve");
            }

            Assert.NotEqual(before, await rig.Tools.GetGuestStatesAsync());

            await rig.DecideAsync(await rig.AskAsync(undo, answer), "approve");

            Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        }
    }

    [Fact]
    public async Task Undo_does_not_offer_to_delete_a_guest()
    {
        await using var rig = await LlmRig.StartAsync();
        var cloned = await rig.AskAsync("clone spare as copy");
        await rig.DecideAsync(cloned, "approve");

        var answer = await rig.AskAsync("undo that", cloned);

        Assert.Empty(answer.GetProperty("tools").EnumerateArray());
        Assert.StartsWith(
            "I cannot undo “clone spare",
            answer.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Undo_restores_changed_settings_and_unsets_new_ones()
    {
        await using var rig = await LlmRig.StartAsync();
        await rig.Tools.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("delete", "cores"));
        var before = await rig.Tools.GetGuestStatesAsync();
        var changed = await rig.AskAsync("set cache to 4 cores and 3 gb ram");
        await rig.DecideAsync(changed, "approve");
        Assert.NotEqual(before, await rig.Tools.GetGuestStatesAsync());

        await rig.DecideAsync(await rig.AskAsync("undo that", changed), "approve");

        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Undo_leaves_a_setting_alone_that_was_changed_since()
    {
        await using var rig = await LlmRig.StartAsync();
        var changed = await rig.AskAsync("set cache to 4 cores");
        await rig.DecideAsync(changed, "approve");
        await rig.Tools.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("cores", "3"));

        var answer = await rig.AskAsync("undo that", changed);

        Assert.Empty(answer.GetProperty("approvals").EnumerateArray());
        var text = answer.GetProperty("text").GetString();
        Assert.Contains("the setting “cores” of cache (103) was changed", text, StringComparison.Ordinal);
        Assert.DoesNotContain("undo of", text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Undo_reverses_both_calls_of_an_action_that_were_approved_separately()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            // The read gives the model another round.
            new LlmReply(
                new LlmBlock.ToolCall("c1", "stop_vm", """{"guest":104}"""),
                new LlmBlock.ToolCall("r1", "get_node_status", """{"node":"pve1"}""")
            ),
            new LlmReply(new LlmBlock.ToolCall("c2", "stop_vm", """{"guest":102}"""))
        );
        rig.Llm.Fallback = static _ => new(new LlmBlock.Output("That is all."));
        var stopped = await rig.AskAsync("stop ci and db", provider: "Claude");
        foreach (var approval in stopped.GetProperty("approvals").EnumerateArray())
        {
            await rig.DecideAsync(stopped, "approve", approval.GetString());
        }

        Assert.Equal(2, stopped.GetProperty("approvals").GetArrayLength());
        await rig.SettleAsync(stopped);

        await rig.AskAsync("undo that", stopped);

        var state = await rig.Tools.GetGuestStatesAsync();
        Assert.All([state[102], state[104]], guest => Assert.Contains(" running ", guest, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_action_of_a_model_is_undone_without_asking_the_model()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "start_vm", """{"guest":"nobody"}"""),
                new LlmBlock.ToolCall("c2", "start_vm", """{"guest":105}"""),
                new LlmBlock.ToolCall("c3", "get_cluster_status", "{}")
            ),
            new LlmReply(new LlmBlock.Output("It runs."))
        );
        var started = await rig.AskAsync("please start vm 105", provider: "Claude");
        Assert.Contains(" running ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);

        await rig.DecideAsync(await rig.AskAsync("undo that", started, "Claude"), "approve");

        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        Assert.Equal(2, rig.Llm.Requests.Count);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_action_that_finished_after_its_answer_can_be_undone()
    {
        await using var rig = await LlmRig.StartAsync();
        // No cluster task finishes while the clock is stopped.
        var chatRequest = rig.Tools.Cluster.RequestAsync(
            HttpMethod.Post,
            "/api/chat",
            new { message = "please start vm 105" }
        );
        await InterruptedChatTests.WaitForToolRunAsync(rig.Tools.Cluster);
        var started = await rig.CancelRunAsync(chatRequest);
        await rig.WaitForLinesAsync(started, l => l.Count == 3);

        await rig.DecideAsync(await rig.AskAsync("undo that", started), "approve");

        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Undo_explains_that_an_action_is_pending_denied_or_irreversible()
    {
        await using var rig = await LlmRig.StartAsync();
        var first = await rig.AskAsync("snapshot db");
        var before = await rig.Tools.GetGuestStatesAsync();

        var pending = await rig.AskAsync("shut down ci", first);
        Assert.StartsWith(
            "“Shut down ci (104)” is still waiting for approval",
            await GetUndoRefusalAsync(),
            StringComparison.Ordinal
        );
        await rig.DecideAsync(pending, "deny");
        Assert.Equal("There is nothing to undo: “shut down ci (104)” was denied.", await GetUndoRefusalAsync());
        await rig.DecideAsync(await rig.AskAsync("restart cache", first), "approve");
        Assert.StartsWith(
            "I cannot undo “reboot cache (103)” automatically",
            await GetUndoRefusalAsync(),
            StringComparison.Ordinal
        );
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());

        async Task<string?> GetUndoRefusalAsync()
        {
            var answer = await rig.AskAsync("undo that", first);
            Assert.Empty(answer.GetProperty("tools").EnumerateArray());
            return answer.GetProperty("text").GetString();
        }
    }

    [Fact]
    public async Task A_question_or_an_ambiguous_undo_request_runs_nothing()
    {
        await using var rig = await LlmRig.StartAsync();
        var stopped = await rig.AskAsync("stop ci");
        await rig.DecideAsync(stopped, "approve");

        foreach (
            var message in (string[])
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
            Assert.Empty((await rig.AskAsync(message, stopped, "built-in")).GetProperty("tools").EnumerateArray());
        }

        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[104], StringComparison.Ordinal);
        await rig.AskAsync("yes", stopped);
        Assert.Contains(" running ", (await rig.Tools.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Undo_deletes_the_memory_that_a_model_saved_and_keeps_earlier_ones()
    {
        await using var rig = await LlmRig.StartAsync();
        var first = await rig.AskAsync("remember that the rack stands in the cellar");
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "remember", """{"text":"My cat is called Proxy"}""")),
            new LlmReply(new LlmBlock.Output("Noted."))
        );
        await rig.AskAsync("remember that my cat is called Proxy", first, "Claude");

        await rig.AskAsync("undo that", first);

        Assert.Equal(
            "The rack stands in the cellar",
            Text(
                Assert.Single(
                    (await rig.Tools.Cluster.RequestAsync("/api/memory?tier=semantic"))
                        .GetProperty("items")
                        .EnumerateArray()
                )
            )
        );

        static string? Text(JsonElement memory) => memory.GetProperty("text").GetString();
    }
}
