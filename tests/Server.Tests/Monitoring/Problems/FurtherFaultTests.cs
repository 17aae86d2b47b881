using System.Net;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>A second item fails on a target that already has a problem of that kind.</summary>
public sealed class FurtherFaultTests
{
    [Fact]
    public async Task A_second_fault_of_equal_severity_sends_a_message()
    {
        const string Kind = "a-kind-without-a-check";
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await rig.AddWebhookAsync(hook);

        // Within five minutes, a further fault only updates the first message.
        await FailAsync("sda");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6), step: 5);
        Assert.Equal((1, 0), (CountMessages("sda"), CountMessages("sdb")));

        await FailAsync("sda", "sdb");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), step: 5);

        Assert.Equal((2, 1), (CountMessages("sda"), CountMessages("sdb")));
        Assert.Single(rig.Alerts.Active.Where(alert => alert.Kind is Kind).DistinctBy(alert => alert.ProblemId));

        // A warning has no incident, whose escalation would send a message of its own.
        static AlertCondition CreateWarning(string disk) =>
            new(Kind, "node/pve2", "pve2", "pve2", AlertSeverity.Warning, $"Disk {disk} is worn.", []) { Item = disk };

        Task FailAsync(params string[] disks) =>
            rig
                .Cluster.Server.Services.GetRequiredService<AlertReconciler>()
                .ReconcileAsync(
                    rig.Lab,
                    new HashSet<string> { Kind },
                    [.. disks.Select(CreateWarning)],
                    RemediationRig.Cancellation
                );

        int CountMessages(string disk) =>
            hook.Requests.Count(request =>
                $"{request.Body}".Contains($"Disk {disk} is worn", StringComparison.Ordinal)
            );
    }

    [Fact]
    public async Task A_second_item_waits_for_the_end_of_a_maintenance_window()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await PatrolTests.WriteAsync(rig.Simulator, PatrolTests.Hang, times: 3);
        await rig.WaitUntilAsync(() => ListAlerts().Count == 1, "the first alert", step: 10);
        var first = ListAlerts();
        var request = new { cluster = rig.Lab, target = "node/pve2" };
        var window = await rig.SendAsync(HttpMethod.Post, "/api/monitor/windows", request, HttpStatusCode.Created);

        var otherHang = PatrolTests.Hang.Replace("eno1", "eno2", StringComparison.Ordinal);
        await PatrolTests.WriteAsync(rig.Simulator, otherHang, times: 3);
        await rig.FastForwardAsync(TimeSpan.FromMinutes(11));
        Assert.Equal(first, ListAlerts());

        var path = $"/api/monitor/windows/{window.GetProperty("id")}";
        await rig.SendAsync(HttpMethod.Delete, path, expected: HttpStatusCode.NoContent);
        await rig.WaitUntilAsync(() => ListAlerts().Count == 2, "the second alert", step: 10);

        List<string> ListAlerts() =>
            [.. rig.Alerts.Active.Where(alert => alert.Kind is JournalPatrol.Kind).Select(alert => alert.Id)];
    }
}
