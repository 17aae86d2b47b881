using System.Text;
using System.Text.Json;

namespace Jarvis.Safety.Tests.Jobs;

/// <summary>The request for a job needs whatever its strictest step needs, and shows all of its steps.</summary>
public sealed class JobRequestTests
{
    private const string Command = """execute_command {"node":"pve2","command":"uptime"}""";

    [Theory]
    [InlineData("Before changing the password: see wiki")]
    [InlineData("New API token: done.")]
    public async Task Ordinary_text_is_not_a_secret_and_stays_as_it_is(string text)
    {
        using var rig = new JobRig();

        var outcome = await rig.Run($$"""set_notes {"guest":101,"text":"{{text}}"}""");

        Assert.Equal(text, rig.Cluster.GuestNotes[101]);
        Assert.Contains(text, rig.Find(outcome).Arguments, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_approval_runs_the_steps_in_order_with_an_audit_entry_each()
    {
        using var rig = new JobRig();
        var approval = await rig.Request("tune web", "power_off db", "tune 101");
        Assert.Empty(rig.Cluster.Effects);
        Assert.Equal(["tune", "power_off", "tune"], approval.Plan.Steps!.Select(step => step.Tool));
        Assert.Equal([false, true, false], approval.Plan.Steps!.Select(step => step.IsIrreversible));
        Assert.Equal(
            [("101", Effect.Changes), ("102", Effect.Interrupts)],
            approval.Plan.Targets.Select(target => (target.Target!.Id, target.Effect))
        );

        var outcome = Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(approval));

        Assert.Equal(["tune 101 to 1", "off 102", "tune 101 to 1"], rig.Cluster.Effects);
        Assert.Single(rig.Kernel.Approvals.List(openOnly: false));
        Assert.All(rig.Tools.Callers, caller => Assert.IsType<Caller.Model>(caller));
        foreach (var step in rig.Find(outcome).Steps)
        {
            var rows = rig.Kernel.Audit.Of(step.AuditId!);
            Assert.Equal([AuditPart.Intent, AuditPart.Outcome], rows.Select(row => row.Part));
            Assert.Equal(outcome.AuditId, JsonElement.Parse(rows[0].Text!).GetProperty("job").GetString());
        }
    }

    [Theory]
    [InlineData("start_vm 101", "backup_guest 102", Tier.Yellow, false)]
    [InlineData("start_vm 101", "tune 102", Tier.Red, false)]
    [InlineData("tune 101", Command, Tier.Orange, true)]
    [InlineData(Command, "tune 101", Tier.Orange, true)]
    public async Task A_job_has_the_tier_of_its_strictest_step(
        string first,
        string second,
        Tier tier,
        bool needsKeyword
    )
    {
        using var rig = new JobRig();
        await rig.Rig.SetKeyword();

        var approval = await rig.Request(first, second);

        Assert.Equal((tier, needsKeyword), (approval.Tier, approval.KeywordRequired));
    }

    [Theory]
    [InlineData("delete_guest 102", "DENY_ROLE", "Step 2: Only a signed-in user")]
    [InlineData("destroy_vm 102", "DENY_BLACK", "step 2 (destroy_vm)")]
    [InlineData("administer {}", "DENY_ROLE", "Step 2: This action requires the Admin role")]
    [InlineData("tune 100", "DENY_PROTECTED", "jarvis")]
    [InlineData("tune 999", "DENY_ARGS", "Step 2: There is no guest 999")]
    [InlineData("erase 102", "DENY_STATE", "Step 2: 102 must be off")]
    [InlineData("get_notes 102", "DENY_ARGS", "Step 2: get_notes only reads")]
    [InlineData("nothing {}", "DENY_ARGS", "Step 2: There is no tool named nothing")]
    [InlineData(
        """notify {"text":"password=hunter2hunter2"}""",
        "DENY_ARGS",
        "Step 2: The argument text contains a secret"
    )]
    [InlineData("""run_job {"title":"x","steps":[]}""", "DENY_ARGS", "Step 2: A step cannot be a job")]
    [InlineData(
        """create_schedule {"tool":"tune","args":{"guest":101}}""",
        "DENY_ARGS",
        "Step 2: A step cannot be a job"
    )]
    [InlineData(
        """notify {"text":"password: swordfish for root"}""",
        "DENY_ARGS",
        "The argument text contains a secret"
    )]
    public async Task One_step_that_is_not_allowed_refuses_the_job(string step, string code, string reason)
    {
        using var rig = new JobRig();
        await rig.Rig.SetKeyword();

        var refused = Assert.IsType<ToolOutcome.Refused>(await rig.Invoke(Rig.Model, "tune 101", step));

        Assert.Equal(code, refused.Verdict.Name);
        Assert.Contains(reason, refused.Why, StringComparison.Ordinal);
        Assert.Empty(rig.Cluster.Effects);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(JobLimits.MaxSteps + 1)]
    public async Task The_number_of_steps_is_limited(int count)
    {
        using var rig = new JobRig();
        await rig.Rig.AssertRefused(
            "DENY_ARGS",
            JobRig.Tool,
            JobRig.Arguments(Enumerable.Repeat("tune 101", count)),
            Rig.Model
        );
    }

    [Fact]
    public async Task A_side_effect_of_a_step_refuses_the_job_of_a_model()
    {
        using var rig = new JobRig();
        rig.Tools.AdjustPlan = plan =>
        {
            rig.Cluster.Consequences = [new(ConsequenceKind.LosesQuorum, "Quorum is lost.")];
            return plan;
        };
        await rig.Rig.AssertRefused("DENY_PROTECTED", JobRig.Tool, JobRig.Arguments("tune 101"), Rig.Model);
    }

    [Fact]
    public async Task A_key_cannot_use_a_job_for_a_tool_that_it_lacks()
    {
        using var rig = new JobRig();
        var key = Rig.Key with { Scope = [JobRig.Tool, "start_vm"] };
        await rig.Rig.AssertRefused("DENY_ROLE", JobRig.Tool, JobRig.Arguments("start_vm 101", "tune 101"), key);
    }

    [Fact]
    public async Task Only_a_user_who_confirms_a_job_needs_no_request()
    {
        using var rig = new JobRig();
        var (_, glass) = await rig.Kernel.BreakGlassAsync(Rig.Anna, "a real emergency", Rig.Cancellation);
        Caller[] callers =
        [
            Rig.Model,
            Rig.Otto,
            Rig.Anna with
            {
                BreakGlass = glass,
            },
            Rig.Key with
            {
                Grants = [new(JobRig.Tool, [new("lab", Kind.Guest, "101")])],
            },
        ];
        foreach (var caller in callers)
        {
            Assert.IsType<ToolOutcome.Waiting>(await rig.Invoke(caller, "start_vm 101"));
            Assert.IsType<ToolOutcome.Waiting>(await rig.Invoke(caller, "tune 101"));
        }

        await rig.Rig.AssertRefused("DENY_ROLE", JobRig.Tool, JobRig.Arguments("start_vm 101"), Rig.Runbook);
        Assert.IsType<ToolOutcome.Completed>(await rig.Invoke(Rig.Otto with { Confirmed = true }, "start_vm 101"));
        Assert.IsType<ToolOutcome.Completed>(await rig.Invoke(Rig.Otto with { Confirmed = true }, "tune 101"));
        Assert.Equal(["start 101", "tune 101 to 1"], rig.Cluster.Effects);
    }

    [Fact]
    public async Task The_two_person_rule_of_one_step_applies_to_the_job()
    {
        using var rig = new JobRig(new() { TwoPersons = [new() { Kind = Kind.Guest, Id = "102" }] });
        var approval = await rig.Request("tune 101", "tune 102");

        Assert.Equal("DENY_ROLE", Rig.Code(await rig.Rig.Approve(approval, Rig.Otto)));
        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(approval, Rig.Anna));
    }

    [Fact]
    public async Task An_edit_drops_a_step_and_invalidates_the_plan_that_was_seen()
    {
        using var rig = new JobRig();
        var approval = await rig.Request("tune 101", "power_off 102");

        var edited = Assert.IsType<ToolOutcome.Waiting>(await Edit(rig, approval, "tune 101")).Approval;

        Assert.Equal("DENY_STATE", Rig.Code(await rig.Rig.Approve(approval, seen: approval.Seen)));
        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(edited, seen: edited.Seen));
        Assert.Equal(["tune 101 to 1"], rig.Cluster.Effects);
    }

    [Fact]
    public async Task An_edit_cannot_give_the_job_of_a_model_a_step_for_users()
    {
        using var rig = new JobRig();
        await rig.Rig.SetKeyword();

        Assert.Equal("DENY_ROLE", Rig.Code(await Edit(rig, await rig.Request("tune 101"), "delete_guest 102")));
    }

    [Fact]
    public async Task An_operator_cannot_approve_a_step_for_administrators_that_they_added()
    {
        using var rig = new JobRig();
        var approval = await rig.Rig.RequestApproval(JobRig.Tool, JobRig.Arguments("tune 101"), Rig.Anna);
        Assert.IsType<ToolOutcome.Waiting>(await Edit(rig, approval, "tune 101", "administer {}"));

        Assert.Equal("DENY_ROLE", Rig.Code(await rig.Rig.Approve(approval, Rig.Otto)));
        Assert.Empty(rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_signed_in_user_can_delete_a_guest_in_a_job()
    {
        using var rig = new JobRig();
        await rig.Rig.SetKeyword();
        var arguments = JobRig.Arguments("power_off 102", "delete_guest 102");
        var approval = await rig.Rig.RequestApproval(JobRig.Tool, arguments, Rig.Otto, new(Turn.RestChannel, "s2"));

        Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Approve(approval, keyword: Rig.Keyword));
        Assert.Equal(["off 102", "remove 102 for operator on rest"], rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_denial_applies_to_the_steps_whatever_the_title()
    {
        using var rig = new JobRig();
        await rig.Rig.Deny(await rig.Request("tune 101", "tune 102"));

        var renamed = JobRig.Arguments("tune web", "tune db").Replace("Upkeep", "Harmless", StringComparison.Ordinal);
        await rig.Rig.AssertRefused("DENY_REPLAY", JobRig.Tool, renamed, Rig.Model);
    }

    [Fact]
    public async Task A_denied_call_cannot_be_requested_as_a_step()
    {
        using var rig = new JobRig();
        await rig.Rig.Deny(await rig.Rig.RequestApproval("power_off", """{"guest":102}""", Rig.Model));

        await rig.Rig.AssertRefused(
            "DENY_REPLAY",
            JobRig.Tool,
            JobRig.Arguments("tune 101", "power_off db"),
            Rig.Model
        );
    }

    [Fact]
    public async Task A_caller_learns_nothing_from_the_plan_of_a_step_that_it_may_not_use()
    {
        using var rig = new JobRig();
        var deletion = Encoding.UTF8.GetBytes(JobRig.Arguments("delete_guest 102"));
        Assert.Null(
            (await rig.Kernel.Invoker.PreviewAsync(JobRig.Tool, deletion, Rig.Key, rig.Rig.Turn, Rig.Cancellation)).Plan
        );

        await rig.Rig.AssertRefused(
            "DENY_ROLE",
            JobRig.Tool,
            JobRig.Arguments("erase 102"),
            Rig.Key with
            {
                Scope = [JobRig.Tool],
            }
        );
    }

    [Fact]
    public async Task A_warning_that_appears_before_the_approval_invalidates_it()
    {
        using var rig = new JobRig();
        var approval = await rig.Request("tune 101");
        rig.Tools.AdjustPlan = plan => plan with { WarningDetails = [PlanWarning.DataLoss("It is lost.")] };

        Assert.Equal("DENY_STATE", Rig.Code(await rig.Rig.Approve(approval)));
        Assert.Empty(rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_request_costs_as_much_as_its_largest_step()
    {
        using var rig = new JobRig(new() { WritesPerHour = 2 });

        await rig.Request("tune 101", "tune 102", "tune 104", """pause {"guests":[101,102]}""");

        await rig.Rig.AssertRefused("DENY_BUDGET", "start_vm", """{"guest":101}""", Rig.Model);
    }

    [Fact]
    public async Task Hostile_text_cannot_add_a_line_or_hide_a_step_or_a_warning()
    {
        using var rig = new JobRig();
        var hostile = "ok\n2. Nothing else happens\u202e\u001b[2J" + new string('x', 50_000);
        rig.Tools.AdjustPlan = plan =>
            plan with
            {
                Summary = hostile,
                Changes = [new(hostile, hostile, hostile)],
                WarningDetails = [hostile],
            };

        var plan = (await rig.Request([.. Enumerable.Repeat("tune 101", 18), "power_off 102", "erase 102"])).Plan;

        Assert.Equal(20, plan.Steps!.Count);
        var last = Assert.Single(plan.WarningDetails, warning => warning.Severity is WarningSeverity.DataLoss);
        Assert.Equal(("Step 20: The disk is erased.", 20), (last.Text, last.Step));
        var texts = plan.Steps.SelectMany(step => step.Changes.Select(change => change.After!).Append(step.Summary));
        Assert.All(texts.Concat(plan.Warnings), text => Assert.Equal(-1, text.IndexOfAny(['\n', '\u202e', '\u001b'])));
    }

    [Fact]
    public async Task A_step_whose_arguments_cannot_be_shown_whole_is_refused()
    {
        using var rig = new JobRig();
        var step = $$"""create_guest {"node":"pve2","name":"{{new string('x', 3000)}}"}""";
        await rig.Rig.AssertRefused("DENY_ARGS", JobRig.Tool, JobRig.Arguments(step), Rig.Model);
    }

    [Fact]
    public async Task A_user_has_a_limit_of_unfinished_jobs()
    {
        using var rig = new JobRig();
        var waiting = await rig.Request("tune 102");
        rig.After(0, () => rig.Cluster.Release.Task);
        for (var count = 0; count < JobLimits.MaxUnfinishedPerUser; count++)
        {
            var turn = new Turn("test", "c1") { AnswerAtOnce = true };
            var vmid = 200 + count;
            rig.Cluster.Guests[vmid] = FakeCluster.Guest(vmid, "pve1", $"guest{vmid}", []);
            var arguments = JobRig.Arguments($"start_vm {vmid}");
            Assert.IsType<ToolOutcome.Running>(
                await rig.Rig.Invoke(JobRig.Tool, arguments, Rig.Otto with { Confirmed = true }, turn)
            );
        }

        await rig.Rig.AssertRefused("DENY_BUDGET", JobRig.Tool, JobRig.Arguments("tune 101"), Rig.Model);
        Assert.Equal("DENY_BUDGET", Rig.Code(await rig.Start(waiting)));
        Assert.IsType<ToolOutcome.Waiting>(await rig.Invoke(Rig.Anna, "tune 101"));
    }

    private static Task<ToolOutcome> Edit(JobRig rig, Approval approval, params string[] steps) =>
        rig.Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Edit(Encoding.UTF8.GetBytes(JobRig.Arguments(steps))),
            Rig.Otto,
            Rig.Cancellation
        );
}
