namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Requests that need a lookup, and replies to a plan that awaits approval.</summary>
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Automation)]
public sealed class PendingPlanChatTests
{
    [Fact]
    public async Task An_edited_plan_withdraws_the_earlier_approval_also_after_a_question_about_it()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var edited = await rig.ChatAsync("give db 6 GB >> will that cause downtime? >> make it 8 GB");

        Assert.StartsWith("Withdrew the request to change the memory of db", edited.Text, StringComparison.Ordinal);
        Assert.Empty(edited.Tools);
        Assert.Equal(8192, Assert.Single(edited.Proposals).GetProperty("args").GetProperty("memory_mib").GetInt32());
        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Theory]
    [InlineData("make it 6 GB", "create_snapshot update_guest restart_vm", 6144)]
    [InlineData("skip the reboot", "create_snapshot update_guest", 3072)]
    public async Task A_reply_edits_one_step_of_a_waiting_job_and_keeps_the_others(string reply, string tools, int mib)
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var edited = await rig.ChatAsync($"snapshot db as before, give it 3 GB of memory and reboot it >> {reply}");

        Assert.StartsWith("Withdrew the request", edited.Text, StringComparison.Ordinal);
        Assert.Equal(tools.Split(' '), edited.Proposals.Select(call => call.GetProperty("tool").GetString()));
        Assert.Equal(mib, edited.Proposals.ElementAt(1).GetProperty("args").GetProperty("memory_mib").GetInt32());
        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Fact]
    public async Task A_new_value_applies_to_every_guest_of_a_waiting_job()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var edited = await rig.ChatAsync("give db and web 3 GB of memory >> make it 6 GB");

        Assert.Equal(
            [6144, 6144],
            edited.Proposals.Select(call => call.GetProperty("args").GetProperty("memory_mib").GetInt32())
        );
    }

    [Fact]
    public async Task A_question_is_answered_from_the_plan_which_keeps_waiting()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var answer = await rig.ChatAsync("restart db >> will that cause downtime?");

        Assert.Contains("It interrupts db.", answer.Text, StringComparison.Ordinal);
        Assert.Single((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Fact]
    public async Task A_reply_can_skip_the_reboot_of_an_offered_update()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var answer = await rig.ChatAsync("update db >> skip the reboot");

        Assert.False(Assert.Single(answer.Proposals).GetProperty("args").GetProperty("reboot").GetBoolean());
    }

    [Fact]
    public async Task A_time_replaces_the_approval_request_with_the_proposal_of_a_schedule()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var answer = await rig.ChatAsync("restart db >> do it tomorrow at 3 instead");

        Assert.Empty(answer.Tools);
        Assert.Equal("create_schedule", Assert.Single(answer.Proposals).GetProperty("tool").GetString());
        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Fact]
    public async Task An_action_on_the_guests_of_a_list_is_only_proposed()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var answer = await rig.ChatAsync("which containers are running? >> back those up");

        Assert.Empty(answer.Tools);
        Assert.Equal(
            ["cache", "dns"],
            answer.Proposals.Select(call => call.GetProperty("args").GetProperty("guest").GetString()).Order()
        );
    }

    [Fact]
    public async Task A_disk_that_a_guess_selected_grows_only_after_a_confirmation()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var answer = await rig.ChatAsync("add 10 GB to the disk of web, zorblax zorblax");

        Assert.Equal("get_guest_config", Assert.Single(answer.Tools).GetProperty("name").GetString());
        Assert.StartsWith("Grow scsi0 of web (100) by 10 GiB?", answer.Text, StringComparison.Ordinal);
        Assert.EndsWith("I ignored “zorblax zorblax”.", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_that_starts_with_its_time_postpones_nothing()
    {
        await using var rig = await BuiltInChat.StartAsync("lab");

        var report = await rig.ChatAsync("tomorrow at 9, tell me how db is");
        var reboot = await rig.ChatAsync("tomorrow at 3, reboot db");
        var reminder = await rig.ChatAsync("set a reminder in 2 hours to test a restore");

        Assert.Equal("set_scheduled_report", Assert.Single(report.Tools).GetProperty("name").GetString());
        Assert.Equal("create_schedule", Assert.Single(reboot.Tools).GetProperty("name").GetString());
        Assert.Equal(
            "Test a restore",
            Assert.Single(reminder.Tools).GetProperty("args").GetProperty("text").GetString()
        );
    }
}
