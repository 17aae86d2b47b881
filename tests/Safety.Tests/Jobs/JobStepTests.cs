namespace Jarvis.Safety.Tests.Jobs;

/// <summary>Each step passes the gate again when its turn comes.</summary>
public sealed class JobStepTests
{
    private const string First = "tune 101 to 1";

    [Fact]
    public async Task Later_steps_act_on_the_guests_that_earlier_ones_create()
    {
        using var rig = new JobRig();
        var approval = await rig.Request(
            """create_guest {"node":"pve2","name":"a"}""",
            """create_guest {"node":"pve2","name":"b","new_vmid":106}""",
            """create_guest {"node":"pve2","name":"c"}""",
            """tune {"guest":"a","level":7}""",
            "tune 106",
            "power_off c"
        );
        var step = approval.Plan.Steps![3];
        Assert.Equal((true, "107"), (step.IsDeferred, Assert.Single(step.Targets).Target!.Id));
        Assert.Equal([new Change("Level", null, "7")], step.Changes);

        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(approval));

        Assert.Equal(
            ["create a as 107", "create b as 106", "create c as 108", "tune 107 to 7", "tune 106 to 1", "off 108"],
            rig.Cluster.Effects
        );
    }

    [Fact]
    public async Task Two_steps_cannot_create_the_same_guest()
    {
        using var rig = new JobRig();
        const string Step = """create_guest {"node":"pve2","name":"a","new_vmid":106}""";
        await rig.Rig.AssertRefused("DENY_ARGS", JobRig.Tool, JobRig.Arguments(Step, Step), Rig.Model);
    }

    [Fact]
    public async Task A_new_guest_that_is_replaced_stops_the_job()
    {
        using var rig = new JobRig();
        rig.After(1, () => rig.Cluster.Guests[106] = rig.Cluster.Guests[106] with { Identity = "another" });

        var outcome = await rig.Run("""create_guest {"node":"pve2","name":"a"}""", "tune a");

        rig.AssertStopped(outcome, "was replaced", "create a as 106");
    }

    [Fact]
    public async Task A_step_that_needs_an_earlier_one_shows_the_warning_of_its_outline()
    {
        using var rig = new JobRig();
        var approval = await rig.Request("power_off 101", "erase 101", "power_on 101");
        Assert.Contains("Step 2: The disk is erased.", approval.Plan.Warnings);

        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(approval));

        Assert.Equal(["off 101", "erase 101", "on 101"], rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_step_without_an_outline_stops_at_a_warning_about_data_loss()
    {
        using var rig = new JobRig();
        rig.AssertStopped(await rig.Run("power_off 101", "wipe 101"), "did not show: The disk is erased.", "off 101");
    }

    [Fact]
    public async Task A_step_whose_result_holds_is_skipped()
    {
        using var rig = new JobRig();

        var outcome = Assert.IsType<ToolOutcome.Completed>(await rig.Run("power_on 102", "tune 101"));

        Assert.Equal([JobStepState.Skipped, JobStepState.Completed], rig.States(outcome));
        Assert.Equal([First], rig.Cluster.Effects);
    }

    [Theory]
    [InlineData(102)]
    [InlineData(104)]
    public async Task A_change_by_someone_else_to_the_target_of_any_remaining_step_stops_the_job(int vmid)
    {
        using var rig = new JobRig();
        rig.After(1, () => rig.Cluster.SetFingerprint(vmid, "edited"));

        var outcome = await rig.Run("tune 101", "tune 102", "tune 104");

        rig.AssertStopped(outcome, "was changed outside this job. Step 1 completed. Steps 2 and 3 did not run.", First);
        Assert.Equal([JobStepState.Completed, JobStepState.Refused, JobStepState.Pending], rig.States(outcome));
    }

    [Fact]
    public async Task A_change_to_a_guest_that_no_remaining_step_needs_does_not_stop_the_job()
    {
        using var rig = new JobRig();
        rig.After(1, () => rig.Cluster.SetFingerprint(101, "edited"));

        Assert.IsType<ToolOutcome.Completed>(await rig.Run("tune 101", "tune 102"));
    }

    [Fact]
    public async Task A_guest_that_is_replaced_during_a_step_stops_the_job()
    {
        using var rig = new JobRig();
        rig.Tools.DuringStep = () => rig.Cluster.Guests[101] = rig.Cluster.Guests[101] with { Identity = "another" };

        rig.AssertStopped(await rig.Run("tune 101", "power_off 101"), "was replaced", First);
    }

    [Fact]
    public async Task A_wait_for_a_task_accepts_a_change_but_a_wait_for_a_check_does_not()
    {
        using var rig = new JobRig();
        var changes = 0;
        rig.Tools.DuringStep = () => rig.Cluster.SetFingerprint(101, $"change {++changes}");

        rig.AssertStopped(await rig.Run("wait_for_check 101", "tune 101"), "was changed outside this job");
        Assert.IsType<ToolOutcome.Completed>(await rig.Run("wait_for_task 101", "tune 101"));
    }

    [Theory]
    [InlineData("protected", "protected")]
    [InlineData("deleted", "no longer exists")]
    [InlineData("requester demoted", "otto, who requested")]
    [InlineData("requester narrowed", "otto, who requested")]
    [InlineData("approver demoted", "paul, who approved")]
    [InlineData("approver narrowed", "paul, who approved")]
    [InlineData("approver deleted", "The account paul was deleted")]
    [InlineData("kill switch", "kill switch")]
    [InlineData("warning", "did not show: It is lost.")]
    [InlineData("new bound value", "something that the plan did not show")]
    [InlineData("new target", "would now affect twin (104)")]
    [InlineData("stronger effect", "stronger effect")]
    [InlineData("side effect", "Quorum is lost.")]
    [InlineData("unreadable", "Cannot check the target")]
    [InlineData("too late", "more than 24 hours")]
    public async Task A_step_that_the_approval_no_longer_covers_stops_the_job(string change, string reason)
    {
        using var rig = new JobRig();
        rig.After(1, () => ApplyAsync(rig, change));
        var approval = await rig.Request("tune 101", "tune 102");

        var started = await rig.Start(approval, Rig.Otto with { User = "paul" });

        rig.AssertStopped(await rig.End(started), reason, First);
    }

    [Fact]
    public async Task A_guest_that_leaves_the_scope_stops_the_job()
    {
        using var rig = new JobRig();
        var scope = AccessScope.FromJson("""{"tags":["prod"]}""");
        rig.Cluster.Scopes["otto"] = scope!;
        rig.After(1, () => rig.Cluster.Guests[102] = rig.Cluster.Guests[102] with { Tags = [] });

        var outcome = await rig.Invoke(Rig.Otto with { Confirmed = true, Access = scope }, "tune 101", "tune 102");

        rig.AssertStopped(outcome, "outside the requester's scope", First);
    }

    [Fact]
    public async Task A_two_person_rule_that_now_applies_stops_the_job()
    {
        using var rig = new JobRig();
        rig.After(1, () =>
            rig.Kernel.Options = rig.Rig.Options with { TwoPersons = [new() { Kind = Kind.Guest, Id = "102" }] }
        );

        rig.AssertStopped(await rig.Run("tune 101", "tune 102"), "two-person rule", First);
    }

    [Fact]
    public async Task A_new_dependent_stops_the_job()
    {
        using var rig = new JobRig();
        await rig.Rig.SetKeyword();
        rig.After(1, () => rig.Cluster.Guests[120] = FakeCluster.Guest(120, "pve2", "new", []));
        var approval = await rig.Request("tune 101", """reboot_node {"node":"pve2"}""");

        rig.AssertStopped(await rig.Rig.Approve(approval, keyword: Rig.Keyword), "would now affect new (120)", First);
    }

    [Fact]
    public async Task A_revoked_key_stops_its_job()
    {
        using var rig = new JobRig();
        rig.After(1, () => rig.Kernel.Approvals.Withdraw(Rig.Key.Actor, Rig.Anna));
        var approval = await rig.Rig.RequestApproval(JobRig.Tool, JobRig.Arguments("tune 101", "tune 102"), Rig.Key);

        rig.AssertStopped(await rig.Rig.Approve(approval), "The API key was revoked.", First);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_earlier_step_may_change_a_bound_value_only_if_it_is_mere_state(bool isState)
    {
        using var rig = new JobRig();
        rig.Tools.AdjustPlan = plan =>
            plan with
            {
                Binds = [rig.Cluster.Guests[101].Fingerprint],
                BindsOnlyState = isState,
            };

        var outcome = await rig.Run("tune 101", "tune 101");

        Assert.Equal((isState, isState ? 2 : 1), (outcome is ToolOutcome.Completed, rig.Cluster.Effects.Count));
    }

    [Theory]
    [InlineData("break 102", JobStepState.Failed, "500 no such disk")]
    [InlineData("""break {"guest":102,"unsure":true}""", JobStepState.Unknown, "the answer was lost")]
    public async Task A_step_that_does_not_succeed_stops_the_job(string step, JobStepState state, string reason)
    {
        using var rig = new JobRig();

        var outcome = await rig.Run("tune 101", step, "tune 104");

        rig.AssertStopped(outcome, reason, First);
        rig.AssertStopped(outcome, "Step 1 completed. Step 3 did not run.", First);
        Assert.Equal([JobStepState.Completed, state, JobStepState.Pending], rig.States(outcome));
        Assert.DoesNotContain("hunter2", rig.Find(outcome).StopReason!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_command_that_reports_a_failure_stops_the_job()
    {
        using var rig = new JobRig();
        rig.AssertStopped(await rig.Run("""notify {"text":"exit 1"}""", "tune 101"), "Exit code 1.", "notify exit 1");
    }

    [Fact]
    public async Task A_job_is_verified_only_if_every_step_is()
    {
        using var rig = new JobRig();
        Assert.Equal(VerificationState.Verified, (await rig.Run("tune 101", "tune 102")).Verification!.State);
        Assert.Equal(VerificationState.Unverifiable, (await rig.Run("start_vm 101", "tune 102")).Verification!.State);

        rig.Tools.Verification = Verification.NotConfirmed("it is still busy");
        Assert.Equal(VerificationState.NotConfirmed, (await rig.Run("tune 101")).Verification!.State);
        var stopped = await rig.Run("tune 104", "tune 102");
        Assert.Equal([JobStepState.Completed, JobStepState.Pending], rig.States(stopped));
        Assert.Contains("Not confirmed", Assert.IsType<ToolOutcome.Failed>(stopped).Why, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_running_job_is_listed_once_and_cancelling_it_stops_its_step()
    {
        using var rig = new JobRig();
        var started = await rig.Start(await rig.Request("migrate_guest 101", "tune 102"));
        await rig.Cluster.Entered.Task.WaitAsync(Rig.Cancellation);
        var listed = Assert.Single(rig.Kernel.Invoker.Running(Rig.Otto));
        Assert.Equal((started.AuditId, 0.25), (listed.AuditId, listed.Progress!.Share));
        Assert.Null(rig.Kernel.Jobs.Find(started.AuditId, Rig.Key));

        Assert.True(rig.Kernel.Invoker.Cancel(started.AuditId, Rig.Otto));

        var outcome = await rig.End(started);
        rig.AssertStopped(outcome, "person:otto cancelled it");
        Assert.Equal((CauseCode.Cancelled, "person:otto"), (outcome.Cause, outcome.CancelledBy));
        Assert.Equal([JobStepState.Unknown, JobStepState.Pending], rig.States(outcome));
    }

    private static async Task ApplyAsync(JobRig rig, string change)
    {
        var (cluster, tools) = (rig.Cluster, rig.Tools);
        var elsewhere = AccessScope.FromJson("""{"tags":["test"]}""")!;
        Action apply = change switch
        {
            "protected" => () => cluster.Guests[102] = cluster.Guests[102] with { Tags = ["jarvis-protected"] },
            "deleted" => () => cluster.Guests.TryRemove(102, out _),
            "requester demoted" => () => cluster.Roles["otto"] = Role.Viewer,
            "requester narrowed" => () => cluster.Scopes["otto"] = elsewhere,
            "approver demoted" => () => cluster.Roles["paul"] = Role.Viewer,
            "approver narrowed" => () => cluster.Scopes["paul"] = elsewhere,
            "approver deleted" => () => rig.Kernel.DeletedAccounts.Disown("paul"),
            "warning" => () =>
                tools.AdjustPlan = plan => plan with { WarningDetails = [PlanWarning.DataLoss("It is lost.")] },
            "new bound value" => () =>
                tools.AdjustPlan = plan => plan with { Binds = ["snapshot x"], BindsOnlyState = true },
            "new target" => () =>
                tools.AdjustPlan = plan => plan with { Touches = [new(new(Kind.Guest, "104"), Effect.Adds)] },
            "stronger effect" => () =>
                tools.AdjustPlan = plan => plan with { Touches = [new(new(Kind.Guest, "102"), Effect.Interrupts)] },
            "side effect" => () => cluster.Consequences = [new(ConsequenceKind.LosesQuorum, "Quorum is lost.")],
            "unreadable" => () => cluster.LookupError = _ => new IOException("no route"),
            "too late" => () => rig.Rig.Time.Skew = JobLimits.MaxDuration + TimeSpan.FromMinutes(1),
            _ => () => { },
        };
        apply();
        if (change is "kill switch")
        {
            // The job must stay stopped although the switch is off again.
            await rig.Kernel.KillSwitch.SetAsync(true, Rig.Anna, Rig.Cancellation);
            await rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation);
        }
    }
}
