namespace Jarvis.Safety.Tests.Jobs;

/// <summary>A job that starts later, or repeatedly, is a schedule with a standing approval for each step.</summary>
public sealed class JobScheduleTests
{
    private static readonly string[] Steps = ["power_off web", "erase 101", "tune db"];

    [Fact]
    public async Task A_scheduled_job_runs_its_steps_although_their_guests_have_changed()
    {
        using var rig = new JobRig();
        var schedule = await ScheduleAsync(rig);
        rig.Cluster.SetFingerprint(101, "edited");

        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Invoke(JobRig.Tool, schedule.Approval.Arguments, schedule));

        Assert.Equal(["off 101", "erase 101", "tune 102 to 1"], rig.Cluster.Effects);
        Assert.Equal("tune", Assert.IsType<Caller.Schedule>(Assert.Single(rig.Tools.Callers)).Approval.Tool);
    }

    [Theory]
    [InlineData("power_off 101", "erase 101")]
    [InlineData("power_off 101", "erase 101", "tune 104")]
    [InlineData("tune 102", "power_off 101", "erase 101")]
    [InlineData("power_off 101", "erase 101", "tune 102", "tune 102")]
    public async Task A_schedule_cannot_run_other_steps(params string[] steps)
    {
        using var rig = new JobRig();
        await rig.Rig.AssertRefused("DENY_ROLE", JobRig.Tool, JobRig.Arguments(steps), await ScheduleAsync(rig));
    }

    [Fact]
    public async Task A_schedule_cannot_run_one_of_its_steps_alone()
    {
        using var rig = new JobRig();
        await rig.Rig.AssertRefused("DENY_ROLE", "tune", """{"guest":102}""", await ScheduleAsync(rig));
    }

    [Fact]
    public async Task A_replaced_guest_of_any_step_refuses_the_whole_run()
    {
        using var rig = new JobRig();
        var schedule = await ScheduleAsync(rig);
        rig.Cluster.Guests[102] = rig.Cluster.Guests[102] with { Identity = "another" };

        await rig.Rig.AssertRefused("DENY_STATE", JobRig.Tool, schedule.Approval.Arguments, schedule);
    }

    [Theory]
    [InlineData("delete_guest 102", "DENY_ARGS")]
    [InlineData("administer {}", "DENY_ROLE")]
    public async Task A_step_that_cannot_be_scheduled_refuses_the_schedule(string step, string code)
    {
        using var rig = new JobRig();
        await rig.Rig.SetKeyword();
        var request = SchedulingTools.Request(JobRig.Tool, JobRig.Arguments("tune 101", step));

        await rig.Rig.AssertRefused(code, "create_schedule", request, Rig.Otto, new(Turn.RestChannel, "s2"));
    }

    private static async Task<Caller.Schedule> ScheduleAsync(JobRig rig)
    {
        var request = SchedulingTools.Request(JobRig.Tool, JobRig.Arguments(Steps));
        var approval = await rig.Rig.RequestApproval("create_schedule", request, Rig.Model);
        Assert.Equal(3, approval.Plan.Steps!.Count);
        Assert.Contains("Step 2: The disk is erased.", approval.Plan.Warnings);
        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(approval));
        Assert.Empty(rig.Cluster.Effects);
        return Assert.Single(rig.Schedules.Created);
    }
}
