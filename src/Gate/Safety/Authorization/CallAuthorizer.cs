using System.Security.Cryptography;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// The verdict on a call, with the approval that was stored for it or the earlier call that it duplicates.
/// </summary>
internal sealed record AuthorizationResult(
    Verdict Verdict,
    Approval? Approval = null,
    IdempotencyRecord? DuplicateOf = null
);

/// <summary>
/// Evaluates a call in the same transaction that records the verdict, so that its inputs cannot change in between.
/// </summary>
internal sealed class CallAuthorizer(KernelContext context)
{
    // A refusal can end with a command to copy, which must not be truncated.
    private const int MaxStateErrorLength = 1000;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long a running runbook blocks other runbooks in its cluster. Limited because a backup can take half a day.
    /// </summary>
    private static readonly TimeSpan RunbookLockDuration = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Authorizes a read-only call. It needs no budget or approval, and its audit rows are written in batches.
    /// </summary>
    public Verdict AuthorizeRead(PreparedToolCall call, Caller caller, Turn turn, string id)
    {
        context.InjectFault(FaultPoint.Judge);
        var verdict = EvaluateWithoutLimits(call, caller, turn, KillState.Off, keywordSet: false);
        context.InjectFault(FaultPoint.Record);
        context.Store.Enqueue(
            AuditEntryFactory.Create(
                id,
                verdict.Allows ? AuditPart.Intent : AuditPart.Whole,
                caller,
                turn,
                call.Tool.Name,
                call.Tier,
                verdict.Name,
                context.AuditEntries.CreatePayload(call, verdict, caller),
                digest: call.Digest
            )
        );
        return verdict;
    }

    /// <exception cref="StoreUnavailableException">The verdict cannot be recorded.</exception>
    public AuthorizationResult AuthorizeWrite(PreparedToolCall call, Caller caller, Turn turn, string id) =>
        context.Store.Write(transaction =>
        {
            context.InjectFault(FaultPoint.Judge);
            var now = context.Clock.Now;
            if (
                HashIdempotencyKey(turn) is { } key
                && transaction.Limits.FindIdempotencyKey(caller.Actor, key) is { } previous
            )
            {
                if (previous.Digest == call.Digest)
                {
                    return new AuthorizationResult(
                        new Verdict(VerdictCode.AllowLogged, "The call was already sent with this idempotency key."),
                        DuplicateOf: previous
                    );
                }

                return RecordRefusal(
                    transaction,
                    call,
                    caller,
                    turn,
                    id,
                    new Verdict(VerdictCode.DenyReplay, "This idempotency key was already used for a different call.")
                );
            }

            call = CheckConflicts(transaction, call, caller);
            var (owner, budget) = GetBudget(caller);
            transaction.Approvals.Expire(now);
            var budgetLeft =
                caller is Caller.Runbook
                && transaction.Runs.AnyRunning(
                    caller.Kind,
                    call.Cluster,
                    context.Time.GetUtcNow() - RunbookLockDuration,
                    // An investigation reads as a runbook, and must not hold up a fix.
                    context.Catalogue.Tools.Where(tool => tool.OnlyReads).Select(tool => tool.Name)
                )
                    ? 0
                    : budget - transaction.Limits.GetUsedBudget(owner, call.Cluster, now, GetRefundedStates(caller));
            var input = CreateGateInput(
                call,
                caller,
                turn,
                context.KillSwitch.Read(transaction),
                transaction.Settings.IsKeywordSet,
                budgetLeft,
                context.Rules.Options.RequestsPerMinute
                    - transaction.Approvals.CountRequestsSince(RequestLimit.GetActors(caller), now - Minute),
                DenialRules.FindEnd(transaction, call, caller, turn)
            );
            input = RequestBudget.Apply(input, context.Rules.Gate);
            input = input with { AwaitsFileConsent = FileConsentRules.IsAwaited(transaction, call, turn) };
            var verdict = JobStarter.CheckLimit(transaction, call, caller) ?? context.Rules.Gate.Evaluate(input);
            context.InjectFault(FaultPoint.Record);
            if (!verdict.Allows && !verdict.Waits)
            {
                return RecordRefusal(transaction, call, caller, turn, id, verdict);
            }

            var approval =
                verdict.Waits || verdict.Consent != Consent.None
                    ? CreateApproval(call, caller, turn, id, verdict, now)
                    : null;
            if (input.CountsAgainstBudget)
            {
                transaction.Limits.ConsumeBudget(
                    owner,
                    call.Cluster,
                    verdict.Consent is Consent.Request ? RequestedJobRules.GetBudgetUnits(input) : input.BudgetUnits,
                    now,
                    verdict.Waits ? approval!.Id : null
                );
            }

            if (approval is not null)
            {
                transaction.Approvals.Insert(approval);
                turn.AddApproval(approval.Id);
            }

            if (HashIdempotencyKey(turn) is { } newKey)
            {
                transaction.Limits.SaveIdempotencyKey(
                    caller.Actor,
                    newKey,
                    new IdempotencyRecord(call.Digest, id, verdict.Waits ? approval!.Id : null),
                    now
                );
            }

            if (verdict.Allows)
            {
                transaction.Runs.Insert(
                    CreateRun(call, caller, turn, id, verdict, approval?.Id, context.Time.GetUtcNow())
                );
                context.JobStarter.Start(transaction, call, caller, approval, id);
            }

            transaction.Audit.Append(
                AuditEntryFactory.Create(
                    id,
                    verdict.Allows ? AuditPart.Intent : AuditPart.Whole,
                    caller,
                    turn,
                    call.Tool.Name,
                    call.Tier,
                    verdict.Name,
                    context.AuditEntries.CreatePayload(call, verdict, caller),
                    approval?.Id ?? "",
                    call.Digest
                )
            );
            return new AuthorizationResult(verdict, approval);
        });

    /// <summary>Returns the call with a state error if its undo has run before, or if a job has reserved its guest.</summary>
    public static PreparedToolCall CheckConflicts(
        SafetyTransaction transaction,
        PreparedToolCall call,
        Caller caller
    ) => UndoValidator.CheckUnused(transaction, JobReservations.Check(transaction, call, caller));

    /// <summary>Evaluates a call without applying the write budget, the request rate limit or earlier denials.</summary>
    public Verdict EvaluateWithoutLimits(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        KillState kill,
        bool keywordSet
    ) =>
        context.Rules.Gate.Evaluate(
            CreateGateInput(
                call,
                caller,
                turn,
                kill,
                keywordSet,
                budgetLeft: int.MaxValue,
                requestsLeft: int.MaxValue,
                deniedUntil: null
            )
        );

    private GateInput CreateGateInput(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        KillState kill,
        bool keywordSet,
        int budgetLeft,
        int requestsLeft,
        DateTimeOffset? deniedUntil
    ) =>
        new()
        {
            Tool = call.Tool,
            Tier = call.Tier,
            EscalationReason = call.EscalationReason,
            Caller = caller,
            Channel = turn.Channel,
            Targets = call.Targets,
            Consequences = call.Consequences,
            StateError = GetStateError(call, caller, turn),
            StateErrorArgument = call.StateErrorArgument,
            StateErrorCause = call switch
            {
                { StateError: null } => CauseCode.TargetsChanged,
                { StateErrorKind: StateErrorKind.AlreadyDone } => CauseCode.NothingToDo,
                _ => call.StateErrorCause,
            },
            StateErrorObstacle = call.StateErrorObstacle is { } obstacle ? Sanitize(obstacle) : null,
            StateErrorCommands = call.StateErrorCommands,
            SecretArgument = call.SecretArgument,
            AsksForSecret = call.Plan?.AsksForSecret,
            WithoutFileConsent = call.WithoutFileConsent,
            Tainted = turn.Tainted,
            RequestedByUser = turn.WasRequested(call.Tool.Name, call.Targets),
            IsQuestion = turn.IsQuestion && !(turn.AllowsScheduling && call.Schedule is not null),
            ConfirmsUnrequestedCalls = turn.ConfirmsUnrequestedCalls && caller is Caller.Model,
            ScheduledTool = call.Schedule?.Tool,
            StepTools = [.. call.Steps.Select(step => step.Call.Tool)],
            Steps =
            [
                .. call.Steps.Select(step =>
                    CreateGateInput(
                        step.Call,
                        caller,
                        turn,
                        kill,
                        keywordSet,
                        budgetLeft,
                        requestsLeft,
                        deniedUntil
                    ) with
                    {
                        IsDeferred = step.IsDeferred,
                    }
                ),
            ],
            LargestStep = call.Steps.Max(step => (int?)step.Call.Targets.Count),
            ScheduleRefusal = call.ScheduleRefusal,
            IncludedTargets = InclusionRules.Read(call),
            RequiresTwoPersons = RequiresTwoPersons(call),
            KillSwitchOn = kill.Active,
            StoreProblem = kill == KillState.Unreadable && !context.KillSwitch.ForcedOn ? context.Store.Error : null,
            KeywordSet = keywordSet,
            BudgetLeft = budgetLeft,
            RequestsLeft = requestsLeft,
            DeniedUntil = deniedUntil,
            Now = context.Clock.Now,
            IsSimulated = call.Tier is Tier.Orange && SimulationRules.Covers(call, context.Host),
        };

    private string? GetStateError(PreparedToolCall call, Caller caller, Turn turn)
    {
        if (call.StateError is { } stateError)
        {
            return Sanitize(stateError);
        }

        if (turn.Seen is not { } seen || seen == PreviewCache.ComputeDigest(call))
        {
            return null;
        }

        var changes = context.Previews.Find(seen, call, caller) is { } reviewed
            ? new BasisComparer(context.Rules.Output).Compare(reviewed, call)
            : ["The targets have changed since the plan was shown."];
        return changes.Count == 0 ? null : ExplainChanges(changes, caller);
    }

    // Users who may not read a schedule's plan can read why its run was refused.
    private static string ExplainChanges(IReadOnlyList<string> changes, Caller caller) =>
        caller is Caller.Schedule
            ? "The targets changed just before the run, so nothing has run."
            : BasisComparer.Explain(changes);

    public string Sanitize(string stateError) =>
        PlainText.Joined(context.Rules.Output.Clean(stateError), MaxStateErrorLength);

    public StoredRun CreateRun(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        string id,
        Verdict verdict,
        string? approval,
        DateTimeOffset at
    ) =>
        new()
        {
            AuditId = id,
            State = RunState.Running,
            Tool = call.Tool.Name,
            Arguments = context.Rules.Output.RedactArguments(call.CanonicalArguments),
            Targets = SerializeTargets(call),
            Kind = caller.Kind,
            Actor = caller.Actor,
            Channel = turn.Channel,
            Tier = call.Tier,
            Verdict = verdict,
            Approval = approval,
            Digest = call.Digest,
            At = at,
            Job = call.Tool.RunsJob ? id : null,
            Reverses = call.Undo?.Run,
        };

    public Approval CreateApproval(
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        string id,
        Verdict verdict,
        DateTimeOffset now
    )
    {
        var plan = context.Rules.PlanRenderer.Render(call, caller, turn);
        plan = FileConsentRules.AddRequest(plan, call, verdict, context.Rules.Output);
        return new Approval
        {
            Id = RandomNumberGenerator.GetHexString(40, lowercase: true),
            State = verdict.Waits ? ApprovalState.Requested : ApprovalState.Consumed,
            Consent = verdict.Waits ? Consent.Approval : verdict.Consent,
            Tool = call.Tool.Name,
            Tier = call.Tier,
            Verdict = verdict.Code,
            Why = verdict.Why,
            BareReason = verdict.BareReason,
            TwoPersons = RequiresTwoPersons(call) && plan.AsksForFileConsent is not { IsOnlyReason: true },
            Actor = caller.Actor,
            Person = caller.Person,
            Channel = turn.Channel,
            Conversation = turn.Conversation,
            Plan = plan,
            Seen = PlanRenderer.ComputeDigest(plan),
            AskedAt = now,
            ExpiresAt = now + context.Rules.Options.ApprovalLives,
            DecidedAt = verdict.Waits ? null : now,
            DecidedBy = verdict.Waits ? null : caller.Person,
            AuditId = id,
            Run = verdict.Waits ? null : id,
            Arguments = verdict.Waits
                ? call.CanonicalArguments
                : context.Rules.Output.RedactArguments(call.CanonicalArguments),
            Digest = call.Digest,
            Policy = context.Rules.Version,
            Basis = verdict.Waits ? CreateBasis(call, caller, turn, verdict).Serialize() : "",
            Caller = JsonSerializer.Serialize(caller, SafetyJson.Default.Caller),
            Targets = SerializeTargets(call),
        };
    }

    private ApprovalBasis CreateBasis(PreparedToolCall call, Caller caller, Turn turn, Verdict verdict)
    {
        if (call.ForApprover is not { } complete)
        {
            return ApprovalBasis.Create(call);
        }

        var plan = context.Rules.PlanRenderer.Render(complete, caller, turn);
        return ApprovalBasis.Create(complete) with
        {
            ApproverPlan = FileConsentRules.AddRequest(plan, call, verdict, context.Rules.Output),
        };
    }

    // Interrupting or removing a target also affects its dependents, such as a node's guests.
    public bool RequiresTwoPersons(PreparedToolCall call) =>
        call.Targets.Any(t =>
            context.Rules.Options.TwoPersons.Any(rule =>
                rule.Fits(t.State) || t.Effect >= Effect.Interrupts && t.State.Holds.Any(rule.Fits)
            )
        );

    private static string? HashIdempotencyKey(Turn turn) =>
        turn.IdempotencyKey is { } key ? PreparedToolCall.Hash(key) : null;

    /// <summary>A denial applies to every caller that acts for the same user, on any channel.</summary>
    public static string DenialKey(string? person, string actor, string digest) => $"{person ?? actor}|{digest}";

    private AuthorizationResult RecordRefusal(
        SafetyTransaction transaction,
        PreparedToolCall call,
        Caller caller,
        Turn turn,
        string id,
        Verdict verdict
    )
    {
        transaction.Audit.Append(
            AuditEntryFactory.Create(
                id,
                AuditPart.Whole,
                caller,
                turn,
                call.Tool.Name,
                call.Tier,
                verdict.Name,
                context.AuditEntries.CreatePayload(call, verdict, caller),
                digest: call.Digest
            )
        );
        return new AuthorizationResult(verdict);
    }

    private (string Owner, int MaxWrites) GetBudget(Caller caller) =>
        caller switch
        {
            Caller.Runbook runbook => ($"incident:{runbook.Incident}", context.Rules.Options.WritesPerIncident),
            // An API key has a single budget, shared by REST and MCP.
            Caller.McpClient client => ($"key:{client.Key}", context.Rules.Options.WritesPerHour),
            _ => (caller.Actor, context.Rules.Options.WritesPerHour),
        };

    /// <summary>
    /// The states in which an approval request no longer uses the budget. A runbook's budget limits its attempts, so
    /// only those that ran count. Any other budget limits what a caller does on its own, so approved calls do not count.
    /// </summary>
    private static (ApprovalState, ApprovalState) GetRefundedStates(Caller caller) =>
        caller is Caller.Runbook
            ? (ApprovalState.Denied, ApprovalState.Expired)
            : (ApprovalState.Approved, ApprovalState.Consumed);

    private static string SerializeTargets(PreparedToolCall call) =>
        JsonSerializer.Serialize([.. call.Targets.Select(t => t.State.Target)], SafetyJson.Default.ListTarget);
}
