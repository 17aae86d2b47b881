using System.Net;
using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.All)]
public sealed class ProblemScenarioTests
{
    [Fact]
    [CoversTools("get_problems")]
    public async Task Three_crashes_are_one_problem_with_one_message_and_one_history()
    {
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2, settings: [("Auth:AccessMinutes", "60")]);
        await AddPhoneAsync(rig, phone);
        List<string> incidentIds = [];

        for (var crash = 1; crash <= 2; crash++)
        {
            await rig.FaultAsync("guest-crash", "102");
            var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);
            await rig.WaitUntilAsync(
                () =>
                    phone.Requests.Count(r =>
                        r.Body!["message"]!.ToString().Contains("Proposed fix", StringComparison.Ordinal)
                    ) >= crash,
                "the push"
            );
            incidentIds.Add(incident.Id);
            await rig.ApproveAsync(incident.Id);
            await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
            await rig.AdvanceAsync(TimeSpan.FromSeconds(70), 2);
        }

        var ended = Assert.Single(await ListAsync(rig, "?state=resolved"));
        Assert.Equal(
            ("applied", "Start db (102) on pve2"),
            (ended.GetProperty("fix").GetText("state"), ended.GetProperty("fix").GetText("action"))
        );
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Escalated);
        await rig.WaitUntilAsync(
            () => GetPushes()[^1].Contains("keeps crashing", StringComparison.Ordinal),
            "the last push"
        );

        var problem = Assert.Single(await ListAsync(rig, "?target=guest/102"));
        Assert.Equal(
            (ended.GetText("id"), "db (102) keeps crashing."),
            (problem.GetText("id"), problem.GetText("summary"))
        );
        Assert.Empty(await ListAsync(rig, "?state=resolved"));
        Assert.Equal(
            [problem.GetText("id")],
            phone.Requests.Select(r => r.Body!["sequence_id"]!.ToString()).Distinct()
        );

        // Each crash makes one sound. Everything else replaces the message quietly.
        Assert.Equal(3, phone.Requests.Count(r => r.Body!["priority"]!.GetValue<int>() > 2));
        Assert.Equal(
            [
                "Critical: db (102) stopped unexpectedly.",
                "Resolved: db (102) stopped unexpectedly.",
                "Critical: db (102) stopped unexpectedly.",
                "Critical: db (102) keeps crashing.",
            ],
            GetPushes()
        );
        var history = (await rig.SendAsync(HttpMethod.Get, $"/api/problems/{incidentIds[0]}"))
            .GetProperty("events")
            .ListStrings()
            .ToList();
        Assert.Equal(2, history.Count(text => text is "admin approved the fix: Start db (102) on pve2."));
        Assert.Contains("db (102) crashed 3 times in 10 minutes. Restarts are paused.", history);
        var row = Assert.Single((await rig.Tools.ReadAsync("get_problems")).GetProperty("items").EnumerateArray());
        Assert.Equal((problem.GetText("id"), "db (102)"), (row.GetText("id"), row.GetText("affected")));
        Assert.Equal("[102]", row.GetProperty("vmids").GetRawText());

        List<string> GetPushes() => [.. phone.Requests.Select(request => request.Body!["title"]!.ToString())];
    }

    [Fact]
    public async Task A_crash_sends_one_message_with_its_fix_and_one_at_its_end_on_every_kind_of_channel()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var gotify = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2, settings: [("Auth:AccessMinutes", "60")]);
        await AddWebhookAsync(rig, hook);
        await AddPhoneAsync(rig, phone);
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "gotify",
                name = "Gotify",
                values = new { url = gotify.Address, token = "secret" },
            }
        );

        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(90), 3);
        await rig.ApproveAsync(incident.Id);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(90), 5);

        Assert.All([hook, phone, gotify], channel =>
        {
            Assert.Equal(2, channel.Requests.Count);
            Assert.Contains("Proposed fix", $"{channel.Requests[0].Body}", StringComparison.Ordinal);
        });
        Assert.Equal([false, true], hook.Requests.Select(request => (bool)request.Body!["resolved"]!));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_crashed_guest_that_may_stay_off_is_closed_instead_of_resolved()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        await AddWebhookAsync(rig, hook);
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(() => hook.Requests.Count > 0, "the message");

        var window = new { cluster = rig.Lab, target = "guest/102" };
        await rig.SendAsync(HttpMethod.Post, "/api/monitor/windows", window, HttpStatusCode.Created);
        await rig.WaitUntilAsync(() => (bool)hook.Requests[^1].Body!["over"]!, "the end");

        Assert.False((bool)hook.Requests[^1].Body!["resolved"]!);
        Assert.StartsWith(
            "db (102): Now off on purpose.",
            $"{hook.Requests[^1].Body!["text"]}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_crash_loop_with_automatic_restarts_sends_one_push_for_each_return()
    {
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(settings: [("Auth:AccessMinutes", "60")]);
        await AddPhoneAsync(rig, phone);

        await rig.FaultAsync("guest-oom-loop", "102", ("seconds", "60"));
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Escalated);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(12), 10);

        var titles = phone.Requests.Select(request => $"{request.Body!["title"]}").ToList();
        Assert.True(titles.Count <= 4, string.Join('\n', titles));
        Assert.Equal("Critical: db (102) keeps crashing.", titles[^1]);
    }

    [Fact]
    public async Task The_message_about_a_full_storage_has_its_advice_once()
    {
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2, settings: [("Auth:AccessMinutes", "60")]);
        await using var hook = await FakeWebhookServer.StartAsync();
        await AddPhoneAsync(rig, phone);
        await AddWebhookAsync(rig, hook);

        await rig.FaultAsync("disk-fill", "local-lvm", ("to-percent", "97"), ("node", "pve1"));
        await rig.WaitForIncidentAsync("storage/pve1/local-lvm", i => i.Blocked is not null, step: 5);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 3);

        var lines = $"{hook.Requests[^1].Body!["text"]}".Split('\n');
        var advice = Assert.Single(lines, line =>
            line.Contains("extend the thin pool", StringComparison.OrdinalIgnoreCase)
        );
        Assert.StartsWith("What to do: Reclaim space", advice, StringComparison.Ordinal);

        // The push has the reason, the advice, the cluster and the link.
        var push = $"{phone.Requests[^1].Body!["message"]}".Split('\n');
        Assert.Equal(4, push.Length);
        Assert.StartsWith("What to do: Reclaim space", push[1], StringComparison.Ordinal);
        Assert.All(push, line => Assert.InRange(line.Length, 1, 120));
    }

    [Fact]
    public async Task A_node_outage_lists_its_guests_and_shows_the_reasons_that_users_give()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.FaultAsync("node-off", "pve3");
        var incident = await rig.WaitForIncidentAsync("node/pve3", i => i is { Alerts.Count: 2, Blocked: not null });
        var id = Assert.Single(await ListAsync(rig, "?target=guest/104")).GetText("id");

        await rig.SendAsync(
            HttpMethod.Post,
            $"/api/problems/{id}/silence",
            new { minutes = 60, reason = new string('x', 301) },
            HttpStatusCode.BadRequest
        );
        await rig.SendAsync(HttpMethod.Post, $"/api/problems/{incident.Id}/acknowledge");
        await rig.SendAsync(
            HttpMethod.Post,
            $"/api/problems/{id}/acknowledge",
            new { reason = " New power supply\nordered " }
        );
        var problem = await rig.SendAsync(
            HttpMethod.Post,
            $"/api/problems/{id}/silence",
            new { minutes = 60, reason = "Until it arrives" }
        );

        Assert.Equal(
            ["pve3", "ci (104)"],
            problem.GetProperty("affected").EnumerateArray().Select(a => a.GetText("name"))
        );
        Assert.Equal(
            ("New power supply ordered", "admin", "Until it arrives"),
            (problem.GetText("acknowledgeReason"), problem.GetText("silencedBy"), problem.GetText("silenceReason"))
        );
        var history = (await rig.SendAsync(HttpMethod.Get, $"/api/problems/{id}")).GetProperty("events").ListStrings();
        Assert.Single(history, "admin acknowledged the problem: New power supply ordered");
        var activity = (await rig.SendAsync(HttpMethod.Get, "/api/activity?target=node/pve3")).GetProperty("items");
        var row = Assert.Single(activity.EnumerateArray(), row =>
            row.GetText("text") == "admin acknowledged the problem: New power supply ordered"
        );
        Assert.Equal(incident.Summary, row.GetText("note"));
        var unsilenced = await rig.SendAsync(
            HttpMethod.Post,
            $"/api/problems/{id}/silence",
            new { minutes = (int?)null }
        );
        Assert.Equal((null, null), (unsilenced.GetText("silencedUntil"), unsilenced.GetText("silenceReason")));
        await rig.SendAsync(HttpMethod.Get, "/api/problems/nothing", expected: HttpStatusCode.NotFound);
        await rig.SendAsync(HttpMethod.Get, "/api/problems?cluster=nowhere", expected: HttpStatusCode.NotFound);
        await rig.SendAsync(HttpMethod.Get, "/api/problems?state=bad", expected: HttpStatusCode.BadRequest);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_failure_that_spreads_and_shrinks_stays_one_acknowledged_problem()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        await AddWebhookAsync(rig, hook);
        await rig.FaultAsync("backup-fail", "102");
        var fault = await rig.FaultAsync("backup-fail", "103");
        await BackUpAsync("102", failedGuests: 1);
        var id = Assert.Single(await ListAsync(rig, "")).GetText("id");
        await BackUpAsync("102,103", failedGuests: 2);
        await rig.SendAsync(HttpMethod.Post, $"/api/problems/{id}/acknowledge", new { reason = "Known" });

        await rig.RemoveFaultAsync(fault);
        await BackUpAsync("103", failedGuests: 1);

        var problem = Assert.Single(await ListAsync(rig, ""));
        Assert.Equal(
            (id, "guest/102", "Known"),
            (problem.GetText("id"), problem.GetText("target"), problem.GetText("acknowledgeReason"))
        );
        Assert.Equal(
            [(id, false)],
            hook.Requests.Select(r => ((string?)r.Body!["thread"], (bool)r.Body!["over"]!)).Distinct()
        );

        async Task BackUpAsync(string guests, int failedGuests)
        {
            await rig.Tools.PostToProxmoxAsync("/nodes/pve2/vzdump", ("vmid", guests), ("storage", "nfs"));
            await rig.WaitUntilAsync(
                () => rig.Alerts.Active.Count(alert => alert.Resource.Vmid is not null) == failedGuests,
                "the alerts",
                5
            );
            await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 3);
        }
    }

    [Fact]
    public async Task A_problem_that_is_no_longer_critical_is_not_reported_as_resolved()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        await AddWebhookAsync(rig, hook);
        var fault = await rig.FaultAsync("guest-load", "103", ("root", "98"));
        await rig.WaitForIncidentAsync("guest/103", i => i.Blocked is not null, step: 5);

        await rig.RemoveFaultAsync(fault);
        fault = await rig.FaultAsync("guest-load", "103", ("root", "91"));
        await rig.WaitForIncidentAsync("guest/103", i => i.RemainingWarning is not null, step: 5);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 5);
        Assert.DoesNotContain(hook.Requests, r => (bool)r.Body!["over"]!);

        await rig.RemoveFaultAsync(fault);
        await rig.FaultAsync("guest-load", "103", ("root", "20"));
        await rig.WaitUntilAsync(() => (bool)hook.Requests[^1].Body!["over"]!, "the end", 5);
    }

    [Fact]
    public async Task Removing_a_cluster_ends_its_problems_and_recommendations_without_claiming_a_recovery()
    {
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        await AddPhoneAsync(rig, phone);
        var host = await rig.Cluster.SimulateAsync(2);
        var cluster = await rig.Cluster.AddAsync("added", host);
        await rig.WaitUntilAsync(
            () =>
                rig.Cluster.Server.Services.GetRequiredService<MonitorStateRegistry>().GetLastEvaluatedAt(cluster)
                    is not null,
            "the first evaluation"
        );
        await host.AddFaultAsync("guest-crash", "102", new Dictionary<string, string>(), RemediationRig.Cancellation);
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.Evidence.Count > 0, "added");
        var scans = rig.Cluster.Server.Services.GetRequiredService<HealthScanWorker>();
        await rig.Tools.WithClockAsync(scans.ScanAsync(requested: true, RemediationRig.Cancellation));
        Assert.Contains(scans.Recommendations.Open, recommendation => recommendation.Cluster is "added");

        await rig.WaitUntilAsync(() => phone.Requests.Count > 0, "the push");
        await rig.SendAsync(HttpMethod.Delete, "/api/clusters/added", expected: HttpStatusCode.NoContent);
        await rig.WaitUntilAsync(() => rig.Incidents.Open.Count == 0, "the end of the incident");

        var history = (await rig.SendAsync(HttpMethod.Get, $"/api/problems/{incident.Id}"))
            .GetProperty("events")
            .ListStrings();
        Assert.Contains("db (102): No longer monitored.", history);
        Assert.Equal(
            "No longer monitored",
            Assert.Single(await ListAsync(rig, "?state=resolved")).GetText("closedReason")
        );
        await rig.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Equal("Closed: db (102) stopped unexpectedly.", $"{phone.Requests[^1].Body!["title"]}");
        Assert.Equal([rig.Lab], scans.Recommendations.Open.Select(recommendation => recommendation.Cluster).Distinct());
    }

    private static Task<JsonElement> AddPhoneAsync(RemediationRig rig, FakeWebhookServer phone) =>
        rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "ntfy",
                name = "Phone",
                values = new { url = phone.Address, topic = "lab" },
            }
        );

    private static Task<JsonElement> AddWebhookAsync(RemediationRig rig, FakeWebhookServer hook) =>
        rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "webhook",
                name = "Hook",
                values = new { url = hook.Address },
            }
        );

    private static async Task<List<JsonElement>> ListAsync(RemediationRig rig, string query) =>
        [.. (await rig.SendAsync(HttpMethod.Get, $"/api/problems{query}")).GetProperty("items").EnumerateArray()];
}
