using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>A model's request goes on after each decision, until it is done or the server says where it stopped.</summary>
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Assistant)]
public sealed class RequestContinuationTests
{
    private const string Job = "free up pve3 a bit and get the spare one going";

    private static LlmBlock.ToolCall StopCi => new("c1", "stop_vm", """{"guest":104}""");

    private static LlmBlock.ToolCall StartSpare => new("c2", "start_vm", """{"guest":105}""");

    /// <summary>A model gets another round for the result of a read, although an approval is pending.</summary>
    private static LlmBlock.ToolCall ReadNode => new("r1", "get_node_status", """{"node":"pve1"}""");

    [Fact]
    public async Task Each_step_gets_one_confirmation_and_the_request_ends_with_the_models_summary()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi), new LlmReply(StartSpare), Say("Both are verified."));
        var answer = await rig.AskAsync(Job, provider: "Claude");

        await rig.DecideAsync(answer, "approve");
        await rig.SettleAsync(answer);
        var confirmation = await rig.AskAsync("yes", answer);
        var lines = await rig.SettleAsync(answer);

        Assert.Equal("Confirmed: start spare (105).", GetText(confirmation));
        Assert.Equal("Both are verified.", GetText(lines[^1]));
        var states = await rig.Tools.GetGuestStatesAsync();
        Assert.Contains(" stopped ", states[104], StringComparison.Ordinal);
        Assert.Contains(" running ", states[105], StringComparison.Ordinal);
        var resumed = rig.Llm.Requests.ElementAt(1).NewMessages;
        Assert.Contains("UPID:", resumed, StringComparison.Ordinal);
        Assert.Contains(Job, resumed, StringComparison.Ordinal);
        Assert.DoesNotContain("written again", rig.Llm.Requests.Last().NewMessages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_server_says_that_an_approval_is_pending_without_asking_the_model()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("ci uses the most."), StopCi));

        var answer = await rig.AskAsync(Job, provider: "Claude");

        Assert.Equal(
            "ci uses the most.\n\nWaiting for approval: stop ci (104). I will report the result here.",
            GetText(answer)
        );
        Assert.Single(rig.Llm.Requests);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_model_replaces_its_own_request_and_continues_after_the_new_one(bool isSameAnswer)
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(StopCi),
            isSameAnswer ? new LlmReply(StopCi, ReadNode) : new LlmReply(StopCi),
            new LlmReply(
                new LlmBlock.ToolCall("c2", "withdraw_request", "{}"),
                new LlmBlock.ToolCall("c3", "shutdown_vm", """{"guest":104}""")
            ),
            Say("That is all.")
        );
        var other = await rig.AskAsync(Job, provider: "Claude");
        var answer = await rig.AskAsync(Job, provider: "Claude");
        if (!isSameAnswer)
        {
            answer = await rig.AskAsync("be gentle with the build box", answer, "Claude");
        }

        var open = GetService<SafetyKernel>(rig).Approvals.List();
        Assert.Equal(2, open.Count);
        Assert.Contains(open, approval => approval.Id == other.GetProperty("approvals")[0].GetString());
        await rig.DecideAsync(answer, "approve", Assert.Single(open, approval => approval.Tool is "shutdown_vm").Id);

        var texts = (await rig.SettleAsync(answer)).ConvertAll(line => GetText(line)!);
        Assert.Equal("That is all.", texts[^1]);
        Assert.Contains(texts, text => text.StartsWith("The assistant withdrew", StringComparison.Ordinal));
        Assert.DoesNotContain(texts, text => text.Contains("You cancelled", StringComparison.Ordinal));
        Assert.Equal(4, rig.Llm.Requests.Count);
    }

    [Fact]
    public async Task Several_decisions_lead_to_one_turn()
    {
        await using var rig = await LlmRig.StartAsync();
        var stopDb = new LlmBlock.ToolCall("c2", "stop_vm", """{"guest":102}""");
        rig.Llm.Add(new LlmReply(StopCi, ReadNode), new LlmReply(stopDb), Say("One of two."));
        var answer = await rig.AskAsync("get rid of the load from ci and db", provider: "Claude");
        var approvals = answer.GetProperty("approvals").EnumerateArray().Select(id => id.GetString()).ToList();

        await rig.DecideAsync(answer, "deny", approvals[1]);
        await rig.SettleAsync(answer);
        Assert.Equal(2, rig.Llm.Requests.Count);
        await rig.DecideAsync(answer, "approve", approvals[0]);
        var lines = await rig.SettleAsync(answer);

        Assert.Equal(["user", "assistant", "outcome", "outcome", "assistant"], lines.Select(GetRole));
        Assert.Matches("Denied by admin.*Approved by admin", rig.Llm.Requests.Last().NewMessages);
    }

    [Theory]
    [InlineData("approve", "ALLOW_LOGGED")]
    [InlineData("deny", "NEEDS_HUMAN")]
    public async Task The_authority_of_the_message_lasts_until_a_denial(string decision, string verdict)
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi), new LlmReply(StartSpare), Say("That is all."));
        var answer = await rig.AskAsync("stop ci and start spare", provider: "Claude");

        await rig.DecideAsync(answer, decision);

        Assert.Equal([verdict], GetVerdicts((await rig.SettleAsync(answer))[^1]));
    }

    [Fact]
    public async Task A_models_next_step_is_skipped_until_the_decision_and_asks_after_a_denial()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(StopCi, ReadNode),
            new LlmReply(StartSpare),
            new LlmReply(StartSpare with { Id = "c3" })
        );
        var answer = await rig.AskAsync("stop ci and start spare", provider: "Claude");
        Assert.Equal(["NEEDS_HUMAN", "ALLOW", ActionSequence.SkippedVerdict], GetVerdicts(answer));
        Assert.Equal(
            "Waiting for approval: stop ci (104). Not run yet: start spare (105). I will report the result here.",
            GetText(answer)
        );
        Assert.Empty(ClaimDetector.FindClaims(GetText(answer)!));

        await rig.DecideAsync(answer, "deny");

        Assert.Equal(["NEEDS_HUMAN"], GetVerdicts((await rig.SettleAsync(answer))[^1]));
    }

    [Fact]
    public async Task A_skipped_step_that_the_model_repeats_runs_and_counts_once()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(
            new LlmReply(StopCi, ReadNode),
            new LlmReply(StartSpare),
            new LlmReply(StartSpare with { Id = "c3" }),
            new LlmReply { Status = 400 }
        );
        var answer = await rig.AskAsync("stop ci, then start spare", provider: "Claude");
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);

        await rig.DecideAsync(answer, "approve");

        Assert.Equal(
            "The model did not finish the request. Done and verified: stop ci (104); start spare (105).",
            GetText((await rig.SettleAsync(answer))[^1])
        );
    }

    [Fact]
    public async Task A_reply_confirms_neither_a_red_action_nor_an_older_request()
    {
        await using var rig = await LlmRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        rig.Llm.Add(new LlmReply(StopCi), new LlmReply(StartSpare), Say("Once upon a time. More?"));
        var red = await rig.AskAsync(Job, provider: "Claude");
        var refusal = await rig.AskAsync("yes", red);
        var yellow = await rig.AskAsync(Job, provider: "Claude");
        await rig.AskAsync("tell me a tale", yellow, "Claude");

        await rig.AskAsync("yes", yellow, "built-in");

        Assert.StartsWith("A reply in the chat does not approve", GetText(refusal), StringComparison.Ordinal);
        Assert.Equal(2, GetService<SafetyKernel>(rig).Approvals.List().Count);
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task A_yes_in_a_chat_service_does_not_confirm_a_plan_that_was_not_delivered()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StartSpare));
        var session = (await rig.AskAsync(Job, provider: "Claude")).GetProperty("sessionId").GetString()!;
        var lines = await GetService<ConversationStore>(rig)
            .GetLinesAsync("admin", session, false, ToolRig.Cancellation);
        var user = new Caller.Model { User = "admin", Role = Role.Admin };

        foreach (var channel in (string[])["telegram", "voice"])
        {
            var reply = await GetService<ChatApprovalService>(rig)
                .ConfirmAsync(user, channel, session, lines!, ToolRig.Cancellation);

            Assert.StartsWith("Not confirmed, because its plan has not reached you", reply, StringComparison.Ordinal);
        }

        Assert.Single(GetService<SafetyKernel>(rig).Approvals.List());
    }

    [Fact]
    public async Task A_retraction_stops_the_answer_that_continues_its_request()
    {
        await using var rig = await LlmRig.StartAsync();
        var paused = new LlmReply(new LlmBlock.Output("Next I start it."), StartSpare) { PauseAfter = "Next I" };
        rig.Llm.Add(new LlmReply(StopCi), paused);
        var answer = await rig.AskAsync("stop ci and start spare", provider: "Claude");
        await rig.DecideAsync(answer, "approve");
        for (var requests = 0; requests < 2; requests++)
        {
            await rig.Llm.WaitForRequestAsync();
        }

        await rig.AskAsync("cancel that", answer, "built-in");

        var lines = await rig.SettleAsync(answer);
        Assert.True(lines[3].GetProperty("details").GetProperty("stopped").GetBoolean());
        Assert.Contains(" stopped ", (await rig.Tools.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_that_fails_after_a_change_in_its_first_answer_leaves_the_servers_summary()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StartSpare), new LlmReply { Status = 400 }, new LlmReply { Status = 400 });

        var answer = await rig.AskAsync("start spare", provider: "Claude");

        Assert.Equal(
            "The model did not finish the request. Done and verified: start spare (105).",
            GetText((await rig.SettleAsync(answer))[^1])
        );
    }

    [Fact]
    public async Task A_reminder_that_the_user_accepts_is_set_after_untrusted_text()
    {
        await using var rig = await LlmRig.StartAsync();
        var at = rig.Tools.Cluster.Server.Time.GetUtcNow().AddDays(1);
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "inspect_guest", """{"guest":102,"command":"df -h"}""")),
            new LlmReply(new LlmBlock.ToolCall("c2", "set_reminder", $$"""{"text":"Check db","at":"{{at:s}}Z"}""")),
            Say("The reminder is set.")
        );
        var answer = await rig.AskAsync("how is the disk of db holding up?", provider: "Claude");
        Assert.Equal(["ALLOW_LOGGED", "NEEDS_HUMAN"], GetVerdicts(answer));
        Assert.NotEmpty(Assert.Single(GetService<SafetyKernel>(rig).Approvals.List()).Plan.UntrustedSources);

        await rig.AskAsync("yes please", answer);
        await rig.SettleAsync(answer);

        var reminders = await rig.AskAsync("what reminders do I have?");
        Assert.Contains("Check db", GetText(reminders), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_at_its_cost_limit_ends_with_the_servers_summary()
    {
        await using var rig = await LlmRig.StartAsync(("Agent:RequestUsd", "0"));
        rig.Llm.Add(new LlmReply(StopCi));
        var answer = await rig.AskAsync(Job, provider: "Claude");

        await rig.DecideAsync(answer, "approve");

        Assert.Equal(
            "The request stopped at its cost limit of 0.00 USD. Say “continue” to go on. Done and verified: stop ci (104).",
            GetText((await rig.SettleAsync(answer))[^1])
        );
        Assert.Single(rig.Llm.Requests);
    }

    [Fact]
    public async Task A_model_that_fails_after_a_decision_leaves_the_servers_summary()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi), new LlmReply { Status = 400 });
        var answer = await rig.AskAsync(Job, provider: "Claude");

        await rig.DecideAsync(answer, "deny");

        Assert.Equal(
            "The model did not finish the request. Not run: stop ci (104).",
            GetText((await rig.SettleAsync(answer))[^1])
        );
    }

    [Fact]
    public async Task An_expired_approval_ends_the_request_without_calling_the_model()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi), new LlmReply(StartSpare));
        var answer = await rig.AskAsync(Job, provider: "Claude");
        await rig.DecideAsync(answer, "approve");
        await rig.SettleAsync(answer);

        rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(6));

        Assert.Equal(
            "The request stopped, because an approval request expired. Done and verified: stop ci (104). "
                + "Not run: start spare (105).",
            GetText((await rig.SettleAsync(answer))[^1])
        );
        Assert.Equal(2, rig.Llm.Requests.Count);
    }

    [Fact]
    public async Task An_approval_that_expires_after_a_restart_ends_the_request_with_the_servers_summary()
    {
        await using var rig = await LlmRig.StartAsync(("Auth:AccessMinutes", "60"));
        rig.Llm.Add(new LlmReply(StopCi), new LlmReply(StartSpare));
        var answer = await rig.AskAsync(Job, provider: "Claude");
        await rig.DecideAsync(answer, "approve");
        await rig.SettleAsync(answer);

        await rig.Tools.Cluster.RestartAsync();
        await rig.Tools.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(20), TimeSpan.FromSeconds(30));

        Assert.Matches(
            @"^The request stopped, because an approval request expired\. Done and verified: .*104",
            GetText((await rig.SettleAsync(answer))[^1])
        );
    }

    [Fact]
    public async Task Stopping_the_answer_that_continues_a_request_leaves_the_servers_summary()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(StopCi), Say("Next is the spare one.") with { PauseAfter = "Next" });
        var answer = await rig.AskAsync(Job, provider: "Claude");
        await rig.DecideAsync(answer, "approve");

        await rig.Tools.Cluster.Server.Time.WaitUntilIdleAsync();
        using var stopped = await rig.Tools.Cluster.RequestAsync(
            HttpMethod.Post,
            $"/api/chat/runs/{await rig.GetActiveRunIdAsync()}/cancel"
        );

        Assert.Matches(
            @"^You stopped the request\. Done and verified: .*104",
            GetText((await rig.SettleAsync(answer))[^1])
        );
    }

    [Fact]
    public async Task After_a_restart_a_request_continues_or_says_where_it_stopped()
    {
        using var folder = new TestFolder();
        await using var llm = await FakeLlm.StartAsync();
        (string, string)[] settings = [.. await LlmRig.CreateSettingsAsync(llm), ("Data:Folder", folder.File("data"))];
        llm.Add(new LlmReply(StopCi), new LlmReply(StartSpare), Say("That is all."));
        JsonElement waiting;
        string interrupted;
        await using (var before = await ClusterRig.StartAsync([1], settings))
        {
            var request = new { message = "stop ci and start spare", provider = "Claude" };
            using var response = await before.RequestAsync(HttpMethod.Post, "/api/chat", request);
            waiting = await response.Content.ReadFromJsonAsync<JsonElement>(ToolRig.Cancellation);
            interrupted = await StoreUnansweredOutcomeAsync(
                before.Server.Services.GetRequiredService<ConversationStore>()
            );
        }

        await using var rig = new LlmRig
        {
            Tools = new() { Cluster = await ClusterRig.StartAsync([1], settings) },
            Llm = llm,
        };
        await rig.DecideAsync(waiting, "deny");

        Assert.Equal(["NEEDS_HUMAN"], GetVerdicts((await rig.WaitForLinesAsync(waiting, l => l.Count == 4))[3]));
        var session = JsonSerializer.SerializeToElement(new { sessionId = interrupted });
        Assert.Matches(
            @"^The server restarted before the request was finished\..* Done and verified: start .*105",
            GetText((await rig.WaitForLinesAsync(session, l => l.Count == 4))[3])
        );
    }

    /// <summary>Stores a conversation as a server leaves it that dies between an outcome and the model's next answer.</summary>
    private static async Task<string> StoreUnansweredOutcomeAsync(ConversationStore store)
    {
        var id = await store.CreateAsync("admin", Job, ToolRig.Cancellation);
        var args = JsonElement.Parse("""{"guest":105}""");
        var call = new ChatToolLine(
            "c1",
            "start_vm",
            args,
            Tier.Yellow,
            ToolStatus.Running,
            "ALLOW_LOGGED",
            false,
            null,
            "a1",
            null,
            null
        );
        var done = call with { Status = ToolStatus.Completed, Verification = VerificationState.Verified };
        await store.AddAsync(
            id,
            [
                new("user", Job, null, [], [new(ChatRole.User, Job)]),
                new("assistant", "In progress.", "Claude", [call], [new(ChatRole.Assistant, "In progress.")]),
                new("outcome", "Started.", null, [done], [ChatAnnouncer.CreateNotice("Started.")]),
            ],
            ToolRig.Cancellation
        );
        return id;
    }

    private static LlmReply Say(string text) => new(new LlmBlock.Output(text));

    private static T GetService<T>(LlmRig rig)
        where T : notnull => rig.Tools.Cluster.Server.Services.GetRequiredService<T>();

    private static string? GetText(JsonElement line) => line.GetProperty("text").GetString();

    private static string? GetRole(JsonElement line) => line.GetProperty("role").GetString();

    private static IEnumerable<string?> GetVerdicts(JsonElement line) =>
        line.GetProperty("tools").EnumerateArray().Select(t => t.GetProperty("verdict").GetString());
}
