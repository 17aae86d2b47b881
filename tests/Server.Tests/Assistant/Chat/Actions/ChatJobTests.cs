using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Several changes of one response become one job, which the chat reports step by step.</summary>
public sealed class ChatJobTests
{
    private const string Request = "free up pve3 a bit and get the spare one going";

    private static LlmBlock.ToolCall StopCi => new("c1", "stop_vm", """{"guest":104}""");

    private static LlmBlock.ToolCall StartSpare => new("c2", "start_vm", """{"guest":105}""");

    private static LlmBlock.ToolCall BackUpCache => new("c3", "backup_guest", """{"guest":103,"storage":"nfs"}""");

    [Fact]
    public async Task The_built_in_assistant_asks_once_and_reports_each_step()
    {
        await using var rig = await LlmRig.StartAsync();

        var answer = await rig.AskAsync("stop ci and cache");
        await rig.DecideAsync(answer, "approve");

        Assert.Equal(
            "That needs your approval: Run the job “Shut down ci (104) and shut down cache (103)”, which has 2 steps.",
            GetText(answer)
        );
        Assert.Matches(
            @"^Approved by admin\. The job is complete\.\n1\. Shut down ci \(104\)\. Verified: .*\n"
                + @"2\. Shut down cache \(103\)\. Verified: .*$",
            GetText((await rig.SettleAsync(answer))[^1])
        );
    }

    [Theory]
    [InlineData("give ci 3 GB of memory and restart it", "update_guest,restart_vm")]
    [InlineData("start spare and then stop it", "start_vm,shutdown_vm")]
    public async Task A_step_that_depends_on_an_earlier_one_shares_its_approval(string message, string tools)
    {
        await using var rig = await LlmRig.StartAsync();

        var answer = await rig.AskAsync(message);

        Assert.Equal(tools, string.Join(',', GetSteps(rig)));
        await rig.DecideAsync(answer, "approve");
        Assert.Contains("The job is complete.", GetText((await rig.SettleAsync(answer))[^1]), StringComparison.Ordinal);
        Assert.Empty(rig.Llm.Requests);
    }

    [Theory]
    [InlineData("start spare and files", "completed,completed")]
    [InlineData("start spare and stop files", "completed,refused")]
    [InlineData("stop files, then start spare", "refused,completed")]
    [InlineData("start ci and back up cache", "refused,completed")]
    [InlineData("back up cache and dns", "completed,completed")]
    [InlineData("back up cache and then start spare", "completed,completed")]
    public async Task Calls_that_need_no_approval_run_at_once(string message, string statuses)
    {
        await using var rig = await LlmRig.StartAsync(("Auth:AccessMinutes", "60"));

        var answer = await rig.AskAsync(message);

        Assert.Equal(statuses, string.Join(',', GetToolValues(answer, "status")));
        Assert.Empty(GetApprovals(rig));
    }

    [Fact]
    public async Task A_models_requested_calls_that_end_within_the_answer_each_get_their_own_result()
    {
        await using var rig = await LlmRig.StartAsync();
        var startFiles = new LlmBlock.ToolCall("c1", "start_container", """{"guest":106}""");
        rig.Llm.Add(new LlmReply(startFiles, StartSpare), Say("I started files and spare."));

        var answer = await rig.AskAsync("please start files and spare", provider: "Claude");

        Assert.Equal(["start_container", "start_vm"], GetToolValues(answer, "name"));
        Assert.Equal(["completed", "completed"], GetToolValues(answer, "status"));
        Assert.Null(GetUnproven((await rig.SettleAsync(answer))[^1]));
    }

    [Theory]
    [InlineData("back up cache, then start spare and stop ci", " running ")]
    [InlineData("stop ci and start spare", " running ")]
    [InlineData("stop ci and back up cache and start spare", " running ")]
    [InlineData("stop ci, then start spare", " stopped ")]
    public async Task A_refused_step_is_reported_and_stops_only_the_steps_that_depend_on_it(
        string message,
        string spareState
    )
    {
        await using var rig = await LlmRig.StartAsync(
            ("Auth:AccessMinutes", "60"),
            ("Safety:ProtectedGuests:0", "104")
        );

        var answer = await rig.AskAsync(message);

        Assert.Contains(
            ("shutdown_vm", "DENY_PROTECTED"),
            GetToolValues(answer, "name").Zip(GetToolValues(answer, "verdict"))
        );
        Assert.Contains(spareState, (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        Assert.Empty(GetApprovals(rig));
    }

    [Fact]
    public async Task A_models_call_in_a_stated_order_does_not_ask_before_the_earlier_one_is_decided()
    {
        await using var rig = await LlmRig.StartAsync();
        var read = new LlmBlock.ToolCall("r1", "get_node_status", """{"node":"pve1"}""");
        rig.Llm.Add(
            new LlmReply(StopCi, read),
            new LlmReply(new LlmBlock.ToolCall("c2", "stop_vm", """{"guest":102}"""))
        );

        var answer = await rig.AskAsync("stop ci, then stop db", provider: "Claude");

        Assert.Equal(["NEEDS_HUMAN", "ALLOW", "SKIPPED"], GetToolValues(answer, "verdict"));
        Assert.Single(GetApprovals(rig));
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task Each_call_of_a_model_gets_a_result_and_its_reads_stay_outside_the_job(string provider)
    {
        await using var rig = await LlmRig.StartAsync();
        var read = new LlmBlock.ToolCall("c3", "get_snapshots", """{"guest":102}""");
        rig.Llm.Add(new LlmReply(StopCi, read, StartSpare), Say("Db has one."), Say("I stopped ci and started spare."));

        var answer = await rig.AskAsync(Request, provider: provider);

        Assert.Equal(["run_job", "get_snapshots"], GetToolValues(answer, "name"));
        Assert.Equal(["stop_vm", "start_vm"], GetSteps(rig));
        Assert.Matches(
            "(?s)step 1 of a job of 2 steps.*awaiting_approval.*before-upgrade.*step 2 of a job of 2 steps",
            rig.Llm.Requests.Last().NewMessages
        );
        await rig.DecideAsync(answer, "approve");
        var lines = await rig.SettleAsync(answer);
        Assert.Equal("I stopped ci and started spare.", GetText(lines[^1]));
        Assert.Null(GetUnproven(lines[^1]));
        Assert.Matches("(?s)Result of step 1: .*UPID:.*Result of step 2: .*UPID:", rig.Llm.Requests.Last().NewMessages);
    }

    [Fact]
    public async Task A_step_that_only_waits_is_not_reported_as_an_empty_result()
    {
        await using var rig = await LlmRig.StartAsync();
        const string Job = """
            {"title":"Stop ci","steps":[{"tool":"stop_vm","args":{"guest":104}},{"tool":"wait_seconds","args":{"seconds":1}}]}
            """;
        rig.Llm.Add(new LlmReply(new LlmBlock.ToolCall("c1", "run_job", Job)), Say("I stopped ci."));

        var answer = await rig.AskAsync(Request);
        await rig.DecideAsync(answer, "approve");
        await rig.SettleAsync(answer);

        var results = rig.Llm.Requests.Last().NewMessages;
        Assert.Contains("Result of step 1", results, StringComparison.Ordinal);
        Assert.DoesNotContain("No results", results, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reply_confirms_a_yellow_job()
    {
        await using var rig = await LlmRig.StartAsync();
        var startFiles = new LlmBlock.ToolCall("c1", "start_container", """{"guest":106}""");
        rig.Llm.Add(new LlmReply(startFiles, StartSpare), Say("Both are running."));
        var answer = await rig.AskAsync(Request, provider: "Claude");

        var confirmation = await rig.AskAsync("yes", answer);

        Assert.Equal("Confirmed: run a job of 2 steps on files (106) and spare (105).", GetText(confirmation));
        Assert.Equal("Both are running.", GetText((await rig.SettleAsync(answer))[^1]));
        Assert.Contains(" running ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("I stopped ci.", false)]
    [InlineData("I backed up cache.", true)]
    [InlineData("I started spare.", true)]
    public async Task Only_the_completed_steps_of_a_stopped_job_count_as_done(string claim, bool isUnproven)
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi, BackUpCache, StartSpare), Say(claim));

        var (_, lines) = await RunJobWhoseBackupFailsAsync(rig);

        Assert.Matches(
            @"^Approved by admin\. The job stopped at step 2 of 3\.\n1\. Stopped ci \(104\)\. Verified: .*\n"
                + @"2\. Failed: back up cache \(103\) to nfs\. .*job errors.*\n3\. Not run: start spare \(105\)\.$",
            GetText(lines[^2])
        );
        Assert.Contains("Not run: start spare", rig.Llm.Requests.Last().NewMessages, StringComparison.Ordinal);
        Assert.Equal(isUnproven ? claim : null, GetUnproven(lines[^1]));
        var memories = (await rig.Tools.Cluster.RequestAsync("/api/memory?tier=episodic")).GetProperty("items");
        Assert.Equal(
            ["Back up cache (103) to nfs: failed.", "Stop ci (104): done."],
            memories.EnumerateArray().Select(GetText).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task The_servers_summary_lists_the_steps_of_a_stopped_job()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi, BackUpCache, StartSpare), new LlmReply { Status = 400 });

        var (_, lines) = await RunJobWhoseBackupFailsAsync(rig);

        Assert.Equal(
            "The model did not finish the request. Done and verified: stop ci (104). "
                + "Failed: back up cache (103) to nfs. Not run: start spare (105).",
            GetText(lines[^1])
        );
    }

    [Fact]
    public async Task A_wrong_step_is_refused_before_anything_runs_and_the_model_can_correct_it()
    {
        await using var rig = await LlmRig.StartAsync();
        var misspelled = new LlmBlock.ToolCall("c2", "start_vm", """{"guest":"nobody"}""");
        rig.Llm.Add(
            new LlmReply(StopCi, misspelled),
            new LlmReply(StopCi with { Id = "c3" }, StartSpare with { Id = "c4" })
        );

        var answer = await rig.AskAsync(Request, provider: "Claude");

        Assert.Equal(["refused", "awaitingApproval"], GetToolValues(answer, "status"));
        Assert.Matches("DENY_ARGS: Step 2: .*nobody", rig.Llm.Requests.ElementAt(1).NewMessages);
        Assert.Equal(["stop_vm", "start_vm"], GetSteps(rig));
    }

    [Theory]
    [InlineData("force stop ci and then reboot files", "built-in")]
    [InlineData(Request, "Claude")]
    public async Task Calls_that_the_gate_would_refuse_as_a_job_are_sent_one_by_one(string message, string provider)
    {
        await using var rig = await LlmRig.StartAsync();
        // The guest files is stopped, and no approval passphrase is set.
        rig.Llm.Add(new LlmReply(StopCi, new LlmBlock.ToolCall("c2", "reboot_node", """{"node":"pve3"}""")));

        var answer = await rig.AskAsync(message, provider: provider);

        Assert.Equal(["awaitingApproval", "refused"], GetToolValues(answer, "status"));
        Assert.Equal("stop_vm", Assert.Single(GetApprovals(rig)).Tool);
    }

    [Theory]
    [InlineData(JobLimits.MaxSteps, "run_job")]
    [InlineData(JobLimits.MaxSteps + 1, "create_snapshot")]
    public async Task More_calls_than_a_job_can_have_are_sent_one_by_one(int count, string tool)
    {
        await using var rig = await LlmRig.StartAsync();
        var calls = Enumerable
            .Range(1, count)
            .Select(i => new LlmBlock.ToolCall($"c{i}", "create_snapshot", $$"""{"guest":104,"name":"snap{{i}}"}"""));
        rig.Llm.Add(new LlmReply([.. calls]));

        await rig.AskAsync(Request, provider: "Claude");

        Assert.Equal(tool, Assert.Single(GetApprovals(rig)).Tool);
    }

    [Fact]
    public async Task A_retraction_that_names_one_of_its_guests_withdraws_the_job()
    {
        await using var rig = await LlmRig.StartAsync();
        var answer = await rig.AskAsync("stop ci and cache");

        var reply = await rig.AskAsync("no, don't stop cache", answer);

        Assert.StartsWith("Withdrew the request to run a job of 2 steps", GetText(reply), StringComparison.Ordinal);
        Assert.Empty(GetApprovals(rig));
    }

    [Theory]
    [InlineData("cancel that")]
    [InlineData("don't start spare")]
    public async Task A_retraction_cancels_a_running_job_but_a_plain_no_does_not(string retraction)
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(BackUpCache, StartSpare), Say("The job was cancelled."));
        var answer = await rig.AskAsync(Request, provider: "Claude");
        await rig.AskAsync("yes", answer);

        var plain = await rig.AskAsync("no", answer, "built-in");
        var reply = await rig.AskAsync(retraction, answer, "built-in");

        Assert.Equal("The job is still running. Say “cancel that” to stop it.", GetText(plain));
        Assert.Equal("Cancelled: run a job of 2 steps on cache (103) and spare (105).", GetText(reply));
        Assert.Contains(await rig.SettleAsync(answer), line =>
            GetText(line)!.Contains("Not run: start spare (105).", StringComparison.Ordinal)
        );
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Undo_that_plans_the_reverse_of_a_completed_job()
    {
        await using var rig = await LlmRig.StartAsync();
        var answer = await rig.AskAsync("stop ci and cache");
        await rig.DecideAsync(answer, "approve");
        await rig.SettleAsync(answer);

        await rig.AskAsync("undo that", answer);

        Assert.Equal(["start_container", "start_vm"], GetSteps(rig));
    }

    [Fact]
    public async Task Undo_that_reverses_the_completed_steps_of_a_stopped_job_and_names_the_others()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi, BackUpCache, StartSpare), Say("The backup failed."));
        var (answer, _) = await RunJobWhoseBackupFailsAsync(rig);

        var reply = await rig.AskAsync("undo that", answer);

        Assert.StartsWith("I cannot undo step 2. That needs your ", GetText(reply), StringComparison.Ordinal);
        Assert.Equal(["start_vm"], GetSteps(rig));
    }

    [Fact]
    public async Task A_job_that_continues_after_a_restart_is_reported_and_the_model_goes_on()
    {
        await using var rig = await LlmRig.StartAsync(("Auth:AccessMinutes", "60"));
        rig.Llm.Add(new LlmReply(BackUpCache, StartSpare), Say("I backed up cache and started spare."));
        var answer = await rig.AskAsync(Request, provider: "Claude");
        await rig.AskAsync("yes", answer);
        await rig.Tools.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(1));

        await rig.Tools.Cluster.RestartAsync();
        await rig.Tools.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(5));

        var lines = await rig.WaitForLinesAsync(answer, lines => lines.Count == 6);
        Assert.Matches(
            @"The job ran to its end, but not every step is confirmed\.\n1\. Ran: back up cache.*\n2\. Started spare",
            GetText(lines[4])
        );
        Assert.Equal("I backed up cache and started spare.", GetText(lines[5]));
        Assert.Null(GetUnproven(lines[5]));
    }

    private static async Task<(JsonElement Answer, List<JsonElement> Lines)> RunJobWhoseBackupFailsAsync(LlmRig rig)
    {
        await rig.Tools.Cluster.Simulators[0].AddFaultAsync("backup-fail", "103", null, ToolRig.Cancellation);
        var answer = await rig.AskAsync(Request, provider: "Claude");
        var approval = await rig.Tools.Cluster.RequestAsync($"/api/approvals/{Assert.Single(GetApprovals(rig)).Id}");
        await rig.Tools.DecideAsync(
            approval,
            new { decision = "approve", seen = approval.GetProperty("seen").GetString() }
        );
        return (answer, await rig.SettleAsync(answer));
    }

    private static IReadOnlyList<Approval> GetApprovals(LlmRig rig) =>
        rig.Tools.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Approvals.List();

    private static IEnumerable<string> GetSteps(LlmRig rig) =>
        Assert.Single(GetApprovals(rig)).Plan.Steps!.Select(step => step.Tool);

    private static LlmReply Say(string text) => new(new LlmBlock.Output(text));

    private static string? GetText(JsonElement line) => line.GetProperty("text").GetString();

    private static string? GetUnproven(JsonElement line) =>
        line.GetProperty("details").GetProperty("unproven").GetString();

    private static IEnumerable<string?> GetToolValues(JsonElement line, string name) =>
        line.GetProperty("tools").EnumerateArray().Select(call => call.GetProperty(name).GetString());
}
