using System.Net;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Notifications;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Failures that happen while nobody watches must still become a problem with a message.</summary>
[WithWorkers(WorkerGroups.Automation | WorkerGroups.Backups)]
public sealed class LateProblemTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_crash_during_a_maintenance_window_is_reported_at_its_end_also_after_a_restart()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await rig.AddWebhookAsync(hook);
        var window = new
        {
            cluster = rig.Lab,
            target = "node/pve2",
            until = rig.Now.AddMinutes(4),
        };
        await rig.SendAsync(HttpMethod.Post, "/api/monitor/windows", window, HttpStatusCode.Created);
        await rig.FaultAsync("guest-crash", "102");
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/lxc/103/status/stop");
        await rig.AdvanceAsync(Minute, 3);
        await rig.RestartAsync();
        await rig.AdvanceAsync(Minute * 2, 3);
        Assert.Empty(rig.Alerts.Active);
        Assert.Empty(hook.Requests);

        await rig.AdvanceAsync(Minute * 3, 3);

        var alert = Assert.Single(rig.Alerts.Active);
        Assert.Equal(
            (AlertKinds.GuestCrashed, "guest/102", AlertSeverity.Critical),
            (alert.Kind, alert.Target, alert.Severity)
        );
        Assert.Contains("db (102)", $"{hook.Requests[0].Body!["title"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    public async Task A_failed_restore_test_is_a_problem_until_a_test_passes(bool isIntentionallyOff)
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2, settings: [("Auth:AccessMinutes", "60")]);
        await rig.AddWebhookAsync(hook);
        var fault = await rig.FaultAsync("restore-fail", "102");
        if (isIntentionallyOff)
        {
            var window = new { cluster = rig.Lab, target = "guest/102" };
            await rig.SendAsync(HttpMethod.Post, "/api/monitor/windows", window, HttpStatusCode.Created);
        }

        await TestRestoreAsync(rig);
        await rig.AdvanceAsync(Minute * 3, 3);

        var alert = Assert.Single(rig.Alerts.Active, a => a.Target is "guest/102");
        Assert.Equal(BackupDamageCheck.RestoreTestKind, alert.Kind);
        Assert.Contains("checksum mismatch", alert.Summary, StringComparison.Ordinal);
        var problems = (await rig.SendAsync(HttpMethod.Get, "/api/problems")).GetProperty("items").EnumerateArray();
        Assert.Contains("test_restore", Assert.Single(problems).GetRawText(), StringComparison.Ordinal);
        var title = $"{Assert.Single(hook.Requests).Body!["title"]}";
        Assert.StartsWith("The restore test of db (102) failed", title, StringComparison.Ordinal);

        await rig.RemoveFaultAsync(fault);
        await TestRestoreAsync(rig);
        await rig.AdvanceAsync(Minute * 2, 3);

        Assert.Empty(rig.Alerts.Active);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(true)]
    public Task A_failed_restore_test_is_also_a_problem_for_a_guest_that_is_intentionally_off(
        bool isIntentionallyOff
    ) => A_failed_restore_test_is_a_problem_until_a_test_passes(isIntentionallyOff);

    private static async Task TestRestoreAsync(RemediationRig rig)
    {
        var (_, run) = await rig.Tools.CallAsync(
            "test_restore",
            new { guest = 102 },
            confirmed: true,
            respondAsync: true
        );
        await rig.Tools.WaitForRunAsync(run, TimeSpan.FromSeconds(3));
    }
}
