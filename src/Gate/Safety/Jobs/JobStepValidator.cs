using System.Text;

namespace Jarvis.Safety;

/// <summary>
/// Checks that the approval of a job still covers its next step. No user is present, so a step that is not covered is
/// refused instead of waiting. Each check returns the refusal, or null.
/// </summary>
internal sealed class JobStepValidator(KernelContext context, CallAuthorizer authorizer, JobStateReader states)
{
    /// <summary>Prepares the next step again. Returns the call if it could be prepared, and the refusal if there is one.</summary>
    /// <param name="job">The job.</param>
    /// <param name="caller">The caller of the step.</param>
    /// <param name="reconfigured">Receives the targets that have any outside change.</param>
    /// <param name="cancellationToken">Cancels the checks.</param>
    public async Task<(PreparedToolCall? Call, Verdict? Refusal)> PrepareAsync(
        StoredJob job,
        Caller caller,
        HashSet<Target> reconfigured,
        CancellationToken cancellationToken
    )
    {
        var step = job.Steps[job.Results.Count];
        if (context.Catalogue.Find(step.Tool) is not { } tool)
        {
            return (null, Updated);
        }

        try
        {
            context.InjectFault(FaultPoint.Prepare);
            if (await states.FindOutsideChangeAsync(job, reconfigured, cancellationToken) is { } changed)
            {
                return (null, changed);
            }

            var arguments = Encoding.UTF8.GetBytes(step.Arguments);
            var call = await context.Preparer.PrepareStepAsync(tool, arguments, cancellationToken);
            call = await ScheduleRules.VerifyAsync(call, caller, context.Host, cancellationToken);
            // A step that had to wait for an earlier one gets its first plan now.
            SecretRules.RequireNone(call, "job");
            var refusal = CheckCall(call, step)
                ?? await CheckRequesterAsync(call, caller, cancellationToken)
                ?? await CheckApproverAsync(job, tool, cancellationToken)
                ?? (call.StateError is null ? CheckPlan(job, call, step) : null);
            var changing = call.Targets.Where(touched => touched.Effect > Effect.Reads);
            reconfigured.UnionWith(JobStateReader.ListReconfigured(job, changing.Select(touched => touched.State)));
            return (call, refusal ?? CheckLines(job, call, step, reconfigured));
        }
        catch (InvalidArgumentsException e)
        {
            return (null, new(e.Code, e.Message) { Cause = e.Cause });
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            return (null, ToolCallPreparer.TargetsUnreadable(e, context.Rules.Output));
        }
    }

    /// <summary>The final check. It must run in the transaction that records the step's start.</summary>
    public Verdict? CheckBeforeStart(
        SafetyTransaction transaction,
        StoredJob job,
        PreparedToolCall call,
        Caller caller,
        Turn turn
    )
    {
        call = UndoValidator.CheckUnused(transaction, call);
        var kill = context.KillSwitch.Read(transaction);
        var verdict = authorizer.EvaluateWithoutLimits(call, caller, turn, kill, transaction.Settings.IsKeywordSet);
        if (verdict is { Allows: false, Waits: false })
        {
            return verdict;
        }

        if (call.Tier > Tier.Yellow && authorizer.RequiresTwoPersons(call) && !job.ApprovedBySecondPerson)
        {
            return new(VerdictCode.DenyRole, "The two-person rule now applies to a target.");
        }

        if (job.IsSimulated && !SimulationRules.Covers(call, context.Host))
        {
            return new(VerdictCode.DenyState, "The job was approved for a simulated cluster.");
        }

        return context.Clock.Now - job.StartedAt > JobLimits.MaxDuration
            ? new(VerdictCode.DenyExpired, $"The job has run for more than {JobLimits.MaxDuration.TotalHours} hours.")
            : null;
    }

    private static Verdict Updated { get; } = Outdated("Jarvis was updated after the job was approved.");

    private static Verdict Outdated(string reason) =>
        new(VerdictCode.DenyState, reason) { Cause = CauseCode.TargetsChanged };

    private static Verdict? CheckCall(PreparedToolCall call, ApprovedStep step)
    {
        if (call.Digest != step.Digest)
        {
            return Updated;
        }

        return ToolCallPreparer.IsStricter(call.Tier, step.Tier) ? Outdated("The step's tier has risen.") : null;
    }

    private async Task<Verdict?> CheckRequesterAsync(
        PreparedToolCall call,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        await new RunRechecker(context, call, caller).FindRefusalAsync([], cancellationToken) is { } reason
            ? new(VerdictCode.DenyRole, reason)
            : null;

    private async Task<Verdict?> CheckApproverAsync(StoredJob job, Tool tool, CancellationToken cancellationToken)
    {
        var role = await context.Host.RoleOf(job.ApprovedBy, cancellationToken);
        var scope = await context.Host.ScopeOf(job.ApprovedBy, cancellationToken);
        var minRole = tool.AdminApproves ? Role.Admin : Role.Operator;
        return role >= minRole && role >= tool.MinRole && scope?.Contains(job.Caller.Access) is not false
            ? null
            : new(
                VerdictCode.DenyRole,
                $"{PlainText.Shown(job.ApprovedBy, 100)}, who approved the job, may no longer make this change."
            );
    }

    private Verdict? CheckPlan(StoredJob job, PreparedToolCall call, ApprovedStep step) =>
        call.Targets.Select(touched => CheckTarget(job, touched, step)).FirstOrDefault(refusal => refusal is not null)
        ?? CheckRisks(call, step)
        ?? CheckBinds(call, step);

    /// <summary>As for a pending approval, a new line of the plan matters only if a target was reconfigured too.</summary>
    private static Verdict? CheckLines(
        StoredJob job,
        PreparedToolCall call,
        ApprovedStep step,
        HashSet<Target> reconfigured
    )
    {
        // The approver saw only the arguments of a step that had to wait for an earlier one.
        var isOutlined =
            step.IsDeferred
            && job.Steps.Take(job.Results.Count).Any(earlier => earlier.Changes.Intersect(step.Needs).Any());
        var changed = step.Needs.Where(reconfigured.Contains).ToList();
        if (changed.Count == 0 || isOutlined || call.StateError is not null)
        {
            return null;
        }

        var state = call.Targets.Select(touched => touched.State).FirstOrDefault(s => s.Target == changed[0]);
        var name = state is null ? changed[0].ToString() : ProtectedTargets.Describe(state);
        return ApprovalBasis.ListLines(call).All(line => step.Lines?.Contains(line.Hash) is true)
            ? null
            : Outdated($"The target {name} was changed outside this job, and the step now has another plan.");
    }

    private static Verdict? CheckTarget(StoredJob job, Touched touched, ApprovedStep step)
    {
        var (state, effect) = touched;
        var name = ProtectedTargets.Describe(state);
        if (step.Targets.FirstOrDefault(shown => shown.Target == state.Target) is not { } approved)
        {
            // An outline cannot know which node or storage receives something.
            var isHarmless =
                step.IsDeferred && effect <= Effect.Adds && state.Target.Kind is (Kind.Node or Kind.Storage);
            return isHarmless ? null : Outdated($"The step would now affect {name}, which the plan did not show.");
        }

        // No plan exists yet for a guest that the job creates, and nobody uses that guest yet.
        var interruptsOwnGuest =
            effect is Effect.Interrupts
            && job.Steps.Take(job.Results.Count).Any(earlier => earlier.NewGuest == state.Target);
        if (effect > approved.Effect && !interruptsOwnGuest)
        {
            return Outdated($"The step would now {GetVerb(effect)} {name}, a stronger effect than the plan showed.");
        }

        var dependents = effect >= Effect.Interrupts ? state.Holds : [];
        if (dependents.FirstOrDefault(held => !approved.Dependents.Contains(held.Target)) is { } added)
        {
            return Outdated(
                $"The step would now affect {ProtectedTargets.Describe(added)}, which the plan did not show."
            );
        }

        if (ExpectedState.Tracks(state.Target))
        {
            // The guest can have changed since all targets were compared.
            return effect > Effect.Reads ? JobStateReader.Compare(job, state.Target, state) : null;
        }

        var isOwnChange = job.Steps.Take(job.Results.Count).Any(earlier => earlier.Changes.Contains(state.Target));
        return isOwnChange || state.Fingerprint == approved.Fingerprint
            ? null
            : Outdated($"The target {name} was changed outside this job.");
    }

    private static string GetVerb(Effect effect) =>
        effect switch
        {
            Effect.Removes => "remove",
            Effect.Interrupts => "interrupt",
            Effect.Changes => "change",
            _ => "add to",
        };

    private Verdict? CheckRisks(PreparedToolCall call, ApprovedStep step) =>
        PreparedStep
            .ListRisks(call)
            .Where(risk => !step.Risks.Contains(PreparedToolCall.Hash(risk.Key)))
            .Select(risk => context.Rules.Output.Clean(risk.Text))
            .Select(text => Outdated($"The step has a warning that the plan did not show: {text}"))
            .FirstOrDefault();

    // Tools treat bound values as consent, such as the snapshots to delete, so an earlier step does not excuse other ones.
    private static Verdict? CheckBinds(PreparedToolCall call, ApprovedStep step)
    {
        var binds = (call.Plan?.Binds ?? []).Select(PreparedToolCall.Hash).ToHashSet(StringComparer.Ordinal);
        return binds.SetEquals(step.Binds) || (step.HasChangedBinds && call.Plan is { BindsOnlyState: true })
            ? null
            : Outdated("The step would now do something that the plan did not show.");
    }
}
