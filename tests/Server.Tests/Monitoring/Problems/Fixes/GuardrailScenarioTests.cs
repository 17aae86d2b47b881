using System.Net;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Notifications;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>
/// Guardrails and quiet autonomy levels against the simulator. The kill switch, quorum and crash loops have their own
/// scenarios, and <see cref="GuardrailTests"/> covers the evaluation order.
/// </summary>
[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Automation)]
public sealed class GuardrailScenarioTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [MemberData(nameof(IncidentScenarioTests.ClusterCounts), MemberType = typeof(IncidentScenarioTests))]
    public async Task No_fix_runs_during_a_maintenance_window_and_fixes_resume_after_it(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await rig.FaultAsync("guest-oom-loop", "102", ("seconds", "5"));
        var window = await rig.SendAsync(
            HttpMethod.Post,
            "/api/monitor/windows",
            new
            {
                cluster = rig.Lab,
                target = "node/pve2",
                reason = "new memory",
            },
            HttpStatusCode.Created
        );
        await rig.AdvanceAsync(Minute * 2);
        Assert.Empty(await rig.GetToolCallersAsync());
        await rig.SendAsync(
            HttpMethod.Delete,
            $"/api/monitor/windows/{window.GetProperty("id").GetString()}",
            expected: HttpStatusCode.NoContent
        );

        await rig.FaultAsync("guest-crash", "103");
        await rig.WaitForIncidentAsync("guest/103", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync("start_container"));
    }

    [Fact]
    public async Task Simultaneous_crashes_are_fixed_one_at_a_time_and_a_repeated_crash_waits_for_the_cooldown()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.FaultAsync("guest-crash", "102");
        await rig.FaultAsync("guest-crash", "103");
        await rig.WaitUntilAsync(
            () =>
                rig.ListIncidents()
                    .Any(i => i.Blocked?.Contains("Only one fix runs at a time", StringComparison.Ordinal) is true),
            "one incident to be blocked by the other"
        );
        await rig.WaitUntilAsync(
            () => rig.ListIncidents() is { Count: 2 } all && all.All(i => i.State is IncidentState.Resolved),
            "both incidents to be resolved"
        );
        var (first, second) = (
            rig.ListIncidents().MinBy(i => i.Attempts[0].At)!,
            rig.ListIncidents().MaxBy(i => i.Attempts[0].At)!
        );
        Assert.True(
            first.Attempts[0].EndedAt <= second.Attempts[0].At,
            $"{first.Name} until {first.Attempts[0].EndedAt}, {second.Name} from {second.Attempts[0].At}"
        );

        var vmid = second.Target["guest/".Length..];
        await rig.FaultAsync("guest-crash", vmid);
        await rig.WaitUntilAsync(
            () =>
                rig.LatestIncident(second.Target)!.Blocked?.Contains("The cooldown ends at", StringComparison.Ordinal)
                    is true,
            "the cooldown"
        );
        var later = await rig.WaitForIncidentAsync(second.Target, i =>
            i.Id != second.Id && i.State is IncidentState.Resolved
        );
        Assert.True(
            later.Attempts[0].At - second.Attempts[0].At >= Minute,
            $"{later.Attempts[0].At - second.Attempts[0].At}"
        );
    }

    /// <summary>Level 0 only records. Level 4 fixes quietly, and notifies when an operator is needed.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public async Task Quiet_levels_send_no_notification_unless_an_operator_is_needed(int level)
    {
        await using var webhook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level);
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "webhook",
                name = "Hook",
                values = new { url = webhook.Address },
            }
        );
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i =>
            level == 0 ? i.Blocked is not null : i.State is IncidentState.Resolved
        );
        await rig.AdvanceAsync(Minute * 20, 5);
        string[] expectedCallers = level == 0 ? [] : [$"runbook:restart-crashed-vm:{incident.Id}"];
        Assert.Equal(expectedCallers, await rig.GetToolCallersAsync());
        Assert.Empty(webhook.Requests);

        // No runbook can restore quorum.
        await rig.FaultAsync("quorum-lost", "cluster");
        if (level == 0)
        {
            await rig.WaitForIncidentAsync("cluster", i => i.Blocked is not null);
            await rig.AdvanceAsync(Minute * 5, 5);
            Assert.Empty(webhook.Requests);
        }
        else
        {
            await rig.WaitUntilAsync(() => webhook.Requests.Count > 0, "a notification about quorum");
        }
    }

    [Fact]
    public async Task A_model_adds_a_root_cause_hypothesis_without_delaying_the_fix()
    {
        const string Hypothesis =
            "The process crashed with a segmentation fault. I am fairly confident, because the node journal shows it.";
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await RemediationRig.StartAsync(
            settings:
            [
                .. await LlmRig.CreateSettingsAsync(llm),
                ("Investigation:Automatic", "true"),
                ("Monitoring:GuessByModel", "true"),
            ]
        );
        var slow = new LlmReply(new LlmBlock.Output("It was killed, I think.")) { PauseAfter = "It was" };
        llm.Add(slow);
        await rig.FaultAsync("guest-crash", "102");
        Assert.Null((await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved)).ModelCause);
        await rig.WaitUntilAsync(() => !llm.Requests.IsEmpty, "a request to the model");
        Assert.Single(llm.Requests);

        llm.Fallback = _ => new(new LlmBlock.Output(Hypothesis));
        slow.Resume.SetResult();
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level = 1 });
        await rig.FaultAsync("guest-crash", "103");
        const string ModelCause = $"{Hypothesis} (Confidence: low; no evidence cited.)";
        await rig.WaitForIncidentAsync("guest/103", i => i.ModelCause == ModelCause, step: 0.1);
        // Text from the cluster is marked as untrusted.
        Assert.Matches("outside .*died with signal 11.*outside ", llm.Requests.Last().Text);
        Assert.Null(rig.LatestIncident("guest/102")!.ModelCause);
    }
}
