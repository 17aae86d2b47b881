namespace Jarvis.Safety;

/// <summary>Stores a job in the transaction that authorizes its run. Other calls pass through unchanged.</summary>
internal sealed class JobStarter(KernelContext context)
{
    /// <summary>The optional argument in which a tool that runs a job takes whether a failed step stops it.</summary>
    private const string StopAtFailureArgument = "stop_at_failure";

    /// <summary>Returns the refusal if the call would give its user too many unfinished jobs, or null.</summary>
    public static Verdict? CheckLimit(SafetyTransaction transaction, PreparedToolCall call, Caller caller) =>
        call.Tool.RunsJob
        && transaction.Jobs.ListUnfinished().Count(job => job.Caller.Person == caller.Person)
            >= JobLimits.MaxUnfinishedPerUser
            ? new(
                VerdictCode.DenyBudget,
                $"A user can have {JobLimits.MaxUnfinishedPerUser} unfinished jobs. Wait for one to end, or cancel one."
            )
            : null;

    /// <param name="transaction">The transaction that stores the run.</param>
    /// <param name="call">The authorized call.</param>
    /// <param name="caller">The caller that requested it.</param>
    /// <param name="approval">The approval that the run uses, or the record of one that was given in advance.</param>
    /// <param name="id">The audit ID of the run.</param>
    public void Start(
        SafetyTransaction transaction,
        PreparedToolCall call,
        Caller caller,
        Approval? approval,
        string id
    )
    {
        if (!call.Tool.RunsJob)
        {
            return;
        }

        var standing = (caller as Caller.Schedule)?.Approval;
        var approver = standing?.ApprovedBy ?? approval!.DecidedBy!;
        var states = call.Steps.SelectMany(step => step.Call.Targets.Select(t => t.State).Concat(step.NamedGuests));
        transaction.Jobs.Save(
            new()
            {
                Id = id,
                // The job can be repeated with these, so ordinary text must stay as it is. Only the title can hold a secret.
                Arguments = context.FindSecret(call) is null
                    ? call.CanonicalArguments
                    : context.Rules.Output.RedactArguments(call.CanonicalArguments),
                Caller = caller,
                Channel = approval!.Channel,
                Conversation = approval.Conversation,
                Sources = caller is Caller.Model ? approval.Plan.UntrustedSources : [],
                Consent = approval.Consent,
                ApprovedBy = approver,
                ApprovedBySecondPerson = standing?.ApprovedBySecondPerson
                    ?? (approval.Consent is Consent.Approval && (approval.TwoPersons || approver != caller.Person)),
                IsSimulated = approval is { Tier: Tier.Orange, Consent: Consent.Approval, KeywordRequired: false },
                ContinuesAfterFailure = call.GetArgument(StopAtFailureArgument) is false,
                StartedAt = context.Clock.Now,
                AliveAt = context.Clock.Now,
                Steps = [.. call.Steps.Zip(approval.Plan.Steps!, Record)],
                Results = [],
                Expected =
                [
                    .. states
                        .Where(state => ExpectedState.Tracks(state.Target) && !state.IsPlanned)
                        .DistinctBy(state => state.Target)
                        .Select(state => new ExpectedState(state.Target, state.Fingerprint, state.Identity)
                        {
                            Condition = state.Condition,
                        }),
                ],
            }
        );
    }

    private static ApprovedStep Record(PreparedStep step, ShownStep shown) =>
        new()
        {
            Tool = step.Call.Tool.Name,
            Arguments = step.Call.CanonicalArguments,
            Digest = step.Call.Digest,
            Tier = step.Call.Tier,
            Summary = shown.Summary,
            Targets = [.. step.Call.Targets.Select(Record)],
            NamedGuests = [.. step.NamedGuests.Select(guest => guest.Target)],
            NewGuest = step.NewGuest?.Target,
            Binds = [.. (step.Call.Plan?.Binds ?? []).Select(PreparedToolCall.Hash)],
            Risks = [.. PreparedStep.ListRisks(step.Call).Select(risk => PreparedToolCall.Hash(risk.Key))],
            Lines = [.. ApprovalBasis.ListLines(step.Call).Select(line => line.Hash)],
            Waits = step.Call.Tool.Waits,
            IsDeferred = step.IsDeferred,
            HasChangedBinds = step.HasChangedBinds,
        };

    private static ApprovedTarget Record(Touched touched) =>
        new(
            touched.State.Target,
            touched.Effect,
            touched.State.Fingerprint,
            touched.Effect >= Effect.Interrupts ? [.. touched.State.Holds.Select(held => held.Target)] : []
        );
}
