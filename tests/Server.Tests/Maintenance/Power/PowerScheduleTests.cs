using Jarvis.Automation.Schedules;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Scheduled runs that become due during a shutdown.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class PowerScheduleTests
{
    [Fact]
    public async Task A_run_waits_beyond_its_usual_delay_until_the_cluster_is_started()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.Tools.ScheduleAsync("create_snapshot", new { guest = 104 }, rig.Tools.InSeconds(300));

        await rig.CompleteAsync("shutdown_cluster");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(17));

        var waiting = Assert.Single(await ListRunsAsync(rig));
        Assert.Null(waiting.FinishedAt);
        Assert.Equal("The start after the shutdown of lab1 has not finished.", waiting.Message);

        await rig.CompleteAsync("start_cluster");
        ScheduleTestSupport.AssertSucceeded(await rig.Tools.FinishRunsAsync(1));
    }

    [Fact]
    public async Task The_shutdown_of_a_node_holds_only_the_runs_for_its_guests()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.Tools.ScheduleAsync("start_vm", new { guest = 104 }, rig.Tools.InSeconds(300));
        await rig.Tools.ScheduleAsync("create_snapshot", new { guest = 102 }, rig.Tools.InSeconds(330));

        await rig.CompleteAsync("shutdown_node", new { node = "pve3" });
        var runs = await rig.Tools.FinishRunsAsync(1);

        Assert.Null(runs[0].FinishedAt);
        Assert.Equal("The start after the shutdown of pve3 has not finished.", runs[0].Message);
        Assert.Equal(ScheduleRunStatus.Succeeded, runs[1].Status);
    }

    private static Task<List<ScheduleRunRow>> ListRunsAsync(PowerRig rig) =>
        rig.Tools.GetStore().ListRunsAsync(null, null, 10, ToolRig.Cancellation);
}
