using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class IncidentToolsTests
{
    [Fact]
    [CoversTools("get_alerts", "get_incidents", "acknowledge_incident", "silence_alert")]
    public async Task Incidents_are_listed_acknowledged_and_silenced_without_changing_the_cluster()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.Blocked is not null);
        var bearer = (await rig.Cluster.Server.SignInAsync()).Access;
        var before = await rig.Tools.GetGuestStatesAsync();

        var alert = Assert.Single(
            (await rig.Tools.ReadAsync("get_alerts", new { cluster = "lab1" }, bearer))
                .GetProperty("items")
                .EnumerateArray()
        );
        Assert.Equal(
            ("guest-crashed", "guest/102"),
            (alert.GetProperty("kind").GetString(), alert.GetProperty("target").GetString())
        );
        var listed = Assert.Single(
            (await rig.Tools.ReadAsync("get_incidents", bearer: bearer)).GetProperty("items").EnumerateArray()
        );
        Assert.Equal(incident.Id, listed.GetProperty("id").GetString());
        Assert.NotEmpty(listed.GetProperty("evidence").EnumerateArray());

        Assert.Equal(
            "admin",
            (await rig.Tools.ReadAsync("acknowledge_incident", new { id = incident.Id }, bearer))
                .GetProperty("by")
                .GetString()
        );
        await rig.Tools.ReadAsync(
            "silence_alert",
            new { id = alert.GetProperty("id").GetString(), minutes = 30 },
            bearer
        );
        var after = Assert.Single(rig.Alerts.Active);
        Assert.Equal(("admin", true), (after.AcknowledgedBy, after.SilencedUntil > rig.Now));
        var acknowledged = (await rig.Tools.ReadAsync("get_incidents", bearer: bearer)).GetProperty("items")[0];
        Assert.Equal("admin", acknowledged.GetProperty("acknowledgedBy").GetString());

        var (_, refused) = await rig.Tools.CallAsync("acknowledge_incident", new { id = "nothing" }, bearer: bearer);
        Assert.Equal("DENY_STATE", refused.GetProperty("code").GetString());
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        Assert.Equal(IncidentState.Diagnosing, rig.LatestIncident("guest/102")!.State);
    }

    [Fact]
    public async Task Assistant_reports_current_problems_and_pending_fixes()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        Assert.StartsWith("No alert is active.", await ChatAsync(rig, "any alerts?"), StringComparison.Ordinal);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);

        Assert.Matches(
            @"\A1 problem needs attention\.\n\n- db \(102\) stopped unexpectedly \(critical, .*"
                + @"fix awaits approval, action: Start db \(102\) on pve2",
            await ChatAsync(rig, "what is wrong?")
        );

        await rig.ApproveAsync(incident.Id);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        var checkTracker = rig.Cluster.Server.Services.GetRequiredService<FirstCheckTracker>();
        await rig.WaitUntilAsync(
            () => checkTracker.HaveFinished(rig.Cluster.Clusters.All[0]),
            "the first checks",
            step: 10
        );
        Assert.StartsWith("No problem is open.", await ChatAsync(rig, "is anything wrong?"), StringComparison.Ordinal);
    }

    private static async Task<string?> ChatAsync(RemediationRig rig, string message) =>
        (await rig.Tools.WithClockAsync(rig.SendAsync(HttpMethod.Post, "/api/chat", new { message })))
            .GetProperty("text")
            .GetString();
}
