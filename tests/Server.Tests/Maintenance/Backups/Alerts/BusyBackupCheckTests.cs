using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>A backup fails while the backup check waits for the call budget.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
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

    [Fact]
    public async Task A_failure_is_not_alerted_while_the_log_of_its_successful_retry_is_unread()
    {
        await using var lab = await CheckHarness.StartAsync();
        var check = ActivatorUtilities.CreateInstance<BackupAlertCheck>(lab.Rig.Server.Services);
        await RunAsBurstAsync(lab, () => EvaluateAsync(lab, check));
        var fault = await lab.FaultAsync("backup-fail", "103");
        var failed = await BackUpAsync(lab);
        await RunAsBurstAsync(lab, () =>
            lab.Get<BackupTaskHistory>().RefreshAsync(lab.Cluster, CheckHarness.Cancellation)
        );
        await lab.Simulator.RemoveFaultAsync(fault, CheckHarness.Cancellation);
        await BackUpAsync(lab);

        var conditions = await EvaluateWithoutBudgetAsync(lab, check);

        var known = Assert.Single(lab.Get<BackupTaskHistory>().GetRuns(lab.Cluster), run => run.Vmid is 103);
        Assert.Equal(failed, known.Task.Upid);
        Assert.DoesNotContain(conditions ?? [], condition => condition.Kind is AlertKinds.BackupFailed);
    }

    [Fact]
    public async Task The_next_backup_does_not_postpone_the_alert_again()
    {
        await using var lab = await CheckHarness.StartAsync();
        var check = ActivatorUtilities.CreateInstance<BackupAlertCheck>(lab.Rig.Server.Services);
        await RunAsBurstAsync(lab, () => EvaluateAsync(lab, check));
        await lab.FaultAsync("backup-fail", "103");
        await BackUpAsync(lab);
        Assert.Null(await EvaluateWithoutBudgetAsync(lab, check));

        await lab.Rig.Server.Time.RunUntilAsync(
            () => !lab.Get<BackupTaskHistory>().HasUnreadLogs(lab.Cluster),
            TimeSpan.FromSeconds(5)
        );
        await BackUpAsync(lab);
        var conditions = await EvaluateWithoutBudgetAsync(lab, check);

        Assert.Contains(conditions ?? [], condition => condition.Kind is AlertKinds.BackupFailed);
    }

    private static Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(CheckHarness lab, BackupAlertCheck check) =>
        check.EvaluateAsync(
            new(lab.Cluster, new(), [], error => Assert.Fail(error.ToString())),
            CheckHarness.Cancellation
        );

    private static async Task<IReadOnlyList<AlertCondition>?> EvaluateWithoutBudgetAsync(
        CheckHarness lab,
        BackupAlertCheck check
    )
    {
        UseUpBudget(lab.Rig);
        var evaluation = EvaluateAsync(lab, check);
        await lab.Rig.Server.Time.StepAsync(TimeSpan.FromSeconds(5));
        return await evaluation.WaitAsync(TestTimeout.Hang, TimeProvider.System, CheckHarness.Cancellation);
    }

    private static async Task RunAsBurstAsync(CheckHarness lab, Func<Task> read)
    {
        lab.Get<CheckPacing>().BeginBurst(lab.Cluster);
        await read();
    }

    private static async Task<string> BackUpAsync(CheckHarness lab)
    {
        var upid = await lab.Tools.PostToProxmoxAsync("/nodes/pve2/vzdump", ("vmid", "103"), ("storage", "nfs"));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(2));
        return upid!;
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
        for (var end = rig.Now.AddSeconds(seconds); rig.Now < end; )
        {
            UseUpBudget(rig.Cluster);
            await rig.AdvanceAsync(TimeSpan.FromSeconds(10), 2);
        }
    }

    private static void UseUpBudget(ClusterRig rig)
    {
        var budget = rig.Server.Services.GetRequiredService<ClusterClients>().Find(rig.Clusters.Only!)!.Budget;
        for (var call = 0; call < 30; call++)
        {
            budget.RecordCall();
        }
    }

    private static List<string> ListTargets(RemediationRig rig, string kind) =>
        [.. rig.Alerts.Active.Where(alert => alert.Kind == kind).Select(alert => alert.Target)];
}
