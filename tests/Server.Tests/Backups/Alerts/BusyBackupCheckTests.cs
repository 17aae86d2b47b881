using Jarvis.Server.Clusters.Registry;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Tests.Monitoring;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Backups.Alerts;

/// <summary>A backup fails while the backup check waits for the call budget to read a node's tasks.</summary>
public sealed class BusyBackupCheckTests
{
    [Fact]
    public async Task A_failure_that_the_coverage_shows_is_alerted_without_the_call_budget()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await FailBackupWithoutBudgetAsync(rig);

        var coverage = await rig.SendAsync(HttpMethod.Get, "/api/backups/coverage");
        await AdvanceWithoutBudgetAsync(rig, seconds: 60);

        var guest = coverage.GetProperty("items").EnumerateArray().Single(g => g.GetProperty("vmid").GetInt32() is 103);
        Assert.Equal("failed", guest.GetProperty("lastResult").GetString());
        Assert.Equal(["guest/103"], ListTargets(rig, AlertKinds.BackupFailed));
    }

    [Fact]
    public async Task A_stopped_fan_is_alerted_without_the_call_budget()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await FailBackupWithoutBudgetAsync(rig);

        var fan = new SensorReading("fan1", SensorKind.Fan, "CPU fan", 0) { State = SensorState.Stopped };
        rig.Cluster.Clusters.Only!.Temperatures.Record("pve1", new(null, rig.Now) { Sensors = [fan] });
        await AdvanceWithoutBudgetAsync(rig, seconds: 60);

        Assert.Equal(["node/pve1"], ListTargets(rig, AlertKinds.FanStopped));
    }

    [Fact]
    public async Task The_failure_is_alerted_when_the_call_budget_has_room_again()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await FailBackupWithoutBudgetAsync(rig);

        await rig.WaitUntilAsync(() => ListTargets(rig, AlertKinds.BackupFailed).Count > 0, "the backup alert", 3);

        Assert.Equal(["guest/103"], ListTargets(rig, AlertKinds.BackupFailed));
    }

    private static async Task FailBackupWithoutBudgetAsync(RemediationRig rig)
    {
        // The nodes' tasks are read again five minutes after the first checks.
        await rig.AdvanceAsync(TimeSpan.FromSeconds(280), 5);
        await AdvanceWithoutBudgetAsync(rig, seconds: 60);
        await rig.FaultAsync("backup-fail", "103");
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/vzdump", ("vmid", "103"), ("storage", "nfs"));
        await AdvanceWithoutBudgetAsync(rig, seconds: 40);

        Assert.Contains(rig.Snapshot.View.Tasks, task => task is { Type: "vzdump", State: TaskState.Failed });
        Assert.Empty(ListTargets(rig, AlertKinds.BackupFailed));
    }

    /// <summary>Waiting checks get calls again after three minutes of this.</summary>
    private static async Task AdvanceWithoutBudgetAsync(RemediationRig rig, int seconds)
    {
        var clients = rig.Cluster.Server.Services.GetRequiredService<ClusterClients>();
        var budget = clients.Find(rig.Cluster.Clusters.Only!)!.Budget;
        for (var end = rig.Now.AddSeconds(seconds); rig.Now < end; )
        {
            for (var call = 0; call < 30; call++)
            {
                budget.RecordCall();
            }

            await rig.AdvanceAsync(TimeSpan.FromSeconds(10), 2);
        }
    }

    private static List<string> ListTargets(RemediationRig rig, string kind) =>
        [.. rig.Alerts.Active.Where(alert => alert.Kind == kind).Select(alert => alert.Target)];
}
