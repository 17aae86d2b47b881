using System.Text.Json;
using Jarvis.Automation.Schedules;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>No schedule accumulates snapshots unless a user asks for that.</summary>
[WithWorkers(WorkerGroups.Incidents)]
public sealed class SnapshotLimitTests
{
    private const string Snapshot = "create_snapshot";
    private const string Nightly = "0 2 * * *";
    private const string EveryMinute = "* * * * *";
    private const string SnapshotsPath = "/nodes/pve3/qemu/104/snapshot";

    [Theory]
    [InlineData(Snapshot, """{"guest":104}""", Nightly, "7")]
    [InlineData(Snapshot, """{"guest":104,"keep":null}""", Nightly, "7")]
    [InlineData(ScheduledAction.SnapshotTool, """{"selector":{"tag":"prod"}}""", Nightly, "7")]
    [InlineData(Snapshot, """{"guest":104,"keep":2}""", Nightly, "2")]
    [InlineData(Snapshot, """{"guest":104,"keep":0}""", Nightly, "0")]
    [InlineData(Snapshot, """{"guest":104}""", "tomorrow 03:00", null)]
    public async Task A_recurring_schedule_keeps_seven_snapshots(string tool, string args, string timing, string? keep)
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        var arguments = JsonElement.Parse(args);

        var plan = await rig.PlanTextAsync("create_schedule", ScheduleTestSupport.Request(tool, arguments, timing));
        await rig.ScheduleAsync(tool, arguments, timing);

        Assert.Equal(keep, (await GetActionAsync(rig)).GetArgument("keep"));
        Assert.Equal(keep is "7" or "2", plan.Contains($"keep the newest {keep}", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_job_that_is_saved_as_a_schedule_limits_the_snapshots_that_it_does_not_delete()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        var job = JobTestSupport.Job(
            (Snapshot, new { guest = 104, name = "nightly" }),
            (Snapshot, new { guest = 102, name = "temporary" }),
            ("delete_snapshot", new { guest = 102, name = "temporary" })
        );

        await rig.ScheduleAsync(JobTestSupport.Tool, job, Nightly);

        Assert.Equal(
            [(ScheduledAction.SnapshotTool, "7"), (Snapshot, null), ("delete_snapshot", null)],
            (await GetActionAsync(rig)).Steps.Select(step => (step.Tool, step.GetArgument("keep")))
        );
    }

    [Fact]
    public async Task A_protected_guest_gets_its_snapshots_and_loses_none()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("tags", "jarvis-protected"));
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(5));

        await rig.ScheduleAsync(Snapshot, new { guest = 104, keep = 1 }, EveryMinute);

        var runs = await rig.FinishRunsAsync(2);
        ScheduleTestSupport.AssertSucceeded(runs);
        Assert.Equal("ci (104) is protected, so Jarvis deletes none of its snapshots.", runs[0].Warning);
        Assert.Equal(2, (await rig.GetSnapshotNamesAsync(SnapshotsPath)).Count);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [CoversTools(SnapshotLimitTools.ToolName)]
    public async Task The_fix_for_an_earlier_schedule_also_deletes_the_snapshots_that_it_has_accumulated()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();
        await rig.ScheduleAsync(Snapshot, new { guest = 104, keep = 0 }, EveryMinute);
        Assert.Empty(await ScanAsync(rig));
        await RemoveArgumentAsync(rig, "keep");
        await rig.FinishRunsAsync(8);
        Assert.Equal(8, (await rig.GetSnapshotNamesAsync(SnapshotsPath)).Count);

        var fix = Assert.Single(Assert.Single(await ScanAsync(rig)).Proposals);
        await rig.RunAsync(fix.Tool, JsonElement.Parse(fix.Arguments), confirmed: true);

        ScheduleTestSupport.AssertSucceeded(await rig.FinishRunsAsync(9));
        Assert.Equal(7, (await rig.GetSnapshotNamesAsync(SnapshotsPath)).Count);
        Assert.Empty(await ScanAsync(rig));
    }

    private static async Task<ScheduledAction> GetActionAsync(ToolRig rig)
    {
        var approval = Assert.Single(await rig.GetStore().ListAsync(ToolRig.Cancellation)).Approval;
        return new(approval.Tool, approval.Arguments);
    }

    /// <summary>Stores the schedule as an earlier release did.</summary>
    private static async Task RemoveArgumentAsync(ToolRig rig, string name)
    {
        var schedule = Assert.Single(await rig.GetStore().ListAsync(ToolRig.Cancellation));
        await rig.GetStore()
            .UpdateAsync(
                schedule.Id,
                stored => stored with { Approval = Remove(stored.Approval) },
                ToolRig.Cancellation
            );

        ScheduleApproval Remove(ScheduleApproval approval) =>
            approval with
            {
                Arguments = StoredArguments.Edit(approval.Tool, approval.Arguments, (_, args) => args.Remove(name))!,
                Steps = approval.Steps?.Select(Remove).ToList(),
            };
    }

    private static async Task<List<Recommendation>> ScanAsync(ToolRig rig)
    {
        var services = rig.Cluster.Server.Services;
        var scan = ActivatorUtilities.CreateInstance<HealthScan>(services, rig.Cluster.Clusters.Only!);
        await services
            .GetServices<IHealthScanStep>()
            .OfType<SnapshotLimitScan>()
            .Single()
            .RunAsync(scan, ToolRig.Cancellation);
        return scan.Recommendations;
    }
}
