using System.Text.Json;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Notifications)]
public sealed class RetractionChatTests
{
    [Fact]
    public async Task A_retraction_withdraws_the_waiting_approval_and_the_action_can_be_requested_again()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        var first = await rig.AskAsync("how is cache?");
        await rig.AskAsync("how is ci?", first);
        var otherConversation = await rig.AskAsync("shut down db");
        var otherApproval = Assert.Single(otherConversation.GetProperty("approvals").EnumerateArray()).GetString();

        foreach (var retraction in (string[])["cancel that", "yes but tomorrow", "no wait, the other one"])
        {
            var waiting = await rig.AskAsync("restart ci", first);
            Assert.Single(waiting.GetProperty("approvals").EnumerateArray());

            var answer = await rig.AskAsync(retraction, first, "built-in");

            Assert.StartsWith("Withdrew the request to reboot ci (104).", Text(answer), StringComparison.Ordinal);
            Assert.Empty(answer.GetProperty("tools").EnumerateArray());
            var open = Assert.Single((await rig.Tools.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
            Assert.Equal(otherApproval, open.GetProperty("id").GetString());
        }

        var corrected = await rig.AskAsync("yes", first);
        var call = Assert.Single(corrected.GetProperty("tools").EnumerateArray());
        Assert.Equal("restart_container", call.GetProperty("name").GetString());
        Assert.Equal("cache", call.GetProperty("args").GetProperty("guest").GetString());
        var lines = await rig.WaitForLinesAsync(first, all => all.Exists(IsOutcome));
        Assert.All(lines.Where(IsOutcome), line =>
            Assert.StartsWith("Withdrawn and not run: ", Text(line), StringComparison.Ordinal)
        );
        Assert.All(lines.Where(IsOutcome), line =>
            Assert.Equal("WITHDRAWN", line.GetProperty("tools")[0].GetProperty("verdict").GetString())
        );
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task A_withdrawn_request_is_not_called_denied()
    {
        await using var rig = await LlmRig.StartAsync();
        var waiting = await rig.AskAsync("shut down db");
        await rig.AskAsync("never mind", waiting, "built-in");

        var answer = await rig.AskAsync("undo that", waiting, "built-in");

        Assert.Equal("There is nothing to undo: “shut down db (102)” was not run.", Text(answer));
        var approval = await rig.Tools.Cluster.RequestAsync($"/api/approvals/{waiting.GetProperty("approvals")[0]}");
        Assert.True(approval.GetProperty("isWithdrawn").GetBoolean());
        var activity = await rig.Tools.Cluster.RequestAsync("/api/activity");
        Assert.Contains("\"status\":\"withdrawn\"", activity.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_late_retraction_suggests_an_undo_only_if_there_is_one()
    {
        await using var rig = await LlmRig.StartAsync();

        var reminder = await rig.AskAsync("remind me in 3 hours to call Bob");
        var afterReminder = Text(await rig.AskAsync("cancel that", reminder, "built-in"));
        var start = await rig.AskAsync("start spare");
        var afterStart = Text(await rig.AskAsync("cancel that", start, "built-in"));
        var memory = await rig.AskAsync("remember that backups go to tank");
        var afterMemory = Text(await rig.AskAsync("forget that", memory, "built-in"));

        Assert.Equal("It is too late to cancel “set a reminder”.", afterReminder);
        Assert.EndsWith("Say “undo that” to reverse it.", afterStart, StringComparison.Ordinal);
        Assert.StartsWith("Deleted that memory.", afterMemory, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_action_with_a_time_skips_the_fast_path_and_a_model_cannot_run_it_now()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}""")));

        var withModel = await rig.AskAsync("start spare next week");
        var withoutModel = await rig.AskAsync("start spare next week", provider: "built-in");

        Assert.Equal("Claude", withModel.GetProperty("provider").GetString());
        var call = Assert.Single(withModel.GetProperty("tools").EnumerateArray());
        Assert.Equal("NEEDS_HUMAN", call.GetProperty("verdict").GetString());
        Assert.StartsWith("I cannot schedule", Text(withoutModel), StringComparison.Ordinal);
        Assert.Empty(withoutModel.GetProperty("proposals").EnumerateArray());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    private static bool IsOutcome(JsonElement line) => line.GetProperty("role").GetString() == "outcome";

    private static string? Text(JsonElement answer) => answer.GetProperty("text").GetString();
}
