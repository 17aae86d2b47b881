using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Unit tests of what blocks a runbook, and of which reason is reported when several apply.</summary>
public sealed class GuardrailTests
{
    private static readonly DateTimeOffset Now = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly Runbook Restart = new RestartCrashedContainer();

    [Fact]
    public void A_runbook_may_run_when_no_guardrail_applies() => Assert.Null(Guardrails.Check(Unblocked));

    /// <summary>Only a full name follows a rename.</summary>
    [Theory]
    [InlineData("backup", null, "guest-102 (102) is locked (backup).")]
    [InlineData(null, "started", "guest-102 (102) is managed by HA (started).")]
    public async Task A_blocked_restart_has_the_full_name_of_its_guest(
        string? lockName,
        string? haState,
        string expected
    )
    {
        var guest = TrackerHarness.CreateGuest(102) with { Lock = lockName, HaState = haState };
        var view = CreateSnapshot(quorate: true).View with
        {
            Nodes = [TrackerHarness.CreateNode("pve1")],
            Guests = [guest],
        };
        var context = Unblocked.RunbookContext with { Snapshot = new(1, view) };

        var plan = await Restart.PlanAsync(context, TestContext.Current.CancellationToken);

        Assert.Equal(expected, Assert.IsType<RemediationPlan.Blocked>(plan).Reason);
    }

    [Fact]
    public void An_unreadable_safety_store_is_not_reported_as_the_kill_switch()
    {
        var context = Unblocked with { IsKillSwitchOn = true, SafetyStoreError = "The file is not a database." };
        Assert.Equal(
            "No fix can run because safety.db is unavailable: The file is not a database.",
            Guardrails.Check(context)?.Reason
        );
    }

    /// <summary>Each step adds a guardrail that takes precedence over all those added before.</summary>
    [Fact]
    public void The_first_violated_guardrail_is_reported()
    {
        var context = Unblocked with { Autonomy = new(AutonomyLevel.Alert, "the default") };
        Expect(GuardrailKind.Autonomy);
        context = context with
        {
            RecentIncidents =
            [
                context.Incident,
                CreateIncident("guest/200", IncidentState.Verifying, Now.AddMinutes(-9)),
            ],
        };
        Expect(GuardrailKind.BlastRadius);
        context = WithAttempts(context, Now.AddSeconds(-59));
        Expect(GuardrailKind.CoolDown);
        context = WithAttempts(context, Now.AddMinutes(-59), Now.AddMinutes(-40), Now.AddMinutes(-20));
        Expect(GuardrailKind.Rate, escalates: true);
        context = WithAttempts(context, Now.AddMinutes(-9), Now.AddMinutes(-6), Now.AddMinutes(-3));
        Expect(GuardrailKind.Flapping, escalates: true);
        context = context with
        {
            RunbookContext = context.RunbookContext with { Snapshot = CreateSnapshot(quorate: false) },
        };
        Expect(GuardrailKind.Dependencies);
        context = context with { Windows = [CreateWindow("node/pve1")] };
        Expect(GuardrailKind.Maintenance);
        context = context with { IsKillSwitchOn = true };
        Expect(GuardrailKind.KillSwitch);

        void Expect(GuardrailKind guardrail, bool escalates = false) =>
            Assert.Equal(
                (guardrail, escalates),
                Guardrails.Check(context) is { } violation ? (violation.Guardrail, violation.Escalates) : default
            );
    }

    [Theory]
    [InlineData(-61, 1, false)]
    [InlineData(-59, 1, true)]
    [InlineData(-119, 2, true)]
    [InlineData(-121, 2, false)]
    [InlineData(59, 1, true)] // the clock was set back
    [InlineData(3000, 1, false)]
    public void The_cooldown_doubles_with_each_attempt(int secondsAgo, int attempts, bool isBlocked)
    {
        var context = WithAttempts(
            Unblocked,
            [.. Enumerable.Repeat(Now.AddMinutes(-30), attempts - 1), Now.AddSeconds(secondsAgo)]
        );
        Assert.Equal(isBlocked, Guardrails.Check(context)?.Guardrail is GuardrailKind.CoolDown);
    }

    [Fact]
    public void A_backup_is_retried_once_and_then_escalated()
    {
        var retry = new RetryFailedBackup();
        var attempted = Unblocked.Incident with
        {
            Attempts = [new(Now.AddHours(-7), retry.Name, null, "No space left on device")],
        };
        Assert.Equal(
            (GuardrailKind.Rate, true),
            Guardrails.Check(Unblocked with { Runbook = retry, Incident = attempted }) is { } violation
                ? (violation.Guardrail, violation.Escalates)
                : default
        );
        Assert.Null(Guardrails.Check(Unblocked with { Runbook = retry }));
    }

    [Fact]
    public void Attempts_from_other_incidents_of_the_same_guest_count()
    {
        var earlier = CreateIncident("guest/102", IncidentState.Resolved, Now.AddSeconds(-30));
        Assert.Equal(
            GuardrailKind.CoolDown,
            Guardrails.Check(Unblocked with { RecentIncidents = [Unblocked.Incident, earlier] })?.Guardrail
        );
        var other = CreateIncident("guest/103", IncidentState.Resolved, Now.AddSeconds(-30));
        Assert.Null(Guardrails.Check(Unblocked with { RecentIncidents = [Unblocked.Incident, other] }));
    }

    [Fact]
    public void A_stale_fix_does_not_block_other_incidents() =>
        Assert.Null(
            Guardrails.Check(
                Unblocked with
                {
                    RecentIncidents =
                    [
                        Unblocked.Incident,
                        CreateIncident("guest/200", IncidentState.Acting, Now.AddMinutes(-11)),
                    ],
                }
            )
        );

    [Theory]
    [InlineData("cluster", true)]
    [InlineData("node/pve1", true)]
    [InlineData("guest/102", true)]
    [InlineData("node/pve2", false)]
    [InlineData("guest/103", false)]
    public void A_maintenance_window_covers_its_target_and_the_guests_on_it(string target, bool isBlocked) =>
        Assert.Equal(
            isBlocked,
            Guardrails.Check(Unblocked with { Windows = [CreateWindow(target)] })?.Guardrail
                is GuardrailKind.Maintenance
        );

    [Fact]
    public void A_maintenance_window_for_another_cluster_or_time_does_not_block()
    {
        Assert.Null(Guardrails.Check(Unblocked with { Windows = [CreateWindow("cluster") with { Cluster = "lab2" }] }));
        Assert.Null(
            Guardrails.Check(Unblocked with { Windows = [CreateWindow("cluster") with { From = Now.AddSeconds(1) }] })
        );
        Assert.Null(Guardrails.Check(Unblocked with { Windows = [CreateWindow("cluster") with { Until = Now }] }));
    }

    [Fact]
    public void Unknown_quorum_an_unreachable_or_paused_cluster_a_monitor_only_token_and_a_disabled_runbook_block_fixes()
    {
        Assert.Equal(
            GuardrailKind.Dependencies,
            Guardrails
                .Check(
                    Unblocked with
                    {
                        RunbookContext = Unblocked.RunbookContext with { Snapshot = CreateSnapshot(quorate: null) },
                    }
                )
                ?.Guardrail
        );
        Assert.Equal(
            GuardrailKind.Dependencies,
            Guardrails
                .Check(
                    Unblocked with
                    {
                        RunbookContext = Unblocked.RunbookContext with
                        {
                            Snapshot = CreateSnapshot(quorate: true, unreachableSince: Now),
                        },
                    }
                )
                ?.Guardrail
        );
        Assert.Equal(GuardrailKind.Dependencies, Guardrails.Check(Unblocked with { IsPaused = true })?.Guardrail);
        Assert.Equal(GuardrailKind.Autonomy, Guardrails.Check(Unblocked with { MayAct = false })?.Guardrail);
        Assert.Equal(GuardrailKind.Autonomy, Guardrails.Check(Unblocked with { IsRunbookDisabled = true })?.Guardrail);
    }

    [Fact]
    public void A_fix_held_by_a_monitor_only_token_names_the_next_step_and_no_privilege()
    {
        var reason = Guardrails.Check(Unblocked with { MayAct = false })?.Reason;

        Assert.Matches("monitor-only.*\"Monitor and manage\" commands in docs/guide/privileges.md", reason);
        Assert.DoesNotContain("PowerMgmt", reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, false, 2)]
    [InlineData(null, true, 3)]
    [InlineData(1, true, 1)]
    public void By_default_the_demo_applies_fixes_and_real_clusters_propose_them(int? chosen, bool demo, int level) =>
        Assert.Equal(level, (int)AutonomyResolver.Resolve(new() { Level = chosen }, demo, Restart.Name, []).Level);

    [Fact]
    public void Runbook_and_tag_levels_override_the_cluster_level_and_the_lowest_wins()
    {
        var rules = new AutonomyRules
        {
            Level = 1,
            Runbooks = new Dictionary<string, int> { [Restart.Name] = 3 },
            Tags = new Dictionary<string, int> { ["prod"] = 2, ["lab"] = 4 },
        };
        Assert.Equal(AutonomyLevel.Act, AutonomyResolver.Resolve(rules, false, Restart.Name, []).Level);
        Assert.Equal(AutonomyLevel.Act, AutonomyResolver.Resolve(rules, false, Restart.Name, ["lab"]).Level);
        Assert.Equal(
            AutonomyLevel.Propose,
            AutonomyResolver.Resolve(rules, false, Restart.Name, ["lab", "prod"]).Level
        );
        Assert.Equal(
            AutonomyLevel.ActQuietly,
            AutonomyResolver.Resolve(rules, false, "retry-failed-backup", ["lab"]).Level
        );
        Assert.Equal(AutonomyLevel.Alert, AutonomyResolver.Resolve(rules, false, "retry-failed-backup", []).Level);
    }

    private static GuardrailContext Unblocked { get; } = CreateContext();

    private static GuardrailContext CreateContext()
    {
        var incident = CreateIncident("guest/102", IncidentState.Diagnosing);
        return new()
        {
            Incident = incident,
            Runbook = Restart,
            IsKillSwitchOn = false,
            IsPaused = false,
            Windows = [],
            RecentIncidents = [incident],
            Autonomy = new(AutonomyLevel.Act, "set for the cluster"),
            IsRunbookDisabled = false,
            MayAct = true,
            Now = Now,
            RunbookContext = new()
            {
                Kind = AlertKinds.GuestCrashed,
                Target = "guest/102",
                Snapshot = CreateSnapshot(quorate: true),
                ReadAsync = static (_, _, _) =>
                    Task.FromResult<Result<JsonElement, string>>("Nothing can be read yet."),
            },
        };
    }

    private static GuardrailContext WithAttempts(GuardrailContext context, params DateTimeOffset[] at)
    {
        var incident = context.Incident with
        {
            Attempts = [.. at.Select(a => new RemediationAttempt(a, Restart.Name, "x", "done"))],
        };
        return context with
        {
            Incident = incident,
            RecentIncidents = [incident, .. context.RecentIncidents.Where(i => i.Id != incident.Id)],
        };
    }

    private static Incident CreateIncident(string target, IncidentState state, params DateTimeOffset[] attempts) =>
        new()
        {
            Id = $"of {target} {state}",
            State = state,
            Kind = AlertKinds.GuestCrashed,
            Cluster = "lab1",
            Target = target,
            Node = "pve1",
            Name = target,
            Severity = AlertSeverity.Critical,
            Summary = "It crashed.",
            Alerts = ["a"],
            OpenedAt = Now.AddHours(-2),
            Attempts = [.. attempts.Select(a => new RemediationAttempt(a, Restart.Name, "x", "done"))],
        };

    private static MaintenanceWindow CreateWindow(string target) =>
        new()
        {
            Id = "w",
            Cluster = "lab1",
            Target = target,
            From = Now.AddHours(-1),
            Until = Now.AddHours(1),
            By = "anna",
        };

    private static ClusterSnapshot CreateSnapshot(bool? quorate, DateTimeOffset? unreachableSince = null) =>
        new(
            1,
            new()
            {
                Key = "lab1",
                Nodes = [],
                Guests = [],
                Storages = [],
                Tasks = [],
                Header = new()
                {
                    Name = "lab1",
                    ObservedAt = Now,
                    UnreachableSince = unreachableSince,
                    Error = null,
                    Quorate = quorate,
                    Version = null,
                    Access = null,
                    Observer = null,
                    CadenceSeconds = 10,
                },
            }
        );
}
