using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Runs custom runbooks in the server, against the simulator.</summary>
public sealed class CustomRunbookScenarioTests
{
    private const string Route = "/api/custom-runbooks";
    private const string Guest = "guest/102";
    private const string Header = "name: sample\ntrigger: {alert: guest-crashed}\nsteps:\n";
    private const string Start = "  - {tool: start_vm, args: {guest: '${guest}'}}\n";
    private const string Restart = "  - {tool: restart_vm, args: {guest: '${guest}'}}\n";
    private const string Snapshot = "  - {tool: create_snapshot, args: {guest: '${guest}', name: 'fix-${time}'}}\n";

    [Fact]
    public async Task A_red_step_waits_for_approval_after_the_alert_has_cleared_and_across_a_restart()
    {
        await using var rig = await RemediationRig.StartAsync(level: 4);
        await CreateAsync(rig, Header + Start + Restart);
        await rig.FaultAsync("guest-crash", "102");

        var incident = await rig.WaitForIncidentAsync(Guest, i =>
            i is { State: IncidentState.Proposed, Attempts: [_] }
        );
        await rig.WaitUntilAsync(() => rig.Alerts.Active.All(a => a.Target != Guest), "the alert to clear");
        await rig.RestartAsync();
        await rig.AdvanceAsync(TimeSpan.FromSeconds(10));
        Assert.Equal(IncidentState.Proposed, rig.LatestIncident(Guest)!.State);
        Assert.Empty(await rig.GetToolCallersAsync("restart_vm"));
        Assert.Equal("Reboot db (102) on pve2 (step 2 of 2 of sample)", incident.Proposal!.Description);

        await rig.ApproveAsync(incident.Id);
        await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Resolved);
        Assert.Equal([$"runbook:sample:{incident.Id}"], await rig.GetToolCallersAsync("start_vm"));
        Assert.Single(await rig.GetToolCallersAsync("restart_vm"));
    }

    [Fact]
    public async Task A_command_that_fails_stops_the_runbook_and_escalates()
    {
        await using var rig = await RemediationRig.StartAsync(level: 4);
        await rig.Tools.SetKeywordAsync();
        const string Command = "  - {tool: execute_in_guest, args: {guest: '${guest}', command: 'false'}}\n";
        await CreateAsync(rig, Header + Start + Command + Snapshot);
        await rig.FaultAsync("guest-crash", "102");
        var proposed = await rig.WaitForIncidentAsync(Guest, i =>
            i is { State: IncidentState.Proposed, Attempts: [_] }
        );

        await rig.ApproveAsync(proposed.Id, "correct horse");

        var incident = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Escalated || !i.IsOpen);
        Assert.Equal(
            (IncidentState.Escalated, "Failed with exit code 1."),
            (incident.State, incident.Attempts[^1].Outcome)
        );
        Assert.Empty(await rig.GetToolCallersAsync("create_snapshot"));
    }

    [Fact]
    public async Task A_step_on_a_guest_that_stopped_without_proof_of_a_crash_waits_for_approval()
    {
        await using var rig = await RemediationRig.StartAsync(level: 4);
        await CreateAsync(rig, Header + Start);
        await rig.FaultAsync("guest-poweroff", "102");

        var incident = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Proposed);

        Assert.Equal("sample", incident.Runbook);
        Assert.StartsWith("Nothing proves that db (102) crashed", incident.Blocked, StringComparison.Ordinal);
        Assert.Empty(await rig.GetToolCallersAsync("start_vm"));
    }

    [Fact]
    public async Task A_manual_fix_becomes_a_draft_whose_preview_lists_the_incident()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitForIncidentAsync(Guest, i => i.Blocked is not null);
        await rig.Tools.RunAsync(
            "start_vm",
            new { guest = 102 },
            bearer: (await rig.Cluster.Server.SignInAsync()).Access
        );
        var incident = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Resolved);

        var draft = Assert.Single((await rig.SendAsync(HttpMethod.Get, $"{Route}/drafts")).EnumerateArray());
        var yaml = draft.GetProperty("yaml").GetString()!;

        Assert.Contains("  - tool: start_vm\n    args:\n      guest: ${guest}\n", yaml, StringComparison.Ordinal);
        Assert.Equal("wouldRun", await PreviewAsync("{field: node.status, is: online}"));
        Assert.Equal("wouldNotRun", await PreviewAsync("{field: node.status, is: offline}"));
        Assert.Equal("unknown", await PreviewAsync("{field: node.cpu_percent, below: 90}"));
        Assert.Equal(0, (await rig.SendAsync(HttpMethod.Get, Route)).GetArrayLength());
        await CreateAsync(rig, yaml);
        Assert.Equal(0, (await rig.SendAsync(HttpMethod.Get, $"{Route}/drafts")).GetArrayLength());

        async Task<string?> PreviewAsync(string condition)
        {
            var body = new { yaml = $"{yaml}conditions: [{condition}]" };
            var preview = await rig.SendAsync(HttpMethod.Post, $"{Route}/preview", body);
            var match = Assert.Single(preview.GetProperty("matches").EnumerateArray());
            Assert.Equal(incident.Id, match.GetProperty("incident").GetString());
            return match.GetProperty("result").GetString();
        }
    }

    [Fact]
    public async Task Invalid_YAML_changes_nothing_and_deleting_removes_the_settings()
    {
        await using var rig = await RemediationRig.StartAsync();
        await CreateAsync(rig, Header + Start);
        var saved = (await rig.SendAsync(HttpMethod.Get, Route)).GetRawText();

        foreach (var yaml in (string[])[Header + "  - [", new('#', 20_000), new('[', 5_000), "a: &a [*a]"])
        {
            var problem = await rig.SendAsync(
                HttpMethod.Put,
                $"{Route}/sample",
                new { yaml },
                HttpStatusCode.BadRequest
            );
            Assert.Contains("Line ", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }

        await rig.SendAsync(HttpMethod.Post, Route, new { yaml = Header + Restart }, HttpStatusCode.Conflict);
        Assert.Equal(saved, (await rig.SendAsync(HttpMethod.Get, Route)).GetRawText());

        await rig.SendAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level = 4, runbook = "sample" });
        await rig.SendAsync(HttpMethod.Delete, $"{Route}/sample", expected: HttpStatusCode.NoContent);
        var status = await rig.SendAsync(HttpMethod.Get, "/api/monitor/status");
        Assert.DoesNotContain("sample", status.GetRawText(), StringComparison.Ordinal);
        Assert.Equal(0, (await rig.SendAsync(HttpMethod.Get, Route)).GetArrayLength());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Yellow_steps_run_in_order_at_level_3()
    {
        await using var rig = await RemediationRig.StartAsync();
        await CreateAsync(
            rig,
            $"{Header}{Snapshot}{Start}verify: {{conditions: [{{field: guest.status, is: running}}]}}"
        );
        await rig.FaultAsync("guest-crash", "102");

        var incident = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Resolved);

        Assert.Equal([("sample", "done"), ("sample", "done")], incident.Attempts.Select(a => (a.Runbook, a.Outcome!)));
        Assert.Single(await rig.GetToolCallersAsync("create_snapshot"));
        Assert.Equal(GuestStatus.Running, rig.Snapshot.Guest(102)!.Status);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(Snapshot + "verify: {timeout: 30s}", "The problem persists after 30 s")]
    [InlineData(Start + "verify: {timeout: 30s, conditions: [{field: guest.lock, is: locked}]}", "could not verify")]
    public async Task A_failed_verification_escalates_the_incident(string steps, string reason)
    {
        await using var rig = await RemediationRig.StartAsync();
        await CreateAsync(rig, Header + steps);
        await rig.FaultAsync("guest-crash", "102");

        var incident = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Escalated);

        Assert.Contains(reason, incident.Blocked, StringComparison.Ordinal);
        Assert.Single(incident.Attempts);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_disabled_runbook_leaves_the_incident_to_the_built_in_one()
    {
        await using var rig = await RemediationRig.StartAsync();
        await CreateAsync(rig, Header + Snapshot);
        await rig.SendAsync(HttpMethod.Put, "/api/runbooks/sample", new { enabled = false }, HttpStatusCode.NoContent);
        await rig.FaultAsync("guest-crash", "102");

        var incident = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Resolved);

        Assert.Equal(["restart-crashed-vm"], incident.Attempts.Select(a => a.Runbook));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_wait_holds_the_next_step_across_a_restart()
    {
        await using var rig = await RemediationRig.StartAsync();
        await CreateAsync(rig, $"{Header}{Snapshot}  - wait: 1m\n{Start}");
        await rig.FaultAsync("guest-crash", "102");

        await rig.WaitForIncidentAsync(Guest, i => i.Blocked is "sample waits 1m before step 2 of 2.");
        await rig.RestartAsync();
        var incident = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Resolved);

        Assert.Equal(2, incident.Attempts.Count);
        Assert.True(incident.Attempts[1].At - incident.Attempts[0].EndedAt >= TimeSpan.FromMinutes(1));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_runbook_for_one_check_starts_although_another_check_has_no_fix()
    {
        await using var services = await LoopbackServices.StartAsync(
            DateTimeOffset.UnixEpoch.AddYears(70),
            RemediationRig.Cancellation
        );
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var yaml =
            $"name: sample\ntrigger: {{alert: service-down, check: Web, selector: {{guests: [db]}}}}\nsteps:\n{Restart}";
        Assert.Single((await CreateAsync(rig, yaml)).GetProperty("warnings").EnumerateArray());

        await AddCheckAsync(rig, "Other", $"{services.Http}status/503");
        await rig.WaitUntilAsync(
            () => rig.LatestIncident(Guest)?.State is IncidentState.Escalated,
            "the escalation",
            step: 5
        );
        await AddCheckAsync(rig, "Web", $"{services.Http}status/503");
        await rig.WaitUntilAsync(
            () => rig.LatestIncident(Guest)?.State is IncidentState.Proposed,
            "the proposal",
            step: 5
        );

        Assert.Equal("Reboot db (102) on pve2 (sample)", rig.LatestIncident(Guest)!.Proposal!.Description);
        var preview = await rig.SendAsync(HttpMethod.Post, $"{Route}/preview", new { yaml });
        Assert.Equal(
            (1, 0),
            (preview.GetProperty("matchCount").GetInt32(), preview.GetProperty("warnings").GetArrayLength())
        );
    }

    [Fact]
    public async Task Two_checks_of_a_guest_get_their_own_runbooks_and_recoveries_also_after_a_rename()
    {
        var expiry = DateTimeOffset.UnixEpoch.AddYears(70);
        await using var web = await LoopbackServices.StartAsync(expiry, RemediationRig.Cancellation);
        await using var mail = await LoopbackServices.StartAsync(expiry, RemediationRig.Cancellation);
        await using var rig = await RemediationRig.StartAsync(settings: [("Auth:AccessMinutes", "60")]);
        await AddCheckAsync(rig, "Web", $"{web.Http}");
        var mailId = (await AddCheckAsync(rig, "Mail", $"{mail.Http}")).GetText("id");
        await CreateForCheckAsync("web");
        await CreateForCheckAsync("mail");
        var renamed = new
        {
            name = "Postfix",
            kind = "http",
            target = $"{mail.Http}",
            failureThreshold = 1,
        };
        await rig.SendAsync(HttpMethod.Put, $"/api/service-checks/{mailId}", renamed);
        await rig.RestartAsync();

        web.Status = 503;
        var first = await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Verifying, step: 5);
        mail.Status = 503;
        await rig.WaitForIncidentAsync(Guest, i => i.Item == mailId, step: 5);
        Assert.Equal("Service check failing on db (102): Postfix, Web.", (await GetProblemAsync()).GetText("summary"));

        web.Status = 200;
        await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Verifying, step: 5);
        var problem = await GetProblemAsync();
        Assert.Equal(
            (first.ProblemId, "Service check failing on db (102): Postfix.", "verifying"),
            (problem.GetText("id"), problem.GetText("summary"), problem.GetProperty("fix").GetText("state"))
        );

        mail.Status = 200;
        await rig.WaitForIncidentAsync(Guest, i => !i.IsOpen, step: 5);
        Assert.Equal(
            [("fix-mail", true), ("fix-web", true)],
            rig.ListIncidents().Select(i => (Assert.Single(i.Attempts).Runbook, i.IsFixed))
        );

        Task CreateForCheckAsync(string check) =>
            CreateAsync(
                rig,
                $"name: fix-{check}\ntrigger: {{alert: service-down, check: {check}}}\nsteps:\n"
                    + Snapshot.Replace("fix-", $"{check}-", StringComparison.Ordinal)
                    + "verify: {timeout: 10m}"
            );

        async Task<JsonElement> GetProblemAsync() =>
            Assert.Single(
                (await rig.SendAsync(HttpMethod.Get, $"/api/problems?target={Guest}"))
                    .GetProperty("items")
                    .EnumerateArray()
            );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_draft_leaves_out_a_command_that_failed()
    {
        await using var services = await LoopbackServices.StartAsync(
            DateTimeOffset.UnixEpoch.AddYears(70),
            RemediationRig.Cancellation
        );
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.Tools.SetKeywordAsync();
        services.Status = 503;
        await AddCheckAsync(rig, "Web", $"{services.Http}");
        await rig.WaitUntilAsync(() => rig.LatestIncident(Guest) is not null, "the incident", step: 5);
        foreach (var command in (string[])["no-such-program", "echo fixed"])
        {
            await rig.Tools.WaitForRunAsync(
                await rig.Tools.ApproveAsync("execute_in_guest", new { guest = 102, command }),
                TimeSpan.FromSeconds(1)
            );
        }

        services.Status = 200;
        await rig.WaitUntilAsync(() => rig.LatestIncident(Guest) is { IsOpen: false }, "the recovery", step: 5);

        var yaml = Assert
            .Single((await rig.SendAsync(HttpMethod.Get, $"{Route}/drafts")).EnumerateArray())
            .GetProperty("yaml")
            .GetString();
        Assert.Contains("echo fixed", yaml, StringComparison.Ordinal);
        Assert.DoesNotContain("no-such-program", yaml, StringComparison.Ordinal);
    }

    private static Task<JsonElement> AddCheckAsync(RemediationRig rig, string name, string target) =>
        rig.SendAsync(
            HttpMethod.Post,
            "/api/service-checks",
            new
            {
                vmid = 102,
                settings = new
                {
                    name,
                    kind = "http",
                    target,
                    failureThreshold = 1,
                },
            },
            HttpStatusCode.Created
        );

    private static Task<JsonElement> CreateAsync(RemediationRig rig, string yaml) =>
        rig.SendAsync(HttpMethod.Post, Route, new { yaml }, HttpStatusCode.Created);
}
