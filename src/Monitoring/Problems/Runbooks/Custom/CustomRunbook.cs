using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A user-written runbook at one of its steps. Each tool call is one attempt of the incident and passes the gate,
/// so the stored attempts tell which step is next and when a wait ends, also after a restart.
/// </summary>
/// <param name="definition">A definition that <see cref="RunbookParser"/> has accepted.</param>
/// <param name="savedAt">When the definition was last changed.</param>
/// <param name="catalog">The catalog that the definition was validated against.</param>
/// <param name="stepIndex">The number of steps that have completed.</param>
internal sealed class CustomRunbook(
    RunbookDefinition definition,
    DateTimeOffset savedAt,
    ToolCatalogue catalog,
    int stepIndex = 0
) : Runbook
{
    private const string DefaultCooldown = "10m";
    private const string DefaultVerificationTimeout = "5m";

    [Limit("Time in which the next step of a custom runbook must start")]
    private static readonly TimeSpan MaxTimeBetweenSteps = TimeSpan.FromHours(24);

    private readonly IReadOnlyList<RunbookCall> _calls = definition.Calls;

    public RunbookDefinition Definition => definition;

    public override string Name => definition.Name;

    public override string Summary =>
        definition.Description is { } description
            ? PlainText.Stripped(description)
            : $"Runs {string.Join(", then ", _calls.Select(call => $"“{ToolTitles.Describe(call.Tool)}”"))}.";

    public override string AlertKind => definition.Trigger.Alert;

    /// <summary>The trigger's severity is part of <see cref="AppliesTo"/>.</summary>
    public override bool HandlesWarnings => true;

    public override string Tool => _calls[stepIndex].Tool;

    /// <summary>Unused, because only a standing approval names a kind of target.</summary>
    public override Kind TargetKind => Kind.Guest;

    public override AutonomyLevel RequiredAutonomy =>
        AlwaysNeedsApproval(_calls[stepIndex]) ? AutonomyLevel.Propose : AutonomyLevel.Act;

    /// <summary>Without a standing approval, a call that its arguments raise to RED waits for a user.</summary>
    public override bool HasStandingApproval => false;

    public override bool ToolTakesCluster => RunbookTools.HasParameter(catalog.Find(Tool)!, "cluster");

    public override int StepCount => _calls.Count;

    public override bool ContinuesRun => stepIndex > 0;

    public override bool FixesOneItem =>
        (definition.Trigger.Check ?? definition.Trigger.App) is not null
        || _calls.Any(call => (Placeholders.Example with { App = null }).FindMissing(call.Args).Any());

    public override bool IsSingleAttempt => true;

    public override bool IsVerifiedByAlert => true;

    public override TimeSpan CoolDown => RunbookDefinition.ParseDuration(definition.Cooldown ?? DefaultCooldown);

    public override TimeSpan ReadinessTimeout =>
        definition.FinalWait
        + RunbookDefinition.ParseDuration(definition.Verify?.Timeout ?? DefaultVerificationTimeout);

    /// <summary>How long an incident must be open before the first step.</summary>
    public TimeSpan Delay => RunbookDefinition.ParseDuration(definition.Trigger.For ?? "0s") + _calls[0].Wait;

    public bool HasApprovalStep => _calls.Any(AlwaysNeedsApproval);

    private int StepNumber => stepIndex + 1;

    private IReadOnlyList<RunbookCondition> VerifyConditions => definition.Verify?.Conditions ?? [];

    public bool AlwaysNeedsApproval(RunbookCall step) =>
        definition.Approval is "always" || catalog.Find(step.Tool)!.Tier > Tier.Yellow;

    public override TimeSpan GetVerificationTimeout(int attempt) => ReadinessTimeout;

    /// <summary>Returns the runbook at the step that follows the incident's completed attempts.</summary>
    public CustomRunbook AtNextStep(IReadOnlyList<RemediationAttempt> attempts)
    {
        var completed = attempts.Count(attempt =>
            attempt.Runbook == Name && attempt.At >= savedAt && attempt.HasCompleted
        );
        return new(definition, savedAt, catalog, completed % StepCount);
    }

    /// <summary>Returns the reason why the run that the incident's last attempt belongs to must stop, or null.</summary>
    public string? GetStopReason(Incident incident, DateTimeOffset now)
    {
        var last = incident.Attempts[^1];
        var next = AtNextStep(incident.Attempts);
        if (last.At < savedAt)
        {
            return $"{Name} was edited while it was running, so no further step runs.";
        }

        if (last.HasCompleted)
        {
            return
                next.ContinuesRun
                && now - (last.EndedAt ?? last.At) > MaxTimeBetweenSteps + _calls[next.StepNumber - 1].Wait
                ? $"{Name} stopped because step {next.StepNumber} of {StepCount} did not start within 24 hours."
                : null;
        }

        // If the outcome of the last step is unknown, the verification decides.
        return incident.State is IncidentState.Verifying && next.StepNumber == StepCount
            ? null
            : $"{Name} stopped at step {next.StepNumber} of {StepCount}: {last.Outcome}";
    }

    public override bool AppliesTo(RunbookContext context)
    {
        var placeholders = Placeholders.FromContext(context, definition.Trigger);
        return definition.Trigger.Matches(context)
            && _calls.All(step => !placeholders.FindMissing(step.Args).Any())
            && (definition.Conditions ?? []).Concat(VerifyConditions).All(condition => HasSubject(condition, context));
    }

    public override ValueTask<RemediationPlan> PlanAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(Plan(context));

    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(!IsWaiting(context, definition.FinalWait) && FindFailedVerification(context) is null);

    public override ValueTask<string?> CheckReadinessAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    ) =>
        new(
            FindFailedVerification(context) is { } condition
                ? $"The alert has cleared, but {Name} could not verify that {condition.Describe()}."
                : null
        );

    private RemediationPlan Plan(RunbookContext context)
    {
        // Earlier steps change the state that the conditions describe, so they apply only to the first.
        if (!ContinuesRun && GetWaitReason(context) is { } reason)
        {
            return new RemediationPlan.Blocked(reason);
        }

        var step = _calls[stepIndex];
        if (ContinuesRun && IsWaiting(context, step.Wait))
        {
            return new RemediationPlan.Blocked(
                $"{Name} waits {Durations.FormatAsSetting(step.Wait)} before step {StepNumber} of {StepCount}."
            );
        }

        var placeholders = Placeholders.FromContext(context, definition.Trigger);
        if (placeholders.FindMissing(step.Args).Any())
        {
            return new RemediationPlan.Blocked($"{context.Resource.DescribeCapitalized()} is no longer listed.");
        }

        var position = StepCount > 1 ? $"step {StepNumber} of {StepCount} of {Name}" : Name;
        var arguments = placeholders.Expand(step.Args);
        return new RemediationPlan.Call(
            arguments,
            $"{ToolTitles.Describe(step.Tool)} ({position})",
            UnprovenStops.GetApprovalReason(arguments, context)
        )
        {
            Position = position,
        };
    }

    // The time of the last poll counts, so that the step after a wait sees the state after it.
    private static bool IsWaiting(RunbookContext context, TimeSpan wait) =>
        wait > TimeSpan.Zero
        && context.Attempts is [.., var last]
        && context.Snapshot.View.Header.ObservedAt - (last.EndedAt ?? last.At) < wait;

    private string? GetWaitReason(RunbookContext context)
    {
        if (StepCount > context.WritesPerIncident)
        {
            return $"{Name} has {StepCount} steps, but the policy allows {context.WritesPerIncident} changes per incident and hour.";
        }

        if (Delay > TimeSpan.Zero && context.Snapshot.View.Header.ObservedAt - context.OpenedAt < Delay)
        {
            return $"{Name} starts when the incident has been open for {Durations.FormatAsSetting(Delay)}.";
        }

        return definition.Conditions?.FirstOrDefault(condition => !condition.IsMet(context)) is { } unmet
            ? $"{Name} waits until {unmet.Describe()}."
            : null;
    }

    // A deleted target could never pass, and would keep its incident open.
    private RunbookCondition? FindFailedVerification(RunbookContext context) =>
        VerifyConditions.FirstOrDefault(condition => HasSubject(condition, context) && !condition.IsMet(context));

    private static bool HasSubject(RunbookCondition condition, RunbookContext context) =>
        condition.Field.Split('.')[0] switch
        {
            "guest" => context.Guest is not null,
            "storage" => context.Storage is not null,
            _ => context.NodeName is not null,
        };
}
