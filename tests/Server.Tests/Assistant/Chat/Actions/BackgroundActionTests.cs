using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Actions that outlast their answer, on the simulated cluster.</summary>
public sealed class BackgroundActionTests
{
    private const string Greeting = "good morning";

    private static LlmBlock.ToolCall BackUpCache => new("c1", "backup_guest", """{"guest":103,"storage":"nfs"}""");

    private static LlmBlock.ToolCall StartSpare => new("c2", "start_vm", """{"guest":105}""");

    [Fact]
    public async Task A_backup_is_acknowledged_within_two_seconds_and_its_result_is_posted()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();

        var answer = await AskForLongActionAsync(rig, "backup cache", "built-in");

        Assert.Equal(["running"], GetStatuses(answer));
        Assert.StartsWith("In progress: back up cache", GetText(answer), StringComparison.Ordinal);
        Assert.DoesNotMatch("Done|Backed up", GetText(answer));
        await GreetAsync(rig, answer);
        Assert.Single((await rig.Tools.Cluster.RequestAsync("/api/tools/runs")).EnumerateArray());

        var lines = await rig.SettleAsync(answer);

        var outcome = Assert.Single(lines, IsOutcome);
        Assert.StartsWith("Backed up cache", GetText(outcome), StringComparison.Ordinal);
        // A reloaded page links each call of the answer to its progress and result by the audit id.
        Assert.Equal(GetAuditIds(outcome), GetAuditIds(lines[1]));
    }

    [Theory]
    [InlineData("backup cache, dns and files", "The job completed only 2 of 3 steps", "Backed up files")]
    [InlineData(
        "back up cache, then back up dns, then back up files",
        "The job stopped at step 2 of 3",
        "Not run: back up files"
    )]
    public async Task Several_backups_are_acknowledged_within_two_seconds_and_each_result_is_posted(
        string message,
        string headline,
        string lastStep
    )
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        await FailBackupAsync(rig, "101");

        var answer = await AskForLongActionAsync(rig, message, "built-in");

        Assert.Equal(["running"], GetStatuses(answer));
        Assert.StartsWith("In progress: the job “Back up cache", GetText(answer), StringComparison.Ordinal);
        Assert.DoesNotMatch("Done|Backed up", GetText(answer));
        await GreetAsync(rig, answer);
        var outcome = Assert.Single(await rig.SettleAsync(answer), IsOutcome);
        Assert.Matches(
            $@"^{headline}\.
1\. Backed up cache.*
2\. Failed: back up dns.*job errors.*
3\. {lastStep}",
            GetText(outcome)
        );
        Assert.Equal(["failed"], GetStatuses(outcome));
    }

    [Theory]
    [InlineData("no", "built-in")]
    [InlineData("don't start spare", "built-in")]
    [InlineData("cancel that", "Claude")]
    public async Task A_retraction_skips_the_remaining_steps(string retraction, string provider)
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(new LlmReply(BackUpCache, StartSpare));
        var answer = await AskForLongActionAsync(rig, "back up cache and then start spare", provider);

        var reply = await SendAsync(rig, answer, retraction, provider);

        Assert.Matches(@"^Cancelled any remaining steps of the request\. Still running: back up cache", GetText(reply));
        Assert.Contains(await rig.SettleAsync(answer), IsCancelledStart);
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Editing_a_message_skips_the_remaining_steps()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        var answer = await AskForLongActionAsync(rig, "back up cache and then start spare", "built-in");
        var first = (await rig.WaitForLinesAsync(answer, _ => true))[0].GetProperty("number").GetInt32();

        await SendAsync(rig, answer, Greeting, "built-in", first);

        Assert.Contains(await rig.SettleAsync(answer), IsCancelledStart);
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deleting_the_conversation_skips_the_remaining_steps()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        var answer = await AskForLongActionAsync(rig, "back up cache and then start spare", "built-in");
        var path = $"/api/chat/sessions/{answer.GetProperty("sessionId").GetString()}";

        using var response = await rig.Tools.Cluster.RequestAsync(HttpMethod.Delete, path);

        var jobs = rig.Tools.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Jobs;
        Assert.NotNull(jobs.Read(GetAuditIds(answer).Single()!)!.StopReason);
    }

    [Fact]
    public async Task Quick_actions_run_in_order_without_an_approval()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();

        var answer = await rig.AskAsync("start spare and then snapshot ci");

        Assert.Equal(["completed", "completed"], GetStatuses(answer));
    }

    [Fact]
    public async Task A_model_must_ask_for_the_step_after_a_failed_action()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        await FailBackupAsync(rig, "103");
        rig.Llm.Add(
            new LlmReply(BackUpCache),
            new LlmReply(StartSpare),
            new LlmReply(new LlmBlock.Output("The backup failed."))
        );

        var answer = await AskForLongActionAsync(rig, "please back up cache, then start spare", "Claude");

        Assert.Equal("In progress: back up cache (103) to nfs. I will report the result here.", GetText(answer));
        Assert.Single(rig.Llm.Requests);
        var lines = await rig.SettleAsync(answer);
        Assert.StartsWith("Failed: back up cache", GetText(lines[2]), StringComparison.Ordinal);
        Assert.Equal(["awaitingApproval"], GetStatuses(lines[3]));
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_continues_the_request_after_the_action()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(
            new LlmReply(BackUpCache),
            new LlmReply(
                new LlmBlock.Output("I have backed up cache."),
                new LlmBlock.ToolCall("c2", "shutdown_container", """{"guest":103}""")
            )
        );
        var answer = await AskForLongActionAsync(rig, "please back up cache, then shut it down", "Claude");
        Assert.Single(rig.Llm.Requests);

        var lines = await rig.SettleAsync(answer);

        Assert.Matches(
            @"^Backed up cache \(103\) to nfs\. Verified: \S+ has a new backup of cache \(103\)\.$",
            GetText(lines[^2])
        );
        Assert.Equal(["awaitingApproval"], GetStatuses(lines[^1]));
        Assert.Equal(JsonValueKind.Null, lines[^1].GetProperty("details").GetProperty("unproven").ValueKind);
        var resumed = rig.Llm.Requests.ElementAt(1);
        Assert.Contains("UPID:", resumed.NewMessages, StringComparison.Ordinal);
        Assert.Contains("then shut it down", resumed.NewMessages, StringComparison.Ordinal);
        // The strict fake accepts the stored history.
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Fine.")));
        Assert.Equal("Fine.", GetText(await rig.AskAsync("tell me a tale", answer, "Claude")));
    }

    [Theory]
    [InlineData("no", "built-in")]
    [InlineData("cancel that", "Claude")]
    public async Task A_retraction_keeps_the_model_from_continuing(string retraction, string provider)
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(new LlmReply(BackUpCache), new LlmReply(StartSpare));
        var answer = await AskForLongActionAsync(rig, "back up cache and then start spare", "Claude");

        var reply = await SendAsync(rig, answer, retraction, provider);

        Assert.Matches(@"^Cancelled any remaining steps of the request\. Still running: back up cache", GetText(reply));
        var lines = await rig.SettleAsync(answer);
        Assert.StartsWith("You cancelled the request.", GetText(lines[^1]), StringComparison.Ordinal);
        Assert.Single(rig.Llm.Requests);
    }

    [Fact]
    public async Task Editing_a_message_keeps_the_model_from_continuing()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(new LlmReply(BackUpCache), new LlmReply(StartSpare));
        var answer = await AskForLongActionAsync(rig, "back up cache and then start spare", "Claude");
        var first = (await rig.WaitForLinesAsync(answer, _ => true))[0].GetProperty("number").GetInt32();

        await SendAsync(rig, answer, Greeting, "built-in", first);

        await rig.SettleAsync(answer);
        Assert.Single(rig.Llm.Requests);
    }

    [Fact]
    public async Task A_model_must_ask_after_the_user_sent_another_message()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(
            new LlmReply(BackUpCache),
            new LlmReply(StartSpare),
            new LlmReply(new LlmBlock.Output("That is all."))
        );
        var answer = await AskForLongActionAsync(rig, "please back up cache, then start spare", "Claude");

        await GreetAsync(rig, answer);

        var lines = await rig.SettleAsync(answer);
        Assert.Contains("has written again", rig.Llm.Requests.ElementAt(1).NewMessages, StringComparison.Ordinal);
        Assert.Equal(["awaitingApproval"], GetStatuses(lines[5]));
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_withdraws_an_approval_that_was_requested_in_the_background()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(
            new LlmReply(BackUpCache),
            new LlmReply(new LlmBlock.ToolCall("c2", "stop_vm", """{"guest":104}"""))
        );
        rig.Llm.Fallback = static _ => new(new LlmBlock.Output("That is all."));
        var answer = await AskForLongActionAsync(rig, "please back up cache, then stop ci", "Claude");
        Assert.Equal(["awaitingApproval"], GetStatuses((await rig.SettleAsync(answer))[^1]));

        var reply = await SendAsync(rig, answer, "no", "built-in");

        Assert.StartsWith("Withdrew the request to ", GetText(reply), StringComparison.Ordinal);
        var kernel = rig.Tools.Cluster.Server.Services.GetRequiredService<SafetyKernel>();
        Assert.Empty(kernel.Approvals.List(openOnly: true, 10));
    }

    /// <summary>Gets the answer while the clock advances by less than two seconds.</summary>
    private static async Task<JsonElement> AskForLongActionAsync(LlmRig rig, string message, string provider)
    {
        var cluster = rig.Tools.Cluster;
        var asking = cluster.RequestAsync(HttpMethod.Post, "/api/chat", new { message, provider });
        await InterruptedChatTests.WaitForToolRunAsync(cluster);

        await cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(1.9));
        using var response = await asking;
        return await response.Content.ReadFromJsonAsync<JsonElement>(ToolRig.Cancellation);
    }

    private static async Task GreetAsync(LlmRig rig, JsonElement answer) =>
        await SendAsync(rig, answer, Greeting, "built-in");

    /// <summary>Sends another message while the clock stands still, so the action is certainly still running.</summary>
    private static async Task<JsonElement> SendAsync(
        LlmRig rig,
        JsonElement answer,
        string message,
        string provider,
        int? from = null
    )
    {
        var request = new
        {
            message,
            sessionId = answer.GetProperty("sessionId").GetString(),
            provider,
            from,
        };
        using var response = await rig.Tools.Cluster.RequestAsync(HttpMethod.Post, "/api/chat", request);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadFromJsonAsync<JsonElement>(ToolRig.Cancellation);
    }

    private static bool IsCancelledStart(JsonElement line) =>
        GetText(line) is { } text
        && text.Contains("cancelled or edited the request.\n1. Backed up cache", StringComparison.Ordinal)
        && text.EndsWith("2. Not run: start spare (105).", StringComparison.Ordinal);

    private static Task<string> FailBackupAsync(LlmRig rig, string vmid) =>
        rig.Tools.Cluster.Simulators[0].AddFaultAsync("backup-fail", vmid, null, ToolRig.Cancellation);

    private static bool IsOutcome(JsonElement line) => line.GetProperty("role").GetString() == "outcome";

    private static string? GetText(JsonElement line) => line.GetProperty("text").GetString();

    private static IEnumerable<string?> GetStatuses(JsonElement line) =>
        line.GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("status").GetString());

    private static IEnumerable<string?> GetAuditIds(JsonElement line) =>
        line.GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("auditId").GetString());
}
