using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Assistant.Support;
using Jarvis.Server.Tests.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Actions;

/// <summary>Actions that outlast their answer, on the simulated cluster.</summary>
public sealed class BackgroundActionTests
{
    private const string Greeting = "good morning";

    private static LlmBlock.ToolCall BackUpCache => new("c1", "backup_guest", """{"guest":103,"storage":"nfs"}""");

    private static LlmBlock.ToolCall StartSpare => new("c2", "start_vm", """{"guest":105}""");

    [Fact]
    public async Task Several_backups_are_acknowledged_within_two_seconds_and_each_result_is_posted()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        await FailBackupAsync(rig, "101");

        var answer = await AskForLongActionAsync(rig, "backup cache, dns and files", "built-in");

        Assert.Equal(["running", "queued", "queued"], GetStatuses(answer));
        Assert.StartsWith("In progress: back up cache", GetText(answer), StringComparison.Ordinal);
        Assert.DoesNotMatch("Done|Backed up", GetText(answer));
        await GreetAsync(rig, answer);
        Assert.Single((await rig.Tools.Cluster.RequestAsync("/api/tools/runs")).EnumerateArray());

        var lines = await rig.SettleAsync(answer);

        var outcomes = lines.Where(IsOutcome).ToList();
        Assert.Collection(
            outcomes.Select(GetText),
            text => Assert.StartsWith("Backed up cache", text, StringComparison.Ordinal),
            text => Assert.Matches("^Failed: back up dns.*job errors", text),
            text => Assert.StartsWith("Backed up files", text, StringComparison.Ordinal)
        );
        // A reloaded page links each call of the answer to its progress and result by the audit id.
        Assert.Equal(outcomes.SelectMany(GetAuditIds), GetAuditIds(lines[1]));
    }

    [Fact]
    public async Task A_step_that_depends_on_a_failed_action_is_not_run_and_the_model_must_ask_for_it()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        await FailBackupAsync(rig, "103");
        rig.Llm.Add(
            new LlmReply(BackUpCache, StartSpare),
            new LlmReply(StartSpare with { Id = "c3" }),
            new LlmReply(new LlmBlock.Output("The backup failed."))
        );

        var answer = await AskForLongActionAsync(rig, "please back up cache, then start spare", "Claude");

        Assert.Equal(
            "In progress: back up cache (103) to nfs. Queued: start spare (105). I will report the result here.",
            GetText(answer)
        );
        Assert.Single(rig.Llm.Requests);
        await rig.SettleAsync(answer);
        var lines = await rig.WaitForLinesAsync(answer, l => l.Count == 5);
        Assert.StartsWith("Failed: back up cache", GetText(lines[2]), StringComparison.Ordinal);
        Assert.Equal("Not run: start spare (105). An earlier step did not succeed.", GetText(lines[3]));
        Assert.Equal(["awaitingApproval"], GetStatuses(lines[4]));
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_continues_the_request_after_the_action()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(
            new LlmReply(BackUpCache),
            new LlmReply(new LlmBlock.ToolCall("c2", "shutdown_container", """{"guest":103}""")),
            new LlmReply(new LlmBlock.Output("I have backed up cache. The shutdown needs your approval."))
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
    public async Task A_retraction_skips_the_queued_steps(string retraction, string provider)
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(new LlmReply(BackUpCache, StartSpare));
        rig.Llm.Fallback = static _ => new(new LlmBlock.Output("That is all."));
        var answer = await AskForLongActionAsync(rig, "back up cache and then start spare", provider);

        var reply = await SendAsync(rig, answer, retraction, provider);

        Assert.Matches(@"^Cancelled: start spare.*\. Still running: back up cache", GetText(reply));
        var lines = await rig.SettleAsync(answer);
        Assert.Equal(["running", "refused"], GetStatuses(lines[1]));
        Assert.Contains(lines, IsCancelledStart);
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Editing_a_message_skips_the_queued_steps()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        var answer = await AskForLongActionAsync(rig, "back up cache and then start spare", "built-in");
        var first = (await rig.WaitForLinesAsync(answer, _ => true))[0].GetProperty("number").GetInt32();

        await SendAsync(rig, answer, Greeting, "built-in", first);

        Assert.Contains(await rig.SettleAsync(answer), IsCancelledStart);
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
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
    public async Task A_models_queued_step_asks_after_the_user_sent_another_message()
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(new LlmReply(BackUpCache, StartSpare));
        var answer = await AskForLongActionAsync(rig, "please back up cache, then start spare", "Claude");

        await GreetAsync(rig, answer);

        await rig.SettleAsync(answer);
        var approval = Assert.Single((await rig.Tools.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
        Assert.Equal("start_vm", approval.GetProperty("tool").GetString());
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

    [Theory]
    [InlineData("approve", " running ")]
    [InlineData("deny", " stopped ")]
    public async Task A_step_after_one_that_needs_approval_waits_for_the_decision(string decision, string expected)
    {
        await using var rig = await LlmRig.StartWithBackgroundActionsAsync();
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "stop_vm", """{"guest":104}""")),
            new LlmReply(StartSpare)
        );
        rig.Llm.Fallback = static _ => new(new LlmBlock.Output("That is all."));

        var answer = await rig.AskAsync("please stop ci, then start spare", provider: "Claude");

        Assert.Equal(["awaitingApproval", "queued"], GetStatuses(answer));
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        await rig.DecideAsync(answer, decision);
        Assert.Equal(2, (await rig.SettleAsync(answer)).Count(IsOutcome));
        Assert.Contains(expected, (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_step_that_was_queued_when_the_server_stopped_is_reported_as_not_run()
    {
        using var folder = new TestFolder();
        await using var llm = await FakeLlm.StartAsync();
        (string, string)[] settings = [.. await LlmRig.CreateSettingsAsync(llm), ("Data:Folder", folder.File("data"))];
        llm.Add(new LlmReply(new LlmBlock.ToolCall("c1", "stop_vm", """{"guest":104}""")), new LlmReply(StartSpare));
        JsonElement answer;
        await using (var before = await ClusterRig.StartAsync([1], settings))
        {
            var request = new { message = "please stop ci, then start spare", provider = "Claude" };
            using var response = await before.RequestAsync(HttpMethod.Post, "/api/chat", request);
            answer = await response.Content.ReadFromJsonAsync<JsonElement>(ToolRig.Cancellation);
        }

        await using var rig = new LlmRig
        {
            Tools = new() { Cluster = await ClusterRig.StartAsync([1], settings) },
            Llm = llm,
        };

        var lines = await rig.WaitForLinesAsync(answer, l => l.Any(IsOutcome));
        Assert.Matches(
            @"^Not run: start .*105.*\. The server restarted before this step started\.$",
            GetText(lines[2])
        );
        Assert.Equal(["awaitingApproval", "refused"], GetStatuses(lines[1]));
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
        && text.StartsWith("Not run: start spare", StringComparison.Ordinal)
        && text.EndsWith("You cancelled or edited the request.", StringComparison.Ordinal);

    private static Task<string> FailBackupAsync(LlmRig rig, string vmid) =>
        rig.Tools.Cluster.Simulators[0].AddFaultAsync("backup-fail", vmid, null, ToolRig.Cancellation);

    private static bool IsOutcome(JsonElement line) => line.GetProperty("role").GetString() == "outcome";

    private static string? GetText(JsonElement line) => line.GetProperty("text").GetString();

    private static IEnumerable<string?> GetStatuses(JsonElement line) =>
        line.GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("status").GetString());

    private static IEnumerable<string?> GetAuditIds(JsonElement line) =>
        line.GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("auditId").GetString());
}
