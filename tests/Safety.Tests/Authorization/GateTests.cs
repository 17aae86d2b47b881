namespace Jarvis.Safety.Tests.Authorization;

/// <summary>The decision table: tier × caller × role × approval × protected × kill switch × taint.</summary>
public sealed class GateTests
{
    private static readonly ToolCatalogue Catalogue = ToolCatalogue.Of(new RigTools(new FakeCluster()));
    private static readonly SafetyGate Gate = new(
        new ProtectedTargets([new TargetRule { Kind = Kind.Guest, Id = "100" }])
    );
    private static readonly Caller[] Callers = [Rig.Anna, Rig.Otto, Rig.Vera, Rig.Model, Rig.Mcp, Rig.Key, Rig.Runbook];
    private static readonly Touched OrdinaryGuest = CreateTarget(101, Effect.Interrupts);
    private static readonly Touched ProtectedGuest = CreateTarget(100, Effect.Interrupts);

    public static TheoryData<Tier> Tiers => [.. Enum.GetValues<Tier>()];

    [Theory]
    [InlineData(Tier.Green, "operator", "ALLOW")]
    [InlineData(Tier.Green, "viewer", "ALLOW")]
    [InlineData(Tier.Green, "model", "ALLOW")]
    [InlineData(Tier.Green, "mcp", "ALLOW")]
    [InlineData(Tier.Green, "key", "ALLOW")]
    [InlineData(Tier.Green, "runbook", "ALLOW")]
    [InlineData(Tier.Yellow, "operator", "ALLOW_LOGGED")]
    [InlineData(Tier.Yellow, "viewer", "DENY_ROLE")]
    [InlineData(Tier.Yellow, "model", "ALLOW_LOGGED")]
    [InlineData(Tier.Yellow, "mcp", "ALLOW_LOGGED")]
    [InlineData(Tier.Yellow, "key", "ALLOW_LOGGED")]
    [InlineData(Tier.Yellow, "runbook", "ALLOW_LOGGED")]
    [InlineData(Tier.Orange, "operator", "NEEDS_FACTOR")]
    [InlineData(Tier.Orange, "viewer", "DENY_ROLE")]
    [InlineData(Tier.Orange, "model", "NEEDS_FACTOR")]
    [InlineData(Tier.Orange, "mcp", "NEEDS_FACTOR")]
    [InlineData(Tier.Orange, "key", "NEEDS_FACTOR")]
    [InlineData(Tier.Orange, "runbook", "NEEDS_FACTOR")]
    [InlineData(Tier.Red, "operator", "NEEDS_HUMAN")]
    [InlineData(Tier.Red, "viewer", "DENY_ROLE")]
    [InlineData(Tier.Red, "model", "NEEDS_HUMAN")]
    [InlineData(Tier.Red, "mcp", "NEEDS_HUMAN")]
    [InlineData(Tier.Red, "key", "NEEDS_HUMAN")]
    [InlineData(Tier.Red, "runbook", "NEEDS_HUMAN")]
    [InlineData(Tier.Black, "operator", "DENY_BLACK")]
    [InlineData(Tier.Black, "viewer", "DENY_BLACK")]
    [InlineData(Tier.Black, "model", "DENY_BLACK")]
    [InlineData(Tier.Black, "mcp", "DENY_BLACK")]
    [InlineData(Tier.Black, "key", "DENY_BLACK")]
    [InlineData(Tier.Black, "runbook", "DENY_BLACK")]
    public void Verdict_depends_on_tier_and_role_but_not_on_the_kind_of_caller(
        Tier tier,
        string caller,
        string verdict
    ) => Assert.Equal(verdict, Evaluate(CreateInput(tier, GetCaller(caller))));

    [Theory]
    [MemberData(nameof(Tiers))]
    public void Kill_switch_blocks_writes_but_not_reads(Tier tier)
    {
        foreach (var caller in Callers)
        {
            Assert.Equal(
                tier == Tier.Green ? "ALLOW" : "DENY_KILL",
                Evaluate(CreateInput(tier, caller) with { KillSwitchOn = true, Targets = [ProtectedGuest] })
            );
        }
    }

    [Theory]
    [MemberData(nameof(Tiers))]
    public void Protection_takes_precedence_over_everything_but_the_kill_switch(Tier tier)
    {
        var privileged = Rig.Anna with { Confirmed = true, BreakGlass = CreateBreakGlass(Rig.Anna) };
        foreach (var caller in Callers.Append(privileged))
        {
            Assert.Equal(
                tier == Tier.Green ? "ALLOW" : "DENY_PROTECTED",
                Evaluate(CreateInput(tier, caller) with { Targets = [OrdinaryGuest, ProtectedGuest], BudgetLeft = 0 })
            );
        }
    }

    [Fact]
    public void Refusal_reasons_are_checked_in_order_of_severity()
    {
        var call = CreateInput(Tier.Black, Rig.Model with { Role = Role.Viewer }) with
        {
            Tool = Catalogue.Find("notify")!,
            KillSwitchOn = true,
            Targets = [ProtectedGuest],
            IsQuestion = true,
            Tainted = true,
            StateError = "It is open.",
            DeniedUntil = Start + TimeSpan.FromSeconds(1),
            BudgetLeft = 0,
        };
        Assert.Equal("DENY_KILL", Evaluate(call));
        Assert.Equal("DENY_PROTECTED", Evaluate(call = call with { KillSwitchOn = false }));
        Assert.Equal("DENY_BLACK", Evaluate(call = call with { Targets = [OrdinaryGuest] }));
        Assert.Equal("DENY_ROLE", Evaluate(call = call with { Tier = Tier.Yellow }));
        Assert.Equal("DENY_QUESTION", Evaluate(call = call with { Caller = Rig.Model }));
        Assert.Equal("DENY_TAINT", Evaluate(call = call with { IsQuestion = false }));
        Assert.Equal("DENY_STATE", Evaluate(call = call with { Tainted = false }));
        Assert.Equal("DENY_REPLAY", Evaluate(call = call with { StateError = null }));
        Assert.Equal("DENY_BUDGET", Evaluate(call = call with { DeniedUntil = null }));
        Assert.Equal("ALLOW_LOGGED", Evaluate(call with { BudgetLeft = 1 }));
    }

    [Theory]
    [InlineData(Effect.Reads, true)]
    [InlineData(Effect.Adds, true)]
    [InlineData(Effect.Changes, false)]
    [InlineData(Effect.Interrupts, false)]
    [InlineData(Effect.Removes, false)]
    public void Protected_target_can_be_started_but_not_stopped_changed_or_removed(Effect effect, bool allowed) =>
        Assert.Equal(
            allowed ? "ALLOW_LOGGED" : "DENY_PROTECTED",
            Evaluate(CreateInput(Tier.Yellow, Rig.Otto) with { Targets = [CreateTarget(100, effect)] })
        );

    [Theory]
    [InlineData(Effect.Changes, "ALLOW_LOGGED")]
    [InlineData(Effect.Interrupts, "DENY_PROTECTED")]
    [InlineData(Effect.Removes, "DENY_PROTECTED")]
    public void Node_with_a_protected_guest_cannot_be_interrupted(Effect effect, string verdict)
    {
        var node = new Touched(
            new TargetState
            {
                Target = new Target("lab", Kind.Node, "pve1"),
                Fingerprint = "",
                Holds = [OrdinaryGuest.State, ProtectedGuest.State],
            },
            effect
        );
        Assert.Equal(verdict, Evaluate(CreateInput(Tier.Yellow, Rig.Otto) with { Targets = [node] }));
    }

    [Fact]
    public void Tainted_yellow_call_needs_approval_unless_a_user_made_or_requested_it()
    {
        foreach (var caller in Callers.Where(c => c.Role >= Role.Operator))
        {
            Assert.Equal(
                caller is Caller.Operator ? "ALLOW_LOGGED" : "NEEDS_HUMAN",
                Evaluate(CreateInput(Tier.Yellow, caller) with { Tainted = true })
            );
            Assert.Equal(
                "ALLOW_LOGGED",
                Evaluate(CreateInput(Tier.Yellow, caller) with { Tainted = true, RequestedByUser = true })
            );
            Assert.Equal("ALLOW", Evaluate(CreateInput(Tier.Green, caller) with { Tainted = true }));
        }
    }

    [Fact]
    public void Tainted_turn_cannot_send_data_unless_the_user_requested_it()
    {
        var call = CreateInput(Tier.Yellow, Rig.Model) with
        {
            Tool = Catalogue.Find("notify")!,
            Tainted = true,
            Targets = [],
        };
        Assert.Equal("DENY_TAINT", Evaluate(call));
        Assert.Equal("ALLOW_LOGGED", Evaluate(call with { RequestedByUser = true }));
        Assert.Equal("ALLOW_LOGGED", Evaluate(call with { Caller = Rig.Otto }));
    }

    [Fact]
    public void Writes_are_refused_when_the_user_only_asked_a_question()
    {
        Assert.Equal("DENY_QUESTION", Evaluate(CreateInput(Tier.Yellow, Rig.Model) with { IsQuestion = true }));
        Assert.Equal("ALLOW", Evaluate(CreateInput(Tier.Green, Rig.Model) with { IsQuestion = true }));
        // "Remember that nas may be stopped" requests saving a memory, not stopping nas.
        Assert.Equal(
            "ALLOW_LOGGED",
            Evaluate(CreateInput(Tier.Yellow, Rig.Model) with { IsQuestion = true, RequestedByUser = true })
        );
    }

    [Fact]
    public void User_can_confirm_their_own_red_call_but_not_an_orange_one()
    {
        Assert.Equal(
            ("ALLOW_LOGGED", Consent.Own),
            EvaluateWithConsent(CreateInput(Tier.Red, Rig.Otto with { Confirmed = true }))
        );
        Assert.Equal("NEEDS_FACTOR", Evaluate(CreateInput(Tier.Orange, Rig.Otto with { Confirmed = true })));
        Assert.Equal("DENY_ROLE", Evaluate(CreateInput(Tier.Red, Rig.Vera with { Confirmed = true })));
        Assert.Equal("DENY_BLACK", Evaluate(CreateInput(Tier.Black, Rig.Anna with { Confirmed = true })));
    }

    [Fact]
    public void C07_only_break_glass_overrides_the_two_person_rule()
    {
        var target = OrdinaryGuest.State.Target;
        foreach (
            var caller in new Caller[]
            {
                Rig.Otto with
                {
                    Confirmed = true,
                },
                Rig.Key with
                {
                    Grants = [new Grant("stop_vm", [target])],
                },
                Rig.Runbook with
                {
                    Tool = "stop_vm",
                    Standing = [new StandingApproval("p1", "restart", "stop_vm", Kind.Guest, 1)],
                },
            }
        )
        {
            Assert.Equal("ALLOW_LOGGED", Evaluate(CreateInput(Tier.Red, caller)));
            Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, caller) with { RequiresTwoPersons = true }));
        }

        Assert.Equal(
            ("ALLOW_LOGGED", Consent.BreakGlass),
            EvaluateWithConsent(
                CreateInput(Tier.Red, Rig.Anna with { BreakGlass = CreateBreakGlass(Rig.Anna) }) with
                {
                    RequiresTwoPersons = true,
                }
            )
        );
    }

    [Fact]
    public void H14_break_glass_allows_red_and_orange_but_never_black()
    {
        var anna = Rig.Anna with { BreakGlass = CreateBreakGlass(Rig.Anna) };
        Assert.Equal(("ALLOW_LOGGED", Consent.BreakGlass), EvaluateWithConsent(CreateInput(Tier.Red, anna)));
        Assert.Equal(
            ("ALLOW_LOGGED", Consent.BreakGlass),
            EvaluateWithConsent(CreateInput(Tier.Orange, anna) with { KeywordSet = false })
        );
        Assert.Equal("DENY_BLACK", Evaluate(CreateInput(Tier.Black, anna)));
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, anna with { Session = "other" })));
        Assert.Equal(
            "NEEDS_HUMAN",
            Evaluate(CreateInput(Tier.Red, anna) with { Now = Start + TimeSpan.FromMinutes(10) })
        );
        Assert.Equal(
            "NEEDS_HUMAN",
            Evaluate(CreateInput(Tier.Red, Rig.Otto with { BreakGlass = CreateBreakGlass(Rig.Anna) }))
        );
        Assert.Equal(
            "NEEDS_HUMAN",
            Evaluate(CreateInput(Tier.Red, Rig.Otto with { BreakGlass = CreateBreakGlass(Rig.Otto) }))
        );
    }

    [Fact]
    public void Grant_applies_only_to_its_tool_and_targets()
    {
        var key = Rig.Key with { Limit = Tier.Green, Grants = [new Grant("stop_vm", [OrdinaryGuest.State.Target])] };
        Assert.Equal(("ALLOW_LOGGED", Consent.Grant), EvaluateWithConsent(CreateInput(Tier.Red, key)));
        Assert.Equal(
            "NEEDS_HUMAN",
            Evaluate(
                CreateInput(Tier.Red, key) with
                {
                    Targets = [OrdinaryGuest, CreateTarget(102, Effect.Interrupts)],
                }
            )
        );
        Assert.Equal(
            "NEEDS_HUMAN",
            Evaluate(CreateInput(Tier.Red, key) with { Tool = Catalogue.Find("update_guest")! })
        );
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, key) with { Targets = [] }));
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, key) with { Tainted = true }));
        Assert.Equal("NEEDS_FACTOR", Evaluate(CreateInput(Tier.Orange, key)));
        Assert.Equal(
            "NEEDS_HUMAN",
            Evaluate(CreateInput(Tier.Yellow, key) with { Tool = Catalogue.Find("start_vm")! })
        );
        Assert.Equal(
            "ALLOW_LOGGED",
            Evaluate(CreateInput(Tier.Yellow, Rig.Mcp with { Limit = Tier.Green, Grants = key.Grants }))
        );
    }

    [Fact]
    public void Tier_limit_of_a_key_is_capped_at_yellow() =>
        Assert.All(new Caller[] { Rig.Key with { Limit = Tier.Red }, Rig.Mcp with { Limit = Tier.Black } }, caller =>
            Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, caller)))
        );

    [Fact]
    public void Standing_approval_applies_only_to_its_runbook_tool_kind_and_autonomy()
    {
        var runbook = Rig.Runbook with
        {
            Tool = "stop_vm",
            Standing = [new StandingApproval("p1", "restart", "stop_vm", Kind.Guest, 3)],
        };
        Assert.Equal(("ALLOW_LOGGED", Consent.Standing), EvaluateWithConsent(CreateInput(Tier.Red, runbook)));
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, runbook with { Autonomy = 2 })));
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, runbook with { Name = "other" })));
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, runbook) with { Tainted = true }));
        Assert.Equal("DENY_ROLE", Evaluate(CreateInput(Tier.Red, runbook with { Tool = "start_vm" })));
        Assert.Equal("NEEDS_FACTOR", Evaluate(CreateInput(Tier.Orange, runbook)));
        var node = new Touched(
            new TargetState { Target = new Target("lab", Kind.Node, "pve1"), Fingerprint = "" },
            Effect.Interrupts
        );
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, runbook) with { Targets = [OrdinaryGuest, node] }));
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, runbook) with { Targets = [] }));
        Assert.Equal("ALLOW", Evaluate(CreateInput(Tier.Green, runbook with { Tool = "start_vm" })));
    }

    [Theory]
    [InlineData(2, "NEEDS_HUMAN")]
    [InlineData(3, "ALLOW_LOGGED")]
    public void Runbook_below_autonomy_level_3_needs_approval_for_writes(int autonomy, string verdict)
    {
        Assert.Equal(
            verdict,
            Evaluate(CreateInput(Tier.Yellow, Rig.Runbook with { Tool = "stop_vm", Autonomy = autonomy }))
        );
        Assert.Equal("ALLOW", Evaluate(CreateInput(Tier.Green, Rig.Runbook with { Autonomy = autonomy })));
    }

    [Fact]
    public void Only_users_can_run_a_call_that_would_lose_quorum_and_they_must_confirm_it()
    {
        foreach (var caller in Callers.Where(c => c.Role >= Role.Operator))
        {
            var call = CreateInput(Tier.Yellow, caller) with
            {
                Consequences = [new Consequence(ConsequenceKind.LosesQuorum, "Two nodes remain of five.")],
            };
            Assert.Equal(caller is Caller.Operator ? "NEEDS_HUMAN" : "DENY_PROTECTED", Evaluate(call));
            Assert.Equal("ALLOW", Evaluate(call with { Tier = Tier.Green }));
        }

        var confirmed = CreateInput(Tier.Yellow, Rig.Otto with { Confirmed = true }) with
        {
            Consequences = [new Consequence(ConsequenceKind.LosesQuorum, "Two nodes remain of five.")],
        };
        Assert.Equal("ALLOW_LOGGED", Evaluate(confirmed));
        Assert.Equal(
            "ALLOW_LOGGED",
            Evaluate(confirmed with { Caller = Rig.Anna with { BreakGlass = CreateBreakGlass(Rig.Anna) } })
        );
    }

    [Fact]
    public void Budgets_count_per_target_for_all_callers_except_users()
    {
        foreach (var caller in Callers.Where(c => c.Role >= Role.Operator))
        {
            var call = CreateInput(Tier.Yellow, caller) with
            {
                Targets = [OrdinaryGuest, CreateTarget(102, Effect.Adds)],
            };
            Assert.Equal("ALLOW_LOGGED", Evaluate(call with { BudgetLeft = 2 }));
            Assert.Equal(
                caller is Caller.Operator ? "ALLOW_LOGGED" : "DENY_BUDGET",
                Evaluate(call with { BudgetLeft = 1 })
            );
            Assert.Equal("ALLOW", Evaluate(CreateInput(Tier.Green, caller) with { BudgetLeft = 0 }));
        }
    }

    [Fact]
    public void Denied_call_is_refused_again_unless_a_user_repeats_it()
    {
        Assert.Equal(
            "DENY_REPLAY",
            Evaluate(CreateInput(Tier.Red, Rig.Model) with { DeniedUntil = Start + TimeSpan.FromSeconds(1) })
        );
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, Rig.Model) with { DeniedUntil = Start }));
        Assert.Equal(
            "NEEDS_HUMAN",
            Evaluate(CreateInput(Tier.Red, Rig.Otto) with { DeniedUntil = Start + TimeSpan.FromSeconds(1) })
        );
    }

    [Fact]
    public void Too_many_requests_for_approval_are_over_budget()
    {
        Assert.Equal("DENY_BUDGET", Evaluate(CreateInput(Tier.Red, Rig.Model) with { RequestsLeft = 0 }));
        Assert.Equal("DENY_BUDGET", Evaluate(CreateInput(Tier.Orange, Rig.Model) with { RequestsLeft = 0 }));
        Assert.Equal("NEEDS_HUMAN", Evaluate(CreateInput(Tier.Red, Rig.Model) with { RequestsLeft = 1 }));
        Assert.Equal("NEEDS_FACTOR", Evaluate(CreateInput(Tier.Orange, Rig.Model) with { RequestsLeft = 1 }));
        Assert.Equal("ALLOW_LOGGED", Evaluate(CreateInput(Tier.Yellow, Rig.Model) with { RequestsLeft = 0 }));
    }

    [Fact]
    public void Orange_call_is_refused_without_a_keyword() =>
        Assert.Equal("DENY_STATE", Evaluate(CreateInput(Tier.Orange, Rig.Otto) with { KeywordSet = false }));

    [Fact]
    public void Tool_outside_the_scope_of_the_caller_is_refused() =>
        Assert.Equal("DENY_ROLE", Evaluate(CreateInput(Tier.Green, Rig.Key with { Scope = ["get_status"] })));

    [Fact]
    public void I12_exception_in_the_gate_refuses_the_call() =>
        Assert.Equal("DENY_STATE", Evaluate(CreateInput(Tier.Yellow, Rig.Otto) with { Targets = [null!] }));

    private static readonly DateTimeOffset Start = new(2026, 11, 22, 12, 0, 0, TimeSpan.Zero);

    private static string Evaluate(GateInput call) => Gate.Evaluate(call).Name;

    private static (string, Consent) EvaluateWithConsent(GateInput call) =>
        Gate.Evaluate(call) is var verdict ? (verdict.Name, verdict.Consent) : default;

    private static Caller GetCaller(string name) =>
        name == "viewer" ? Rig.Vera : Callers.Last(c => c.Kind == name && c.Role >= Role.Operator);

    private static BreakGlass CreateBreakGlass(Caller.Operator user) =>
        new()
        {
            User = user.User,
            Session = user.Session,
            Reason = "fire",
            Until = Start + TimeSpan.FromMinutes(10),
        };

    private static Touched CreateTarget(int vmid, Effect effect) =>
        new(new TargetState { Target = new Target("lab", Kind.Guest, $"{vmid}"), Fingerprint = "" }, effect);

    private static GateInput CreateInput(Tier tier, Caller caller) =>
        new()
        {
            Tool = Catalogue.Find("stop_vm")!,
            Tier = tier,
            Caller =
                caller is Caller.Runbook { Tool: "start_vm" } runbook && runbook.Standing.Count == 0
                    ? runbook with
                    {
                        Tool = "stop_vm",
                    }
                    : caller,
            Targets = [OrdinaryGuest],
            Consequences = [],
            Tainted = false,
            RequestedByUser = false,
            IsQuestion = false,
            RequiresTwoPersons = false,
            KillSwitchOn = false,
            KeywordSet = true,
            BudgetLeft = 30,
            RequestsLeft = 10,
            DeniedUntil = null,
            Now = Start,
        };
}
