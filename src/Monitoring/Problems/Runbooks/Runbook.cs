using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Fixes one kind of alert with one tool. Built-in subclasses are registered automatically.</summary>
internal abstract class Runbook
{
    /// <summary>
    /// The name used in the dashboard, in policies and in the audit log, such as <c>restart-crashed-vm</c>.
    /// </summary>
    public abstract string Name { get; }

    /// <summary>A one-sentence description.</summary>
    public abstract string Summary { get; }

    /// <summary>One of <see cref="AlertKinds"/>.</summary>
    public abstract string AlertKind { get; }

    /// <summary>Whether the runbook also handles warnings. Otherwise it handles only critical alerts.</summary>
    public abstract bool HandlesWarnings { get; }

    /// <summary>The only tool that the runbook may call to make changes.</summary>
    public abstract string Tool { get; }

    /// <summary>The kind of resource that the tool changes.</summary>
    public abstract Kind TargetKind { get; }

    /// <summary>
    /// The lowest level at which the runbook runs without approval. With <see cref="AutonomyLevel.Propose"/>, it always
    /// needs approval.
    /// </summary>
    public abstract AutonomyLevel RequiredAutonomy { get; }

    /// <summary>The minimum time between attempts on the same target. It doubles with each further attempt.</summary>
    public abstract TimeSpan CoolDown { get; }

    /// <summary>Whether a run fixes only the <see cref="Alert.Item"/> of its alert. The guardrails then count per item.</summary>
    public virtual bool FixesOneItem => false;

    /// <summary>Whether the incident is escalated after one unsuccessful attempt.</summary>
    public virtual bool IsSingleAttempt => false;

    /// <summary>Whether the runbook may make RED calls without approval from its required autonomy level up.</summary>
    public virtual bool HasStandingApproval => RequiredAutonomy >= AutonomyLevel.Act;

    /// <summary>Whether <see cref="Tool"/> has a <c>cluster</c> parameter.</summary>
    public virtual bool ToolTakesCluster => true;

    /// <summary>The number of calls in one run. Each is recorded as an attempt.</summary>
    public virtual int StepCount => 1;

    /// <summary>Whether the next call is a later step of a run that has started.</summary>
    public virtual bool ContinuesRun => false;

    /// <summary>Whether the alert must clear within the verification timeout, in addition to <see cref="IsFixedAsync"/>.</summary>
    public virtual bool IsVerifiedByAlert => false;

    /// <summary>Returns how long the target may take to recover after the call.</summary>
    public abstract TimeSpan GetVerificationTimeout(int attempt);

    /// <summary>How long after the call a recovered target may take to pass the readiness check.</summary>
    public virtual TimeSpan ReadinessTimeout => TimeSpan.Zero;

    /// <summary>Whether the runbook can handle this particular target.</summary>
    public abstract bool AppliesTo(RunbookContext context);

    /// <summary>Returns the call that would fix the problem, or the reason why there is none now.</summary>
    public abstract ValueTask<RemediationPlan> PlanAsync(RunbookContext context, CancellationToken cancellationToken);

    /// <summary>Whether the target has recovered, or null if that cannot be read now.</summary>
    public abstract ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken);

    /// <summary>
    /// Checks that the target really works after its alert has cleared. Returns the remaining problem as a complete
    /// sentence, or null if there is none.
    /// </summary>
    public virtual ValueTask<string?> CheckReadinessAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    ) => new((string?)null);
}
