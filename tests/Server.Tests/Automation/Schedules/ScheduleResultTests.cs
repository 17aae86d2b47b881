using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Notifications;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>What the user hears about a scheduled command or job.</summary>
[WithWorkers(WorkerGroups.Notifications)]
public sealed class ScheduleResultTests
{
    [Theory]
    [InlineData("false", ScheduleRunStatus.Failed)]
    [InlineData("hostname", ScheduleRunStatus.Succeeded)]
    public async Task The_exit_code_of_a_command_decides_the_result(string command, ScheduleRunStatus expected)
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        await rig.SetKeywordAsync();
        var request = ScheduleTestSupport.Request("execute_in_guest", new { guest = 102, command }, rig.InSeconds(60));
        await rig.WaitForSuccessAsync(await rig.ApproveAsync("create_schedule", request));

        var run = Assert.Single(await rig.FinishRunsAsync(1));

        var hasFailed = expected is ScheduleRunStatus.Failed;
        Assert.Equal(expected, run.Status);
        Assert.Equal(hasFailed, run.Message!.StartsWith("Failed with exit code 1.", StringComparison.Ordinal));
        var reported = Assert.Single(
            await rig.WaitForEventsAsync(hasFailed ? "schedule.failed" : "schedule.succeeded", 1)
        );
        Assert.Equal(hasFailed, NotificationFactory.FromEvent(reported) is not null);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_job_that_resumes_after_a_restart_is_reported_only_when_it_ends(bool isDeleted)
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        var job = JobTestSupport.Job(("wait_seconds", new { seconds = 90 }), ("start_vm", new { guest = 105 }));
        var id = await rig.ScheduleAsync(JobTestSupport.Tool, job, rig.InSeconds(30));
        await rig.AdvanceUntilAsync(runs => runs is [{ AuditId: not null }]);
        if (isDeleted)
        {
            await rig.GetStore().DeleteAsync(id, ToolRig.Cancellation);
        }

        await rig.Cluster.RestartAsync();

        ScheduleTestSupport.AssertSucceeded(await rig.FinishRunsAsync(1));
        await rig.WaitForEventsAsync("schedule.succeeded", 1);
        Assert.Empty(await rig.WaitForEventsAsync("schedule.unknown", 0));
        Assert.Equal("pve3 running", await rig.GetPowerAsync(105));
    }
}
