using System.Text.Json.Nodes;
using CsCheck;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Safety;
using static Jarvis.Server.Tests.Monitoring.Problems.RunbookSamples;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Unit tests of triggers, conditions, steps and drafts.</summary>
public sealed class CustomRunbookTests
{
    private static readonly string[] YamlFragments =
    [
        "\n",
        "\r\n",
        "\"",
        "'",
        "\\",
        "#",
        "é",
        "\u2028",
        "\u0085",
        "  - tool: stop_vm",
        "approval: by-level",
    ];

    private static readonly RemediationAttempt Done = new(Now, "sample", "audit", RemediationAttempt.Completed);

    [Theory]
    [InlineData("selector: {tags: [db, web], pools: [media], nodes: [pve1], type: vm}", true)]
    [InlineData("selector: {clusters: [lab1], guests: [102]}", true)]
    [InlineData("selector: {clusters: [lab2], guests: [102]}", false)]
    [InlineData("selector: {tags: [web], pools: [other]}", false)]
    [InlineData("selector: {type: container}", false)]
    [InlineData("selector: {storages: [local]}", false)]
    [InlineData("severity: critical", false)]
    public void The_trigger_selects_targets(string trigger, bool applies)
    {
        var yaml = SnapshotAndStart.Replace("guest-crashed", $"guest-crashed\n  {trigger}", StringComparison.Ordinal);
        Assert.Equal(applies, Load(yaml).AppliesTo(CreateContext()));
    }

    [Fact]
    public void A_runbook_that_uses_a_guest_does_not_apply_to_a_node() =>
        Assert.False(Load(SnapshotAndStart).AppliesTo(CreateContext() with { Target = "node/pve1" }));

    [Theory]
    [InlineData("{field: guest.status, is: stopped}", true)]
    [InlineData("{field: node.status, is_not: online}", false)]
    [InlineData("{field: guest.cpu_percent, below: 50}", false)] // The value is unknown.
    public async Task Conditions_apply_only_to_the_first_step(string condition, bool starts)
    {
        var runbook = Load($"{SnapshotAndStart}conditions: [{condition}]");

        Assert.Equal(starts, await PlanAsync(runbook) is RemediationPlan.Call);
        Assert.IsType<RemediationPlan.Call>(await PlanAsync(runbook.AtNextStep([Done])));
    }

    [Fact]
    public async Task Placeholders_become_identifiers()
    {
        var call = Assert.IsType<RemediationPlan.Call>(await PlanAsync(Load(SnapshotAndStart)));
        Assert.Equal("""{"guest":102,"name":"fix-20260601-120000"}""", call.Arguments.ToJsonString());
    }

    [Theory]
    [InlineData("backup_guest", "step 1 of 2 of sample", "Back up web (102)")]
    [InlineData("backup_guest", null, null)]
    [InlineData("execute_in_guest", "step 1 of 2 of sample", null)]
    public void A_fix_has_the_headline_of_the_plan_that_describes_it(string tool, string? position, string? headline)
    {
        var call = new RemediationPlan.Call([], "Back up again") { Position = position };
        var plan = new ShownPlan
        {
            Tool = tool,
            Arguments = "{}",
            Tier = Tier.Red,
            RaisedBecause = null,
            Summary = "Back up web (102). Then prune 2 old backups.",
            Headline = "Back up web (102)",
            Subject = null,
            Changes = [],
            Targets = [],
            WarningDetails = [],
            Duration = null,
            Undo = null,
            UntrustedSources = [],
            ModelSays = null,
        };

        Assert.Equal(headline, call.GetHeadline(plan));
    }

    [Fact]
    public void A_run_stops_after_a_failure_an_edit_or_a_day()
    {
        var runbook = Load(SnapshotAndStart);

        Assert.Null(GetStopReason(Done, Now));
        Assert.Equal("sample stopped at step 1 of 2: no space", GetStopReason(Done with { Outcome = "no space" }, Now));
        Assert.Contains("was edited", GetStopReason(Done with { At = Now.AddDays(-2) }, Now), StringComparison.Ordinal);
        Assert.Contains("within 24 hours", GetStopReason(Done, Now.AddHours(25)), StringComparison.Ordinal);

        string? GetStopReason(RemediationAttempt attempt, DateTimeOffset now) =>
            runbook.GetStopReason(Crash with { Attempts = [attempt] }, now);
    }

    [Fact]
    public void A_later_step_skips_the_cooldown_but_not_the_kill_switch()
    {
        var runbook = Load(SnapshotAndStart);
        var context = new GuardrailContext
        {
            Incident = Crash with { Attempts = [Done] },
            Runbook = runbook.AtNextStep([Done]),
            RunbookContext = CreateContext(),
            IsKillSwitchOn = false,
            IsPaused = false,
            Windows = [],
            RecentIncidents = [],
            Autonomy = new(AutonomyLevel.Act, "the default"),
            IsRunbookDisabled = false,
            MayAct = true,
            Now = Now,
        };
        var nextIncident = context with
        {
            Incident = Crash,
            Runbook = runbook,
            RecentIncidents = [Crash with { Id = "earlier", Attempts = [Done, Done] }],
        };

        Assert.Null(Guardrails.Check(context));
        Assert.Equal(GuardrailKind.KillSwitch, Guardrails.Check(context with { IsKillSwitchOn = true })?.Guardrail);
        Assert.Equal(GuardrailKind.Autonomy, Guardrails.Check(context with { IsRunbookDisabled = true })?.Guardrail);
        Assert.Equal(GuardrailKind.CoolDown, Guardrails.Check(nextIncident)?.Guardrail);
    }

    [Fact]
    public void Text_in_a_recorded_call_cannot_add_to_a_draft_or_remove_its_approval() =>
        Gen.Int[0, YamlFragments.Length - 1]
            .Select(index => YamlFragments[index])
            .Array[1, 8]
            .Sample(parts =>
            {
                var arguments = new JsonObject
                {
                    ["cluster"] = "lab1",
                    ["guest"] = 102,
                    ["name"] = "manual",
                    ["description"] = string.Concat(parts),
                };

                var draft = Load(RunbookDraftWriter.Write(Crash, [new(Catalog.Find("create_snapshot")!, arguments)]));

                Assert.Equal("create_snapshot", Assert.Single(draft.Definition.Steps).Tool);
                Assert.Equal(AutonomyLevel.Propose, draft.RequiredAutonomy);
                Assert.True(draft.AppliesTo(CreateContext()));
            });

    [Theory]
    [InlineData("""{"cluster":"lab1","guest":102}""", true)]
    [InlineData("""{"cluster":"lab1","node":"pve1"}""", true)]
    [InlineData("""{"cluster":"lab1","guest":103}""", false)]
    [InlineData("""{"cluster":"lab2","guest":102}""", false)]
    public void A_draft_has_only_calls_on_the_guest_or_its_node(string arguments, bool isRelated) =>
        Assert.Equal(
            isRelated,
            RunbookDraftWriter.IsRelated(Crash, new(Catalog.Find("start_vm")!, JsonNode.Parse(arguments)!.AsObject()))
        );

    private static ValueTask<RemediationPlan> PlanAsync(CustomRunbook runbook) =>
        runbook.PlanAsync(CreateContext(), TestContext.Current.CancellationToken);
}
