using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class FixApprovalTests
{
    [Fact]
    public async Task Proposed_fixes_are_listed_once_and_decided_through_the_approval_routes()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var kernel = rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>();
        kernel.Options = kernel.Options with { TwoPersons = [new TargetRule { Kind = Kind.Guest, Id = "101" }] };
        Assert.StartsWith("No incident is open.", await ChatAsync(rig, "pending approvals"), StringComparison.Ordinal);
        Dictionary<int, string> incidents = [];
        int[] guests = [101, 102, 103];
        foreach (var vmid in guests)
        {
            await rig.FaultAsync("guest-crash", $"{vmid}");
        }

        foreach (var vmid in guests)
        {
            incidents[vmid] = (
                await rig.WaitForIncidentAsync($"guest/{vmid}", i => i.State is IncidentState.Proposed)
            ).Id;
        }

        Assert.Equal(incidents.Values.Select(id => $"fix-{id}").Order(), await ListAsync(rig));
        var answer = await ChatAsync(rig, "What is waiting for my approval?");
        Assert.StartsWith("3 incidents, 3 with a fix that awaits approval.", answer, StringComparison.Ordinal);
        Assert.Contains("Start db (102) on pve2", answer, StringComparison.Ordinal);
        var details = await rig.SendAsync(HttpMethod.Get, $"/api/incidents/{incidents[102]}");
        Assert.Contains(details.GetProperty("events").EnumerateArray(), e =>
            e.GetProperty("summary").GetString() == "Proposed fix, awaiting approval: Start db (102) on pve2."
        );

        var fix = await GetAsync(rig, incidents[102]);
        Assert.Equal("Start db (102) on pve2.", fix.GetProperty("plan").GetProperty("summary").GetString());
        Assert.False(fix.GetProperty("twoPersons").GetBoolean());
        Assert.True((await GetAsync(rig, incidents[101])).GetProperty("twoPersons").GetBoolean());

        // Neither an approval without the digest nor a decision without the role creates a request.
        var withoutDigest = await DecideAsync(
            rig,
            incidents[102],
            new { decision = "approve" },
            HttpStatusCode.BadRequest
        );
        Assert.Equal("APPROVAL_SEEN_REQUIRED", withoutDigest.GetProperty("code").GetString());
        await AssertViewerAndApiKeyAreForbiddenAsync(rig, incidents[102], fix.GetProperty("seen").GetString());
        Assert.Empty(kernel.Approvals.List(openOnly: false));

        // The gate refuses to plan while the kill switch is on, but the fix can still be rejected.
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = true });
        await DecideAsync(rig, incidents[103], new { decision = "deny", reason = "retired" }, HttpStatusCode.NoContent);
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = false });
        var rejected = await rig.WaitForIncidentAsync("guest/103", i => i.State is IncidentState.Escalated);
        Assert.Equal("admin declined: retired.", rejected.Blocked);
        Assert.Empty(kernel.Approvals.List(openOnly: false));

        // An outdated plan is refused, and the real request replaces the fix in the list.
        var outdated = new { decision = "approve", seen = "outdated" };
        await DecideAsync(rig, incidents[101], outdated, HttpStatusCode.Conflict);
        var listed = await ListAsync(rig);
        Assert.Equal(2, listed.Count);
        Assert.Contains(rig.LatestIncident("guest/101")!.Approval, listed);
        Assert.True(Assert.Single(kernel.Approvals.List()).TwoPersons);

        await DecideAsync(rig, incidents[101], new { decision = "deny" }, HttpStatusCode.NoContent);
        await rig.WaitForIncidentAsync("guest/101", i => i.State is IncidentState.Escalated);

        fix = await GetAsync(rig, incidents[102]);
        var approval = new { decision = "approve", seen = fix.GetProperty("seen").GetString() };
        var run = await DecideAsync(rig, incidents[102], approval, HttpStatusCode.OK);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync("start_vm"));
        Assert.Empty(await rig.GetToolCallersAsync("start_container"));
        Assert.Empty(await ListAsync(rig));

        var decided = await GetAsync(rig, incidents[102]);
        Assert.Equal(run.GetProperty("auditId").GetString(), decided.GetProperty("run").GetString());
        await rig.SendAsync(HttpMethod.Get, "/api/approvals/fix-unknown", expected: HttpStatusCode.NotFound);
    }

    private static async Task AssertViewerAndApiKeyAreForbiddenAsync(RemediationRig rig, string incident, string? seen)
    {
        await rig.Cluster.Server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = await rig.Cluster.Server.SignInAsync("vera");
        var keyRequest = new
        {
            name = "script",
            role = "operator",
            ceiling = "yellow",
        };
        var key = await rig.SendAsync(HttpMethod.Post, "/api/keys", keyRequest, HttpStatusCode.Created);
        string[] bearers = [viewer.Access, key.GetProperty("secret").GetString()!];
        object[] decisions = [new { decision = "approve", seen }, new { decision = "deny" }];
        foreach (var bearer in bearers)
        {
            foreach (var decision in decisions)
            {
                var path = $"/api/approvals/fix-{incident}/decide";
                using var response = await rig.Cluster.RequestAsync(HttpMethod.Post, path, decision, bearer);
                Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
            }
        }
    }

    [Fact]
    public async Task The_approval_of_a_start_says_that_nothing_proves_a_crash()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await rig.FaultAsync("guest-poweroff", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);

        var proposal = await GetAsync(rig, incident.Id);
        await rig.SendAsync(HttpMethod.Post, $"/api/incidents/{incident.Id}/plan");
        var request = Assert.Single((await rig.SendAsync(HttpMethod.Get, "/api/approvals")).EnumerateArray());

        Assert.Equal(rig.LatestIncident("guest/102")!.Approval, request.GetProperty("id").GetString());
        Assert.All([proposal, request, await GetAsync(rig, incident.Id)], approval =>
            Assert.StartsWith(
                "Jarvis asks first for this fix. Nothing proves that db (102) crashed",
                approval.GetProperty("bareReason").GetString(),
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task The_request_of_an_incident_that_has_ended_is_withdrawn_and_that_of_another_stays()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var ended = await RequestRestartAsync(rig, 102);
        var other = await RequestRestartAsync(rig, 103);

        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/start");
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);

        Assert.Equal(other, Assert.Single(await ListAsync(rig)));
        var path = $"/api/approvals/{ended}/decide";
        var refusal = await rig.SendAsync(HttpMethod.Post, path, new { decision = "approve" }, HttpStatusCode.Conflict);
        Assert.Equal("The request was withdrawn.", refusal.GetProperty("detail").GetString());
    }

    [Fact]
    public async Task A_request_from_before_a_rename_is_reviewed_again_and_starts_its_own_guest()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var path = $"/api/approvals/{await RequestRestartAsync(rig, 102)}";
        await rig.Tools.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("name", "postgres"));
        await rig.Tools.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("name", "db"));
        await rig.WaitUntilAsync(
            () => rig.Snapshot.Guest(102)!.Name is "postgres" && rig.Snapshot.Guest(105)!.Name is "db",
            "the new names"
        );

        await ApproveAsync("Start db (102) on pve2.", HttpStatusCode.Conflict);
        Assert.Empty(await rig.GetToolCallersAsync());

        await ApproveAsync("Start postgres (102) on pve2.", HttpStatusCode.OK);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Equal(
            (GuestStatus.Running, GuestStatus.Stopped),
            (rig.Snapshot.Guest(102)!.Status, rig.Snapshot.Guest(105)!.Status)
        );

        async Task ApproveAsync(string summary, HttpStatusCode expected)
        {
            var request = await rig.SendAsync(HttpMethod.Get, path);
            Assert.Equal(summary, request.GetProperty("plan").GetProperty("summary").GetString());
            var decision = new { decision = "approve", seen = request.GetProperty("seen").GetString() };
            await rig.Tools.WithClockAsync(rig.SendAsync(HttpMethod.Post, $"{path}/decide", decision, expected));
        }
    }

    /// <summary>Crashes a guest and opens its fix. Returns the ID of the approval request.</summary>
    private static async Task<string> RequestRestartAsync(RemediationRig rig, int vmid)
    {
        await rig.FaultAsync("guest-crash", $"{vmid}");
        var incident = await rig.WaitForIncidentAsync($"guest/{vmid}", i => i.State is IncidentState.Proposed);
        return await rig.PlanAsync(incident.Id);
    }

    private static Task<JsonElement> GetAsync(RemediationRig rig, string incident) =>
        rig.SendAsync(HttpMethod.Get, $"/api/approvals/fix-{incident}");

    private static async Task<List<string?>> ListAsync(RemediationRig rig) =>
        [
            .. (await rig.SendAsync(HttpMethod.Get, "/api/approvals"))
                .EnumerateArray()
                .Select(approval => approval.GetProperty("id").GetString())
                .Order(),
        ];

    private static Task<JsonElement> DecideAsync(
        RemediationRig rig,
        string incident,
        object body,
        HttpStatusCode expected
    ) =>
        rig.Tools.WithClockAsync(
            rig.SendAsync(HttpMethod.Post, $"/api/approvals/fix-{incident}/decide", body, expected)
        );

    private static async Task<string?> ChatAsync(RemediationRig rig, string message) =>
        (await rig.Tools.WithClockAsync(rig.SendAsync(HttpMethod.Post, "/api/chat", new { message })))
            .GetProperty("text")
            .GetString();
}
