using System.Net;
using System.Text.Json;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Incidents;

namespace Jarvis.Server.Tests.Monitoring.Runbooks.Custom;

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

        await rig.ApproveAsync(incident.Id);
        await rig.WaitForIncidentAsync(Guest, i => i.State is IncidentState.Resolved);
        Assert.Equal([$"runbook:sample:{incident.Id}"], await rig.GetToolCallersAsync("start_vm"));
        Assert.Single(await rig.GetToolCallersAsync("restart_vm"));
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

    private static Task<JsonElement> CreateAsync(RemediationRig rig, string yaml) =>
        rig.SendAsync(HttpMethod.Post, Route, new { yaml }, HttpStatusCode.Created);
}
