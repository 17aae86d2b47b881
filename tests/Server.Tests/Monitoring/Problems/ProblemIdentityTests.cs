using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Notifications;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Problems follow their guest through a rename, and stay with it when its VMID is reused.</summary>
public sealed class ProblemIdentityTests
{
    [Fact]
    public async Task A_renamed_guest_has_one_name_in_its_problem_its_fix_and_its_messages_but_not_in_the_history()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2, settings: [("Auth:AccessMinutes", "60")]);
        var channel = new
        {
            kind = "webhook",
            name = "Hook",
            values = new { url = hook.Address },
        };
        await rig.SendAsync(HttpMethod.Post, "/api/notifications/channels", channel);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);
        await rig.WaitUntilAsync(() => hook.Requests.Count > 0, "the message");

        await RenameAsync(rig, "/nodes/pve2/qemu/102/config", 102, ("name", "postgres"));

        var problem = Assert.Single(await ListAsync(rig, "?target=guest/102"));
        Assert.Equal(
            ("postgres (102) stopped unexpectedly.", "Start postgres (102) on pve2"),
            (problem.GetText("summary"), problem.GetProperty("fix").GetText("action"))
        );
        Assert.DoesNotContain("db (102)", problem.GetRawText(), StringComparison.Ordinal);
        Assert.DoesNotContain("db (102)", $"{await rig.Tools.ReadAsync("get_problems")}", StringComparison.Ordinal);

        await rig.ApproveAsync(incident.Id);
        await rig.WaitUntilAsync(() => (bool)hook.Requests[^1].Body!["resolved"]!, "the end");
        Assert.Contains("postgres (102)", $"{hook.Requests[^1].Body!["title"]}", StringComparison.Ordinal);

        await RenameAsync(rig, "/nodes/pve2/qemu/102/config", 102, ("name", "sql"));
        var history = await rig.SendAsync(HttpMethod.Get, $"/api/problems/{incident.Id}");
        Assert.Equal("sql (102) stopped unexpectedly.", history.GetProperty("problem").GetText("summary"));
        Assert.Equal("db (102) stopped unexpectedly.", history.GetProperty("events")[0].GetText("summary"));
    }

    [Fact]
    public async Task A_rename_keeps_the_measurement_of_an_alert_and_is_published()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        await rig.FaultAsync("guest-load", "103", ("memory", "87"));
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Any(a => a.Kind is AlertKinds.Memory), "the alert", 5);
        var before = rig.Alerts.Active.Single(a => a.Kind is AlertKinds.Memory);

        await RenameAsync(rig, "/nodes/pve2/lxc/103/config", 103, ("hostname", "redis"));

        var problem = Assert.Single(await ListAsync(rig, "?target=guest/103"));
        Assert.Equal(
            ("redis (103) has high memory usage", before.Summary.Replace("cache", "redis", StringComparison.Ordinal)),
            (problem.GetText("title"), problem.GetText("summary"))
        );
        await rig.WaitUntilAsync(
            () => rig.Alerts.Entries.Unfiltered.ListStored().Exists(alert => alert.Name is "redis (103)"),
            "the event that updates the message"
        );
    }

    [Fact]
    public async Task The_problem_of_a_deleted_guest_ends_and_is_not_listed_under_the_next_guest_with_its_VMID()
    {
        const int Vmid = ReuseRig.Container;
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        var guest = rig.Snapshot.Guest(Vmid)!;
        await rig.Tools.LookAtAsync(Vmid);
        var alert = await rig.Alerts.RaiseAsync(
            new Alert
            {
                Id = rig.Alerts.NewId(),
                Kind = "a-kind-without-a-check",
                Cluster = rig.Lab,
                Target = guest.Ref,
                Name = guest.DisplayName,
                Severity = AlertSeverity.Warning,
                Summary = "",
                LiveSummary = $"{guest.LiveName} has a fault.",
                RaisedAt = rig.Now,
            },
            RemediationRig.Cancellation
        );
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 5);

        await rig.Tools.DestroyAsync(Vmid);
        await rig.WaitUntilAsync(() => rig.Alerts.FindActive(alert.Id) is null, "the end of the alert", 5);
        await rig.Tools.CreateAsync(Vmid, "wiki");
        await rig.WaitUntilAsync(() => rig.Snapshot.Guest(Vmid)?.Name is "wiki", "the new guest", 5);
        await rig.Tools.LookAtAsync(Vmid);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 5);

        Assert.Empty(await ListAsync(rig, $"?state=resolved&target={guest.Ref}"));
        var problem = Assert.Single(await ListAsync(rig, "?state=resolved"), p => p.GetText("id") == alert.Id);
        Assert.Equal(
            ("files (106) has an open alert", "files (106) has a fault."),
            (problem.GetText("title"), problem.GetText("summary"))
        );
    }

    private static async Task RenameAsync(RemediationRig rig, string path, int vmid, (string Key, string Value) name)
    {
        await rig.Tools.PutToProxmoxAsync(path, name);
        await rig.WaitUntilAsync(() => rig.Snapshot.Guest(vmid)!.Name == name.Value, "the new name");
    }

    private static async Task<List<JsonElement>> ListAsync(RemediationRig rig, string query) =>
        (await rig.SendAsync(HttpMethod.Get, $"/api/problems{query}")).List();
}
