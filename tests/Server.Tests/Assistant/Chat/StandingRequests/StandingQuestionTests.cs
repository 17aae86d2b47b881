using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The question of a standing request is answered later, and can change nothing.</summary>
[WithWorkers(WorkerGroups.Automation)]
public sealed class StandingQuestionTests
{
    private const string OpenQuestion = "Is the lab in good shape for the holidays?";

    [Fact]
    public async Task A_weekly_report_needs_no_model_and_missed_runs_become_one()
    {
        await using var rig = await StandingRig.StartAsync();
        Assert.Contains(
            "I will report every Sunday at 09:00 (Europe/Berlin): “Tell me the cluster status”. The request ends on ",
            await rig.SayAsync("every Sunday, tell me the cluster status"),
            StringComparison.Ordinal
        );

        await rig.Tools.Cluster.RestartAsync(() =>
        {
            rig.Time.Advance(TimeSpan.FromDays(14));
            return Task.CompletedTask;
        });
        await rig.WaitForNotificationsAsync("Scheduled report: Tell me the cluster status.");
        await rig.RunForAsync(2);

        var lines = await rig.ReadConversationAsync();
        Assert.Equal(["user", "assistant", "outcome", "assistant"], lines.Select(line => line.Role));
        Assert.Equal(["get_cluster_status"], lines[^1].Tools.Select(call => call.Name));
        Assert.Equal(ToolStatus.Completed, lines[^1].Tools[^1].Status);
        Assert.Equal(new(2026, 6, 21, 7, 0, 0, TimeSpan.Zero), Assert.Single(await rig.ListAsync()).NextRunAt!.Value);
        Assert.Empty(rig.Chat.Llm.Requests);
    }

    [Fact]
    [CoversTools("set_scheduled_report")]
    public async Task A_model_can_read_and_propose_but_not_act_or_request_an_approval()
    {
        await using var rig = await StandingRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        rig.Chat.Llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "get_guest_status", """{"guest":105}"""),
                new LlmBlock.ToolCall("c2", "start_vm", """{"guest":105}"""),
                new LlmBlock.ToolCall("c3", "stop_vm", """{"guest":104}"""),
                new LlmBlock.ToolCall("c4", "set_standing_request", """{"condition":"up","guest":105}""")
            ),
            Say("I propose to start **spare**.")
        );
        await ScheduleAsync(rig, OpenQuestion);

        var answer = await rig.WaitForEndAsync();

        Assert.Equal(
            ["ALLOW", "DENY_QUESTION", "DENY_QUESTION", "DENY_QUESTION"],
            answer.Tools.Select(call => call.Verdict)
        );
        Assert.Empty(rig.Get<SafetyKernel>().Approvals.List());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        await rig.WaitForNotificationsAsync("I propose to start spare.");
    }

    [Fact]
    public async Task A_stored_yes_approves_nothing()
    {
        await using var rig = await StandingRig.StartAsync();
        rig.Chat.Llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "set_scheduled_report", """{"question":"yes","schedule":"in 2 minutes"}""")
            ),
            Say("It is set."),
            new LlmReply(new LlmBlock.ToolCall("c2", "start_vm", """{"guest":105}""")),
            Say("There is nothing to answer.")
        );
        var first = await rig.Chat.AskAsync("surprise me later", provider: "Claude");
        await rig.Chat.DecideAsync(first, "approve");
        await rig.Chat.SettleAsync(first);
        await rig.Chat.AskAsync("anything idle that could be useful?", first, provider: "Claude");

        await rig.WaitForEndAsync();

        Assert.Contains(rig.Get<SafetyKernel>().Approvals.List(), a =>
            a is { Tool: "start_vm", State: ApprovalState.Requested }
        );
    }

    [Fact]
    public async Task A_hosted_model_without_consent_is_neither_first_choice_nor_failover()
    {
        await using var rig = await StandingRig.StartAsync(
            ("Agent:Claude:AllowBackground", "false"),
            ("Agent:OpenAiCompatible:0:Endpoint", "http://127.0.0.1:1/v1"),
            ("Agent:Attempts", "1")
        );
        rig.Chat.Llm.Add(Say("From the hosted model."));

        await ScheduleAsync(rig, OpenQuestion);
        var answer = await rig.WaitForEndAsync();

        Assert.Equal("built-in", answer.Provider);
        Assert.Empty(rig.Chat.Llm.Requests);
    }

    [Fact]
    public async Task After_the_daily_limit_no_paid_model_is_used()
    {
        await using var rig = await StandingRig.StartAsync(("Agent:StandingRequestsDailyUsd", "0.000001"));
        rig.Chat.Llm.Add(Say("First."), Say("Second."));

        await ScheduleAsync(rig, OpenQuestion);
        var first = await rig.WaitForEndAsync();
        await ScheduleAsync(rig, OpenQuestion);
        var second = await rig.WaitForEndAsync();

        Assert.Equal("Claude", first.Provider);
        Assert.NotEqual("Claude", second.Provider);
        await rig.WaitForNotificationsAsync(
            "No paid model was used, because standing requests have reached their limit"
        );
    }

    [Fact]
    public async Task A_request_is_set_after_untrusted_text_and_its_question_is_answered_when_the_condition_is_met()
    {
        await using var rig = await StandingRig.StartAsync();
        const string Arguments = $$"""
            {"condition":"down","guest":"cache","until":"2026-06-02T21:50:00+02:00","time_zone":"Europe/Berlin",
             "question":"{{OpenQuestion}}"}
            """;
        rig.Chat.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "inspect_guest", """{"guest":102,"command":"df -h"}""")),
            new LlmReply(new LlmBlock.ToolCall("c2", "set_standing_request", Arguments)),
            Say("I am watching it."),
            Say("Not without its cache.")
        );
        var answer = await rig.Chat.AskAsync("how is the disk of db holding up?", provider: "Claude");
        var plan = Assert.Single(rig.Get<SafetyKernel>().Approvals.List()).Plan;
        Assert.NotEmpty(plan.UntrustedSources);
        Assert.EndsWith("ends on 2026-06-02 19:50\u00a0UTC.", plan.Summary, StringComparison.Ordinal);

        await rig.RunForAsync(1);
        await rig.Chat.AskAsync("yes please", answer);
        await rig.Chat.SettleAsync(answer);
        Assert.Equal(answer.GetProperty("sessionId").GetString(), Assert.Single(await rig.ListAsync()).ConversationId);
        await rig.FaultAsync("guest-crash", "103");

        Assert.Equal("Not without its cache.", (await rig.WaitForEndAsync()).Text);
        Assert.Contains("cache (103) is stopped.", rig.Chat.Llm.Requests.Last().NewMessages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reminder_does_not_wait_for_a_report_whose_conversation_is_busy()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.SayAsync("every Sunday, tell me what needs attention");
        var request = Assert.Single(await rig.ListAsync());
        var release = new TaskCompletionSource();
        rig.Get<ChatRunRegistry>().Start(request.ConversationId!, "admin", _ => AnswerAsync());
        request = request with { PendingReport = "Scheduled report." };
        await rig.Get<StandingRequestStore>().SaveChecksAsync([request], StandingRig.Cancellation);
        var at = $"{rig.Time.GetUtcNow().AddMinutes(3):yyyy-MM-ddTHH:mm:ssZ}";
        await rig.Tools.ReadAsync("set_reminder", new { text = "Change the tape", at });

        await rig.WaitForNotificationsAsync("Reminder: Change the tape");

        Assert.NotNull((await rig.ListAsync())[0].PendingReport);
        release.SetResult();

        async IAsyncEnumerable<TurnEvent> AnswerAsync()
        {
            await release.Task;
            yield return new TurnEvent.Finished("stop");
        }
    }

    private static Task<JsonElement> ScheduleAsync(StandingRig rig, string question) =>
        rig.Tools.RunAsync("set_scheduled_report", new { question, schedule = "in 1 minute" });

    private static LlmReply Say(string text) => new(new LlmBlock.Output(text));
}
