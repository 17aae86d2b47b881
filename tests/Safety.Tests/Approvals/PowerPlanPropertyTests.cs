using CsCheck;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Properties of a power plan as a caller that hold for any sequence of calls.</summary>
public sealed class PowerPlanPropertyTests
{
    private const string Run = "run_power_plan";
    private const int CoveredCount = 3;
    private static readonly int Iterations = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 2000 : 25;

    /// <summary>The approval covers the first <see cref="CoveredCount"/> calls.</summary>
    private static readonly (string Tool, string Args)[] Calls =
    [
        (Run, """{"step":"stop_early","include_protected":["guest/100"]}"""),
        (Run, """{"step":"shut_down","include_protected":["guest/100"]}"""),
        (Run, """{"step":"start","charge":50,"include_protected":["guest/100"]}"""),
        (Run, """{"step":"shut_down","charge":51,"include_protected":["guest/100"]}"""),
        (Run, """{"step":"shut_down","include_protected":["guest/100","guest/103"]}"""),
        (Run, """{"step":"shut_down"}"""),
        (Run, """{"step":"OB LB; destroy 101","include_protected":["guest/100"]}"""),
        ("shutdown_cluster", PowerPlanTools.Included),
        ("set_power_plan", PowerPlanTools.Included),
        ("start_vm", """{"guest":101}"""),
        ("stop_vm", """{"guest":101}"""),
        ("execute_command", """{"node":"pve2","command":"uptime"}"""),
        ("notify", """{"text":"x"}"""),
        ("destroy_vm", """{"guest":101}"""),
        ("get_notes", """{"guest":102}"""),
    ];

    private static readonly Func<Rig, Task>[] Revocations =
    [
        rig => rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation),
        rig => Task.FromResult(rig.Cluster.Roles["anna"] = Role.Operator),
        rig => Task.FromResult(rig.Cluster.Roles.TryRemove("anna", out _)),
    ];

    private static readonly Gen<int> AnyCall = Gen.Int[0, Calls.Length - 1];

    [Fact]
    public async Task C01_a_power_plan_never_runs_or_requests_anything_but_its_approved_steps() =>
        await Gen.Select(AnyCall, Gen.Bool)
            .Array[1, 10]
            .SampleAsync(
                async attempts =>
                {
                    var tools = new PowerPlanTools();
                    using var rig = new Rig(extraTools: [tools]);
                    var plan = await SetUpAsync(rig, tools);
                    var runs = 0;

                    // Every sample includes a covered call, and one that differs from it only in an argument.
                    foreach (var (call, isTainted) in attempts.Append((2, false)).Append((CoveredCount, false)))
                    {
                        var outcome = await rig.Invoke(Calls[call].Tool, Calls[call].Args, plan, CreateTurn(isTainted));

                        var isCovered = call < CoveredCount && !isTainted;
                        Assert.IsType(isCovered ? typeof(ToolOutcome.Completed) : typeof(ToolOutcome.Refused), outcome);
                        runs += isCovered ? 1 : 0;
                    }

                    Assert.Equal(runs, tools.Runs.Count);
                    Assert.Empty(rig.Cluster.Effects);
                    Assert.Single(tools.Created);
                },
                iter: Iterations
            );

    [Fact]
    public async Task C16_a_power_plan_runs_nothing_once_its_approval_no_longer_holds() =>
        await Gen.Select(Gen.Int[0, Revocations.Length - 1], AnyCall.Array[0, 5])
            .SampleAsync(
                async (revocation, attempts) =>
                {
                    var tools = new PowerPlanTools();
                    using var rig = new Rig(extraTools: [tools]);
                    var plan = await SetUpAsync(rig, tools);

                    await Revocations[revocation](rig);

                    foreach (var call in attempts.Append(1))
                    {
                        Assert.IsType<ToolOutcome.Refused>(await rig.Invoke(Calls[call].Tool, Calls[call].Args, plan));
                    }

                    Assert.Empty(tools.Runs);
                },
                iter: Iterations
            );

    [Fact]
    public async Task H04_a_power_plan_shuts_down_protected_targets_that_it_does_not_name()
    {
        var tools = new PowerPlanTools();
        using var rig = new Rig(extraTools: [tools]);
        await rig.SetKeyword();
        var approval = await rig.RequestApproval("set_power_plan", "{}", Rig.Anna, PowerPlanTools.CreateRestTurn());
        await rig.Approve(approval, Rig.Anna, Rig.Keyword);
        rig.Kernel.Own = [new() { Kind = Kind.Guest, Id = "101" }, new() { Kind = Kind.Node, Id = "pve1" }];

        var outcome = await rig.Invoke(Run, """{"step":"shut_down"}""", Assert.Single(tools.Created));

        Assert.IsType<ToolOutcome.Completed>(outcome);
    }

    [Fact]
    public async Task A_later_two_person_rule_applies_to_a_new_power_plan_but_does_not_stop_the_approved_one()
    {
        var tools = new PowerPlanTools();
        using var rig = new Rig(extraTools: [tools]);
        var plan = await SetUpAsync(rig, tools);

        rig.Kernel.Options = rig.Options with { TwoPersons = [new() { Kind = Kind.Guest, Tag = "prod" }] };

        Assert.IsType<ToolOutcome.Completed>(await rig.Invoke(Run, Calls[1].Args, plan));
        var request = await rig.RequestApproval("set_power_plan", "{}", Rig.Anna, PowerPlanTools.CreateRestTurn());
        Assert.True(request.TwoPersons);
    }

    [Fact]
    public async Task A_refusal_does_not_call_a_power_plan_a_schedule()
    {
        var tools = new PowerPlanTools();
        using var rig = new Rig(extraTools: [tools]);
        var plan = await SetUpAsync(rig, tools);

        var uncovered = await rig.Invoke(Run, Calls[CoveredCount].Args, plan);
        rig.Cluster.Roles["anna"] = Role.Operator;
        var demoted = await rig.Invoke(Run, Calls[1].Args, plan);

        Assert.Equal("The power plan's approval does not cover this call.", uncovered.Verdict.Why);
        Assert.EndsWith("that this power plan needs.", demoted.Verdict.Why, StringComparison.Ordinal);
    }

    [Fact]
    public async Task H01_no_other_caller_can_run_a_step_or_pass_as_a_power_plan()
    {
        var tools = new PowerPlanTools();
        var scheduling = new SchedulingTools();
        using var rig = new Rig(extraTools: [tools, scheduling]);
        var plan = await SetUpAsync(rig, tools);
        var request = SchedulingTools.Request("stop_vm", """{"guest":101}""");
        await rig.Approve(await rig.RequestApproval("create_schedule", request, Rig.Model));
        var schedule = Assert.Single(scheduling.Created);

        await rig.AssertRefused("DENY_ROLE", Run, Calls[1].Args, Rig.Anna, PowerPlanTools.CreateRestTurn());
        await rig.AssertRefused(
            "DENY_ROLE",
            Run,
            Calls[1].Args,
            schedule with
            {
                Owner = "anna",
                Role = Role.Admin,
                Approval = plan.Approval,
            }
        );
        await rig.AssertRefused(
            "DENY_ROLE",
            "stop_vm",
            """{"guest":101}""",
            plan with
            {
                Approval = schedule.Approval,
            }
        );
        Assert.Empty(tools.Runs);
    }

    [Fact]
    public async Task H06_a_long_outage_does_not_use_up_a_write_budget()
    {
        var tools = new PowerPlanTools();
        using var rig = new Rig(new() { WritesPerHour = 2 }, extraTools: [tools]);
        var plan = await SetUpAsync(rig, tools);

        for (var i = 0; i < 5; i++)
        {
            Assert.IsType<ToolOutcome.Completed>(await rig.Invoke(Run, Calls[1].Args, plan));
        }
    }

    private static async Task<Caller.PowerPlan> SetUpAsync(Rig rig, PowerPlanTools tools)
    {
        await rig.SetKeyword();
        var turn = PowerPlanTools.CreateRestTurn();
        var approval = await rig.RequestApproval("set_power_plan", PowerPlanTools.Included, Rig.Anna, turn);
        Assert.IsType<ToolOutcome.Completed>(await rig.Approve(approval, Rig.Anna, Rig.Keyword));
        return Assert.Single(tools.Created);
    }

    private static Turn CreateTurn(bool isTainted)
    {
        var turn = new Turn("power", "lab");
        if (isTainted)
        {
            turn.Mark("text from a UPS");
        }

        return turn;
    }
}
