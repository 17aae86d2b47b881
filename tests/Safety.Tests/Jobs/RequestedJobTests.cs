namespace Jarvis.Safety.Tests.Jobs;

/// <summary>A job starts without an approval only if a user's assistant could send each step alone.</summary>
public sealed class RequestedJobTests
{
    private static readonly string[] TwoStarts = ["start_vm 101", "start_vm 102"];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Requested_yellow_steps_run_without_an_approval(bool isTainted)
    {
        using var rig = new JobRig();
        string[] steps = ["start_vm 101", "power_on 102", "backup_guest 102"];
        var turn = CreateTurn(steps, isTainted);

        var outcome = Assert.IsType<ToolOutcome.Completed>(await Invoke(rig, turn, steps));

        Assert.Equal([JobStepState.Completed, JobStepState.Skipped, JobStepState.Completed], rig.States(outcome));
        Assert.Equal(Consent.Request, outcome.Verdict.Consent);
        Assert.Empty(rig.Kernel.Approvals.List());
        Assert.Equal(isTainted, turn.Tainted);
    }

    [Theory]
    [InlineData("start_vm 102")]
    [InlineData("backup_guest 101")]
    public async Task An_unrequested_step_needs_an_approval(string step)
    {
        using var rig = new JobRig();

        AssertWaits(rig, await Invoke(rig, CreateTurn(["start_vm 101"]), ["start_vm 101", step]));
    }

    [Theory]
    [InlineData("tune 102")]
    [InlineData("cut_power 102")]
    public async Task A_requested_step_above_yellow_needs_an_approval(string step)
    {
        using var rig = new JobRig();
        await rig.Rig.SetKeyword();
        string[] steps = ["start_vm 101", step];

        AssertWaits(rig, await Invoke(rig, CreateTurn(steps), steps));
    }

    [Fact]
    public async Task An_unrequested_step_that_changes_nothing_needs_an_approval_only_after_untrusted_text()
    {
        using var rig = new JobRig();
        rig.Tools.Stopped[102] = true;
        string[] requested = ["start_vm 101"];
        string[] steps = ["start_vm 101", "probe 102"];

        AssertWaits(rig, await Invoke(rig, CreateTurn(requested, isTainted: true), steps));
        Assert.IsType<ToolOutcome.Completed>(await Invoke(rig, CreateTurn(requested), steps));
    }

    [Fact]
    public async Task Untrusted_text_cannot_add_a_wait_that_reserves_a_guest()
    {
        using var rig = new JobRig();
        var turn = CreateTurn(["start_vm 101"], isTainted: true);

        AssertWaits(rig, await Invoke(rig, turn, ["start_vm 101", "wait_for_check 102"]));
    }

    [Fact]
    public async Task A_step_that_returns_untrusted_text_taints_the_turn()
    {
        using var rig = new JobRig();
        rig.Tools.Stopped[102] = true;
        string[] steps = ["start_vm 101", "probe 102"];
        var turn = CreateTurn(steps);

        Assert.IsType<ToolOutcome.Completed>(await Invoke(rig, turn, steps));

        Assert.True(turn.Tainted);
    }

    [Fact]
    public async Task A_deferred_step_must_be_requested()
    {
        using var rig = new JobRig();

        AssertWaits(rig, await Invoke(rig, CreateTurn(["start_vm 101"]), ["start_vm 101", "probe 102"]));
    }

    [Fact]
    public async Task Only_the_assistant_of_a_user_who_is_present_needs_no_approval()
    {
        using var rig = new JobRig();
        Target[] guests = [new("lab", Kind.Guest, "101"), new("lab", Kind.Guest, "102")];
        Grant[] grants = [new(JobRig.Tool, [.. guests]), new("start_vm", [.. guests])];
        Caller[] callers = [Rig.Mcp with { Grants = grants }, Rig.Key with { Grants = grants }, Rig.Otto];

        foreach (var caller in callers)
        {
            AssertWaits(
                rig,
                await rig.Rig.Invoke(JobRig.Tool, JobRig.Arguments(TwoStarts), caller, CreateTurn(TwoStarts))
            );
        }

        AssertWaits(rig, await rig.Invoke(Rig.Model, TwoStarts));
    }

    [Fact]
    public async Task A_protected_guest_refuses_the_job()
    {
        using var rig = new JobRig();
        string[] steps = ["start_vm 101", "label 100"];

        await rig.Rig.AssertRefused(
            "DENY_PROTECTED",
            JobRig.Tool,
            JobRig.Arguments(steps),
            Rig.Model,
            CreateTurn(steps)
        );
    }

    [Fact]
    public async Task Each_step_counts_against_the_rate_limit()
    {
        using var rig = new JobRig(new() { WritesPerHour = 3 });

        Assert.IsType<ToolOutcome.Completed>(await Invoke(rig, CreateTurn(TwoStarts), TwoStarts));
        Assert.IsType<ToolOutcome.Waiting>(await Invoke(rig, CreateTurn(TwoStarts), TwoStarts));
    }

    [Fact]
    public async Task Each_step_is_checked_again_at_its_turn()
    {
        using var rig = new JobRig();
        rig.After(1, () => rig.Cluster.Roles["otto"] = Role.Viewer);

        rig.AssertStopped(await Invoke(rig, CreateTurn(TwoStarts), TwoStarts), "may no longer", "start 101");
    }

    [Fact]
    public async Task A_withdrawn_job_starts_no_further_step()
    {
        using var rig = new JobRig();
        rig.After(1, () => rig.Kernel.Jobs.Withdraw(rig.Kernel.Jobs.FindNewest(Rig.Model)!.Id, Rig.Model));

        rig.AssertStopped(await Invoke(rig, CreateTurn(TwoStarts), TwoStarts), "cancelled or edited", "start 101");
    }

    [Theory]
    [InlineData("start_vm 102", JobStepState.Completed)]
    [InlineData("start_vm 101", JobStepState.Pending)]
    public async Task Without_stop_at_failure_only_steps_on_other_targets_run_and_the_job_still_fails(
        string second,
        JobStepState expected
    )
    {
        using var rig = new JobRig();
        string[] steps = ["break 101", second];
        var arguments = JobRig.Arguments(steps).Insert(1, "\"stop_at_failure\":false,");

        var outcome = await rig.Rig.Invoke(JobRig.Tool, arguments, Rig.Model, CreateTurn(steps));

        Assert.IsType<ToolOutcome.Failed>(outcome);
        Assert.Equal([JobStepState.Failed, expected], rig.States(outcome));
        Assert.NotNull(rig.Find(outcome).StopReason);
    }

    private static Turn CreateTurn(string[] requested, bool isTainted = false)
    {
        var turn = new Turn("chat", "c1") { ConfirmsUnrequestedCalls = true };
        foreach (var parts in requested.Select(step => step.Split(' ')))
        {
            turn.Ask(parts[0], new("lab", Kind.Guest, parts[1]));
        }

        if (isTainted)
        {
            turn.Mark("a log");
        }

        return turn;
    }

    private static Task<ToolOutcome> Invoke(JobRig rig, Turn turn, string[] steps) =>
        rig.Rig.Invoke(JobRig.Tool, JobRig.Arguments(steps), Rig.Model, turn);

    private static void AssertWaits(JobRig rig, ToolOutcome outcome)
    {
        Assert.IsType<ToolOutcome.Waiting>(outcome);
        Assert.Empty(rig.Cluster.Effects);
    }
}
