using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The guardrails that can block a runbook, in evaluation order.</summary>
internal enum GuardrailKind
{
    KillSwitch,
    Maintenance,
    Dependencies,
    Flapping,
    Rate,
    CoolDown,
    BlastRadius,
    Autonomy,
}

/// <summary>The reason why a runbook may not run now.</summary>
/// <param name="Guardrail">The guardrail that blocks it.</param>
/// <param name="Reason">A complete sentence. It must not change while the cause stays the same.</param>
/// <param name="Escalates">Whether an operator is needed because waiting will not help.</param>
internal sealed record GuardrailViolation(GuardrailKind Guardrail, string Reason, bool Escalates = false);

/// <summary>Decides whether a runbook may run. Has no side effects.</summary>
internal static class Guardrails
{
    /// <summary>A guest with this tag raises an alert even if it may have been shut down from inside.</summary>
    public const string KeepRunningTag = "jarvis-keep-running";

    private const string MonitorOnlyReason =
        "The API token is monitor-only, so Jarvis cannot apply fixes. "
        + "To allow them, run the \"Monitor and manage\" commands in docs/guide/privileges.md on a node.";

    [Limit("Attempts to fix a problem before Jarvis leaves it to you")]
    internal const int MaxAttempts = 3;

    [Limit("Period in which the attempts to fix one problem are counted")]
    private static readonly TimeSpan RateLimitWindow = TimeSpan.FromHours(1);

    [Limit("Period in which the attempts to fix one target are counted")]
    private static readonly TimeSpan FlappingWindow = TimeSpan.FromMinutes(10);
    public static readonly TimeSpan StaleAttemptAge = TimeSpan.FromMinutes(10);

    public static GuardrailViolation? Check(GuardrailContext context) =>
        CheckKillSwitch(context)
        ?? CheckMaintenance(context)
        ?? CheckClusterState(context)
        ?? CheckFlapping(context)
        ?? (context.Runbook.ContinuesRun ? null : CheckRateLimit(context) ?? CheckCoolDown(context))
        ?? CheckConcurrentFix(context)
        ?? CheckAutonomy(context);

    /// <summary>Returns another incident whose fix is running or being verified.</summary>
    public static Incident? FindConcurrentFix(Incident incident, IEnumerable<Incident> recent, DateTimeOffset now) =>
        recent.FirstOrDefault(other => other.Id != incident.Id && IsFixInProgress(other, now));

    public static bool IsFixInProgress(Incident incident, DateTimeOffset now) =>
        incident.State is (IncidentState.Acting or IncidentState.Verifying)
        && incident.Attempts is [.., var last]
        && (now - last.At).Duration() < StaleAttemptAge;

    private static GuardrailViolation? CheckKillSwitch(GuardrailContext context) =>
        context switch
        {
            { SafetyStoreError: { } error } => new(
                GuardrailKind.KillSwitch,
                $"No fix can run because safety.db is unavailable: {error.TrimEnd('.')}."
            ),
            { IsKillSwitchOn: true } => new(
                GuardrailKind.KillSwitch,
                "The kill switch is on. No changes are made until an administrator turns it off."
            ),
            _ => null,
        };

    private static GuardrailViolation? CheckMaintenance(GuardrailContext context) =>
        context.Windows.FirstOrDefault(w =>
            w.Covers(context.Incident.Cluster, context.Incident.Target, context.Incident.Node, context.Now)
        )
            is { } window
            ? new(GuardrailKind.Maintenance, $"{window.Description}.")
            : null;

    private static GuardrailViolation? CheckClusterState(GuardrailContext context)
    {
        var header = context.RunbookContext.Snapshot.View.Header;
        if (context.IsPaused)
        {
            return new(GuardrailKind.Dependencies, $"Monitoring of {header.Name} is paused.");
        }

        if (header.UnreachableSince is not null || header.ObservedAt is null)
        {
            return new(GuardrailKind.Dependencies, $"{header.Name} is unreachable, so no fix can run safely.");
        }

        if (header.Quorate is not true)
        {
            return new(
                GuardrailKind.Dependencies,
                $"{header.Name} has no quorum. No changes are made until quorum is restored."
            );
        }

        return null;
    }

    private static GuardrailViolation? CheckFlapping(GuardrailContext context)
    {
        var attemptCount = GetAttempts(context).Count(a => IsWithin(context, a, FlappingWindow));
        return
            context.Incident.Kind == AlertKinds.GuestFlapping
            || attemptCount >= MaxAttempts && !context.Runbook.ContinuesRun
            ? new(
                GuardrailKind.Flapping,
                $"{context.Incident.Name} failed repeatedly within {Durations.FormatMinutes(FlappingWindow)}, so "
                    + $"another attempt would not help.",
                Escalates: true
            )
            : null;
    }

    private static GuardrailViolation? CheckRateLimit(GuardrailContext context)
    {
        if (context.Runbook.IsSingleAttempt && context.Incident.Attempts.Any(a => a.Runbook == context.Runbook.Name))
        {
            return new(
                GuardrailKind.Rate,
                $"{ToolTitles.QuoteRunbook(context.Runbook.Name)} did not fix the problem and is only attempted once.",
                Escalates: true
            );
        }

        if (context.Incident.Attempts.Count(a => IsWithin(context, a, RateLimitWindow)) >= MaxAttempts)
        {
            return new(
                GuardrailKind.Rate,
                $"{MaxAttempts} attempts within an hour did not fix the problem.",
                Escalates: true
            );
        }

        return null;
    }

    private static GuardrailViolation? CheckCoolDown(GuardrailContext context)
    {
        if (GetAttempts(context).MaxBy(a => a.At) is not { } last)
        {
            return null;
        }

        var coolDown = context.Runbook.CoolDown * (1 << Math.Clamp(context.Incident.Attempts.Count - 1, 0, 5));
        return IsWithin(context, last, coolDown)
            ? new(
                GuardrailKind.CoolDown,
                $"{ToolTitles.QuoteRunbook(context.Runbook.Name)} ran on this target recently. "
                    + $"The cooldown ends at {Timestamps.Format(last.At + coolDown)}."
            )
            : null;
    }

    private static GuardrailViolation? CheckConcurrentFix(GuardrailContext context) =>
        FindConcurrentFix(context.Incident, context.RecentIncidents, context.Now) is { } other
            ? new(GuardrailKind.BlastRadius, $"A fix for {other.Name} is in progress. Only one fix runs at a time.")
            : null;

    private static GuardrailViolation? CheckAutonomy(GuardrailContext context)
    {
        if (context.IsRunbookDisabled)
        {
            return new(
                GuardrailKind.Autonomy,
                $"The runbook {ToolTitles.QuoteRunbook(context.Runbook.Name)} is disabled."
            );
        }

        if (!context.MayAct)
        {
            return new(GuardrailKind.Autonomy, MonitorOnlyReason);
        }

        if (context.Autonomy.Level < AutonomyLevel.Propose)
        {
            return new(
                GuardrailKind.Autonomy,
                $"Automatic fixes are set to {context.Autonomy.Level.GetName()} ({context.Autonomy.Source})."
            );
        }

        return null;
    }

    /// <summary>Returns all attempts of this runbook on this target, across incidents. The steps of a run count once.</summary>
    private static IEnumerable<RemediationAttempt> GetAttempts(GuardrailContext context) =>
        context
            .RecentIncidents.Where(i => i.Id != context.Incident.Id && i.Target == context.Incident.Target)
            .Where(i => !i.IsOfEarlierGuest && (i.Item == context.Incident.Item || !context.Runbook.FixesOneItem))
            .Append(context.Incident)
            .SelectMany(i => i.Attempts.Where(a => a.Runbook == context.Runbook.Name).Chunk(context.Runbook.StepCount))
            .Select(steps => steps[^1]);

    // Attempts in the future count too, because the clock may have been set back.
    private static bool IsWithin(GuardrailContext context, RemediationAttempt attempt, TimeSpan span) =>
        (context.Now - attempt.At).Duration() < span;
}
