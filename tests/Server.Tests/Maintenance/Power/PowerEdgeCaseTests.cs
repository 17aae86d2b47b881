using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Maintenance.Watchers;
using Jarvis.Operations.Nodes;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Shutdowns that meet watchers, backups, rolling updates, a failing HA manager or an empty battery.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Watchers)]
public sealed class PowerEdgeCaseTests
{
    [Fact]
    public async Task Watchers_know_of_a_cluster_shutdown_until_the_start()
    {
        await using var rig = await PowerRig.StartAsync();
        var absence = rig.Services.GetRequiredService<PlannedAbsence>();

        await rig.CompleteAsync("shutdown_cluster");
        Assert.Equal("shutdown of lab1", absence.Current?.Reason);
        Assert.Equal(PowerRig.Key, absence.Current?.Cluster);

        await rig.CompleteAsync("start_cluster");
        Assert.Null(absence.Current);
    }

    [Fact]
    public async Task Watchers_stay_alert_while_a_node_without_Jarvis_is_off()
    {
        await using var rig = await PowerRig.StartAsync();

        await rig.CompleteAsync("shutdown_node", new { node = "pve3" });

        Assert.Null(rig.Services.GetRequiredService<PlannedAbsence>().Current);
    }

    [Fact]
    public async Task A_manual_shutdown_stops_nothing_if_HA_cannot_be_suspended()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.Tools.FaultAsync("errors", "*", ("path", "/cluster/ha/status/disarm-ha"), ("status", "403"));

        await rig.RunAsync("shutdown_cluster");

        Assert.Contains("Could not suspend HA", (await rig.FindSequenceAsync())?.Message, StringComparison.Ordinal);
        Assert.Equal(rig.Before, SimulatedState.Describe(rig.Simulator));
        Assert.Null(rig.Services.GetRequiredService<PlannedAbsence>().Current);
    }

    [Theory]
    [InlineData("8", 1)]
    [InlineData(null, 0)]
    public async Task The_LRM_of_a_node_with_HA_guests_is_restarted_unless_HA_is_disarmed(string? version, int restarts)
    {
        await using var rig = await PowerRig.StartAsync(version: version);
        var start = rig.Tools.GetNow();

        await rig.CompleteAsync("shutdown_cluster");
        await rig.CompleteAsync("start_cluster");

        Assert.Empty((await rig.AssertAllComesBackAsync()).ShutdownProblems);
        var tasks = await rig.Tools.GetTasksAsync("pve1", "srvrestart", start);
        Assert.Equal(
            Enumerable.Repeat("pve-ha-lrm", restarts),
            tasks.Select(task => task.GetProperty("id").GetString()!)
        );
        Assert.Empty(await rig.Tools.GetTasksAsync("pve2", "srvrestart", start));
    }

    [Fact]
    public async Task A_watchdog_that_cannot_be_released_is_named_and_the_shutdown_continues()
    {
        await using var rig = await PowerRig.StartAsync(version: "8");
        await rig.Tools.FaultAsync(
            "errors",
            "*",
            ("path", "/nodes/pve1/services/pve-ha-lrm/restart"),
            ("status", "403")
        );

        var result = await rig.RunAsync("shutdown_cluster");

        Assert.Equal("partlyDone", result.GetProperty("summary").GetProperty("result").GetString());
        var problem = Assert.Single((await rig.FindSequenceAsync())!.ShutdownProblems);
        Assert.StartsWith("Could not release the HA watchdog of pve1", problem, StringComparison.Ordinal);
        SimulatedState.AssertShutDownInOrder(rig.Simulator);
    }

    [Fact]
    public async Task A_node_that_stops_responding_before_its_power_off_is_not_reported_as_off()
    {
        await using var rig = await PowerRig.StartAsync();
        var run = await rig.Tools.ApproveAsync("shutdown_cluster", new { });
        await rig.WaitForStepAsync(PowerSequenceStep.StopGuests);

        await rig.Tools.FaultAsync("errors", "*", ("path", "/nodes/pve1/status"), ("status", "595"));
        var result = await rig.Tools.WaitForRunAsync(run, TimeSpan.FromSeconds(2));

        Assert.Equal("unknown", result.GetProperty("outcome").GetString());
        Assert.Contains("pve1 unknown", result.ListTargets());
        Assert.EndsWith(
            "but pve1 did not confirm the power-off and may be on.",
            (await rig.FindSequenceAsync())?.Message,
            StringComparison.Ordinal
        );
        var nodes = (await rig.FindSequenceAsync())!.Nodes;
        Assert.Equal(["pve1"], nodes.Where(node => node.IsPowerOffUnconfirmed).Select(node => node.Name));
    }

    [Fact]
    public async Task The_start_waits_for_an_HA_manager_that_needs_minutes_after_the_boot()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.CompleteAsync("shutdown_cluster");

        // The simulator has no manager lock, so the fault withholds the confirmation instead.
        var fault = await rig.Tools.FaultAsync(
            "errors",
            "*",
            ("path", "/cluster/ha/status/current"),
            ("status", "403")
        );
        await rig.Tools.ApproveAsync("start_cluster", new { });
        await rig.WaitForStepAsync(PowerSequenceStep.RestoreSettings);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(150));
        await rig.Simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);

        await rig.AssertAllComesBackAsync();
    }

    [Fact]
    public async Task A_backup_is_aborted_and_a_stopped_VM_that_it_backs_up_stays_stopped()
    {
        await using var rig = await PowerRig.StartAsync();
        SimulatedState.Configure(rig.Simulator, 105, "scsi1", "nfs:200");
        var node = rig.Simulator.Cluster.Read(cluster => cluster.Guests[105].Node);
        await rig.Tools.PostToProxmoxAsync($"/nodes/{node}/vzdump", ("vmid", "105"), ("storage", "nfs"));
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));

        await rig.CompleteAsync("shutdown_cluster");
        await rig.CompleteAsync("start_cluster");

        var sequence = await rig.AssertAllComesBackAsync();
        Assert.Equal([$"Aborted a running backup on {node}."], sequence.ShutdownProblems);
    }

    [Fact]
    public async Task A_shutdown_that_the_battery_cut_short_does_not_continue_after_the_boot()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.SetUpPlanAsync();
        var hang = await rig.Tools.FaultAsync("guest-hang", "102");
        await rig.CutPowerAsync(charge: 30);
        await rig.AdvanceUntilAsync(() => Task.FromResult(!SimulatedState.IsRunning(rig.Simulator, 103)));

        // The NUT server does not answer after the boot, as if it ran in a guest.
        await rig.Tools.Cluster.RestartAsync(async () =>
        {
            SimulatedState.LosePower(rig.Simulator);
            await rig.Simulator.RemoveFaultAsync(hang, ToolRig.Cancellation);
            await rig.RestorePowerAsync();
            await rig.LoseContactAsync();
            SimulatedState.Boot(rig.Simulator, "pve1", "pve2", "pve3");
            rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(3));
        });
        await rig.WaitForStateAsync(PowerSequenceState.Completed);

        Assert.Empty(SimulatedState.List(rig.Simulator, PowerChange.NodeShutDown));
        Assert.Equal(rig.Before, SimulatedState.Describe(rig.Simulator));
    }

    [Fact]
    public async Task A_power_cut_pauses_a_rolling_update()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.SetUpPlanAsync();
        var runs = rig.Services.GetRequiredService<LongRunTracker>();
        using var update = runs.TryBeginExclusive(ClusterRuns.RollingUpdate, PowerRig.Key, call: null);
        Assert.NotNull(update);

        await rig.CutPowerAsync(charge: 90);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40));

        Assert.NotNull(update.PauseReason);
    }

    [Fact]
    public async Task A_rolling_update_is_refused_during_a_shutdown_or_start()
    {
        await using var rig = await PowerRig.StartAsync();
        var runs = rig.Services.GetRequiredService<LongRunTracker>();
        using var shutdown = runs.TryBeginExclusive(ClusterRuns.PowerSequence, PowerRig.Key, call: null);
        Assert.NotNull(shutdown);

        await rig.Tools.AssertRefusedAsync("rolling_update", new { }, "a shutdown or start is running");
    }
}
