using System.Collections.Concurrent;
using System.Security.Cryptography;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Advances an incident by one step: diagnose, propose or run a fix, verify. Each step is stored before it takes
/// effect, so that processing resumes after a restart.
/// </summary>
internal sealed class RemediationEngine(
    IncidentStore incidents,
    RunbookResolver runbookResolver,
    RunbookToolInvoker invoker,
    EvidenceCollector evidenceCollector,
    IIncidentInvestigator investigator,
    MonitorStateRegistry monitorStates,
    ProposalPreviewCache previews,
    TimeProvider time
)
{
    private static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ProposalRecheckInterval = TimeSpan.FromMinutes(5);

    /// <summary>When each blocked incident is rechecked. Losing this state costs only one extra check.</summary>
    private readonly ConcurrentDictionary<string, DateTimeOffset> _nextCheckAt = new(StringComparer.Ordinal);

    /// <summary>The time until the next plan of each incident whose last plan the gate refused.</summary>
    private readonly ConcurrentDictionary<string, TimeSpan> _refusalDelays = new(StringComparer.Ordinal);

    /// <summary>The start of the attempt after which each incident's target was seen to be fixed.</summary>
    private readonly ConcurrentDictionary<string, DateTimeOffset> _fixedByAttemptAt = new(StringComparer.Ordinal);

    /// <summary>Rechecks all blocked incidents on the next tick. Call it when autonomy settings change.</summary>
    public void RecheckAll() => _nextCheckAt.Clear();

    /// <returns>The updated incident, or null if there is nothing more to do for now.</returns>
    /// <exception cref="EventStoreUnavailableException">The step could not be stored and did not run.</exception>
    public async Task<Incident?> StepAsync(Incident incident, Alert alert, CancellationToken cancellationToken)
    {
        if (incident.State is IncidentState.Acting)
        {
            return await TrackAttemptAsync(incident, alert, cancellationToken);
        }

        if (incident.Approval is not null)
        {
            return await HandleApprovalAsync(incident, cancellationToken);
        }

        // Right after startup the cluster state is unknown, so no decision can be based on it.
        if (
            incident.State is IncidentState.Escalated
            || !monitorStates.IsSettled(incident.Cluster)
            || runbookResolver.CreateContext(incident, alert)
                is not { Snapshot.View.Header.ObservedAt: not null } context
        )
        {
            return null;
        }

        if (incident.State is IncidentState.Open)
        {
            return await DiagnoseAsync(incident, alert, context, cancellationToken);
        }

        if (incident is { State: IncidentState.Verifying, Kind: not AlertKinds.GuestFlapping })
        {
            return await VerifyAsync(incident, context, cancellationToken);
        }

        if (IsCheckPostponed(incident))
        {
            return null;
        }

        _nextCheckAt[incident.Id] =
            time.GetUtcNow() + (incident.State is IncidentState.Proposed ? ProposalRecheckInterval : RecheckInterval);
        return await EvaluateRemediationAsync(incident, context, cancellationToken);
    }

    /// <summary>
    /// Whether a custom runbook has steps left or has stopped early. Its incident must stay open even if the alert has
    /// cleared: a step that stops a guest can clear the alert before the step that starts it again.
    /// </summary>
    public bool HasUnfinishedRun(Incident incident) =>
        incident.State is not (IncidentState.Acting or IncidentState.Escalated)
        && runbookResolver.FindStartedRunbook(incident.Attempts) is { } runbook
        && (runbook.ContinuesRun || runbook.GetStopReason(incident, time.GetUtcNow()) is not null)
        && runbookResolver.CreateContext(incident) is not null;

    /// <summary>Whether a user's approval has started a fix that the incident does not record yet.</summary>
    public bool HasUnrecordedFix(Incident incident)
    {
        try
        {
            return incident.Approval is { } id && invoker.FindApproval(id)?.Run is not null;
        }
        catch (StoreUnavailableException)
        {
            return false;
        }
    }

    /// <summary>Advances an incident for which <see cref="HasUnfinishedRun"/> is true.</summary>
    public Task<Incident?> ContinueRunAsync(Incident incident, Alert alert, CancellationToken cancellationToken)
    {
        var runbook = runbookResolver.FindStartedRunbook(incident.Attempts);
        if (runbook?.GetStopReason(incident, time.GetUtcNow()) is { } reason)
        {
            return EscalateAsync(incident, reason, cancellationToken);
        }

        if (incident.State is not IncidentState.Verifying)
        {
            return StepAsync(incident, alert, cancellationToken);
        }

        ClearState(incident.Id);
        return incidents.ChangeAsync(
            incident.Id,
            "incident.changed",
            $"{incident.Name}: {ToolTitles.QuoteRunbook(incident.Runbook)} continues with its next step.",
            i => i.State is IncidentState.Verifying ? i with { State = IncidentState.Diagnosing } : null,
            null,
            cancellationToken
        );
    }

    /// <summary>
    /// Whether the alert has cleared but the runbook's readiness check has not passed yet. Escalates the incident if
    /// that takes too long.
    /// </summary>
    public async Task<bool> IsAwaitingReadinessAsync(Incident incident, CancellationToken cancellationToken)
    {
        if (
            incident.Attempts is not [.., var attempt]
            || runbookResolver.Runbooks.FirstOrDefault(r => r.Name == attempt.Runbook)
                is not { ReadinessTimeout.Ticks: > 0 } runbook
            || runbookResolver.CreateContext(incident) is not { } context
        )
        {
            return false;
        }

        var isEscalated = incident.State is IncidentState.Escalated;
        if (isEscalated && IsCheckPostponed(incident))
        {
            return true;
        }

        // An unreachable cluster cannot be checked.
        if (context.Snapshot.View.Header is { UnreachableSince: not null } or { ObservedAt: null })
        {
            return true;
        }

        // Read the clock before the check: a slow response to a check that started in time must not escalate.
        var isOverdue = (time.GetUtcNow() - (attempt.EndedAt ?? attempt.At)).Duration() >= runbook.ReadinessTimeout;
        // If the guest has stopped again, a new alert follows shortly, unless the stop was requested.
        if (!isEscalated && !isOverdue && await runbook.IsFixedAsync(context, cancellationToken) is not true)
        {
            return true;
        }

        if (await runbook.CheckReadinessAsync(context, cancellationToken) is not { } readinessProblem)
        {
            return false;
        }

        if (isEscalated)
        {
            _nextCheckAt[incident.Id] = time.GetUtcNow() + RecheckInterval;
        }
        else if (isOverdue)
        {
            await EscalateAsync(incident, readinessProblem, cancellationToken);
        }

        return true;
    }

    private bool IsCheckPostponed(Incident incident) =>
        _nextCheckAt.TryGetValue(incident.Id, out var until)
        && WallClock.IsWaiting(until, time.GetUtcNow(), ProposalRecheckInterval);

    public void ClearState(string id)
    {
        _nextCheckAt.TryRemove(id, out _);
        _fixedByAttemptAt.TryRemove(id, out _);
        _refusalDelays.TryRemove(id, out _);
        previews.Delete(id);
    }

    private async Task<Incident?> DiagnoseAsync(
        Incident incident,
        Alert alert,
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var evidence = await evidenceCollector.CollectAsync(
            incident.Cluster,
            context,
            alert.RaisedAt,
            cancellationToken
        );
        var updated = await incidents.ChangeAsync(
            incident.Id,
            "incident.diagnosed",
            $"Investigating the problem of {incident.Name}.",
            i =>
                i with
                {
                    State = IncidentState.Diagnosing,
                    Evidence = evidence,
                    HadGuestAgent = evidenceCollector.GetAgentResponseTime(incident.Cluster, context) is not null,
                },
            null,
            cancellationToken
        );
        if (updated is not null && !alert.IsPartOfMassCrash && !HasFailedWithAnother(updated))
        {
            investigator.Enqueue(updated);
        }

        return updated;
    }

    /// <summary>Checks or apps of one guest that fail together have one cause, so only the first is investigated.</summary>
    private bool HasFailedWithAnother(Incident incident) =>
        incidents.Open.Any(other =>
            other.State is not IncidentState.Open
            && other.Kind == incident.Kind
            && other.Item != incident.Item
            && ProblemLinker.HaveSameSubject(other, incident)
            && (other.OpenedAt - incident.OpenedAt).Duration() < RecheckInterval
        );

    /// <summary>Plans the fix, and checks it against the guardrails and the safety gate.</summary>
    private async Task<Incident?> EvaluateRemediationAsync(
        Incident incident,
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var match = runbookResolver.FindRunbook(context);
        if (
            await runbookResolver.GetAutonomyLevelAsync(incident.Cluster, match, context, cancellationToken)
            is AutonomyLevel.Watch
        )
        {
            return await BlockAsync(
                incident,
                "Automatic fixes are set to Record only, so no notification is sent.",
                cancellationToken
            );
        }

        if (match is null && incident.Kind is AlertKinds.GuestFlapping)
        {
            return await EscalateAsync(
                incident,
                $"{incident.Name} crashed {GuestCrashDetector.CrashLoopCount} times in "
                    + $"{Durations.FormatMinutes(GuestCrashDetector.CrashLoopWindow)}. Restarts are paused.",
                cancellationToken
            );
        }

        if (match is not { } runbook)
        {
            return await EscalateAsync(
                incident,
                EscalationReason.NoFix,
                "Jarvis has no automatic fix for this problem.",
                cancellationToken
            );
        }

        // Without the recent attempts in the database, the guardrails would allow unlimited retries.
        if (!await incidents.Entries.TryCatchUpAsync(cancellationToken))
        {
            return await BlockAsync(
                incident,
                "Earlier attempts cannot be saved to the database. No fix runs until the database is available again.",
                cancellationToken
            );
        }

        var guardrailContext = await runbookResolver.CreateGuardrailContextAsync(
            incident,
            runbook,
            context,
            incidents,
            cancellationToken
        );
        if (Guardrails.Check(guardrailContext) is { } violation)
        {
            return violation.Escalates
                ? await EscalateAsync(incident, violation.Reason, cancellationToken)
                : await BlockAsync(incident, violation.Reason, cancellationToken);
        }

        var plan = await runbook.PlanAsync(context, cancellationToken);
        if (plan is RemediationPlan.Blocked(var reason))
        {
            // A built-in runbook may have made API calls while planning, which should not be repeated right away.
            if (runbook is not CustomRunbook)
            {
                _nextCheckAt[incident.Id] =
                    time.GetUtcNow()
                    + (runbook.CoolDown < ProposalRecheckInterval ? runbook.CoolDown : ProposalRecheckInterval);
            }

            return await BlockAsync(incident, reason, plan, cancellationToken);
        }

        var plannedCall = (RemediationPlan.Call)plan;
        var level =
            runbook.RequiredAutonomy > AutonomyLevel.Propose && plannedCall.ApprovalReason is null
                ? guardrailContext.Autonomy.Level
                : AutonomyLevel.Propose;
        var caller = RunbookToolInvoker.CreateCaller(runbook, incident.Id, level);
        var call = RunbookToolInvoker.CreateCall(runbook, plannedCall, incident.Cluster);
        if (level >= AutonomyLevel.Act)
        {
            // A wait for the call budget would count against the plan's timeout.
            BackgroundWork.Leave();
        }

        var preview = await invoker.PreviewAsync(call, caller, incident.Id, cancellationToken);
        var verdict = preview.Verdict;
        if (verdict is { Allows: false, Waits: false })
        {
            // Every plan makes API calls, and a missing privilege or an empty answer rarely changes within seconds.
            var delay = _refusalDelays.AddOrUpdate(incident.Id, RecheckInterval, static (_, last) =>
                last * 2 < ProposalRecheckInterval ? last * 2 : ProposalRecheckInterval
            );
            _nextCheckAt[incident.Id] = time.GetUtcNow() + delay;
            return await BlockAsync(incident, verdict.Why, cancellationToken);
        }

        _refusalDelays.TryRemove(incident.Id, out _);
        call = call with { LiveDescription = plannedCall.Describe(preview.Plan) };
        previews.Save(incident.Id, preview, call.Description, plannedCall.GetHeadline(preview.Plan), caller);
        return verdict.Allows && level >= AutonomyLevel.Act
            ? await RunFixAsync(incident, runbook, caller, call, plannedCall, cancellationToken)
            : await ProposeAsync(incident, runbook, call, plannedCall, cancellationToken);
    }

    private async Task<Incident?> ProposeAsync(
        Incident incident,
        Runbook runbook,
        ProposedCall call,
        RemediationPlan.Call plan,
        CancellationToken cancellationToken
    )
    {
        await incidents.ChangeAsync(
            incident.Id,
            "incident.proposed",
            $"Proposed fix, awaiting approval: {call.Description}. {plan.ApprovalReason}".TrimEnd(),
            i =>
                !AcceptsNewPlan(i)
                || i is { State: IncidentState.Proposed }
                    && (i.Runbook, i.Proposal?.Tool, i.Proposal?.Arguments) == (runbook.Name, call.Tool, call.Arguments)
                    && i.Blocked == plan.ApprovalReason
                    ? null
                    : i with
                    {
                        State = IncidentState.Proposed,
                        HasNeededOperator = true,
                        Runbook = runbook.Name,
                        Proposal = call,
                        Blocked = plan.ApprovalReason,
                        BlockedParts = null,
                        Evidence = Merge(i.Evidence, plan.Evidence),
                        Offers = plan.Alternatives,
                    },
            null,
            cancellationToken
        );
        return null;
    }

    private async Task<Incident?> RunFixAsync(
        Incident incident,
        Runbook runbook,
        Caller.Runbook caller,
        ProposedCall call,
        RemediationPlan.Call plan,
        CancellationToken cancellationToken
    )
    {
        var attempt = new RemediationAttempt(time.GetUtcNow(), runbook.Name, null, null)
        {
            Key = RandomNumberGenerator.GetHexString(32, lowercase: true),
        };
        var acting = await incidents.ChangeAsync(
            incident.Id,
            "incident.acting",
            $"Running fix: {call.Description}.",
            i =>
                !AcceptsNewPlan(i) || i.Attempts.Count != incident.Attempts.Count
                    ? null
                    : i with
                    {
                        State = IncidentState.Acting,
                        Runbook = runbook.Name,
                        Proposal = call,
                        Blocked = null,
                        BlockedParts = null,
                        Attempts = [.. i.Attempts, attempt],
                        Evidence = Merge(i.Evidence, plan.Evidence),
                    },
            null,
            cancellationToken
        );
        return acting is null
            ? null
            : await HandleOutcomeAsync(
                acting,
                attempt,
                await invoker.StartAsync(call, caller, incident.Id, attempt.Key, cancellationToken),
                cancellationToken
            );
    }

    private async Task<Incident?> TrackAttemptAsync(Incident incident, Alert alert, CancellationToken cancellationToken)
    {
        var attempt = incident.Attempts[^1];
        if (attempt.AuditId is { } auditId)
        {
            return invoker.FindOutcome(auditId) is { } outcome and not ToolOutcome.Running
                ? await HandleOutcomeAsync(incident, attempt, outcome, cancellationToken)
                : null;
        }

        // The server stopped, or the store failed, before the call's audit ID was saved. Wait until the cluster has
        // been read again.
        if (
            !monitorStates.IsSettled(incident.Cluster)
            || runbookResolver.CreateContext(incident) is { Snapshot.View.Header.ObservedAt: null }
        )
        {
            return null;
        }

        if (!alert.IsOpen)
        {
            return await BeginVerificationAsync(
                incident,
                attempt,
                null,
                "The fix may not have run, but it is no longer needed.",
                cancellationToken
            );
        }

        var retryOutcome = runbookResolver.Runbooks.FirstOrDefault(r => r.Name == attempt.Runbook) is { } runbook
            ? await invoker.StartAsync(
                incident.Proposal!,
                RunbookToolInvoker.CreateCaller(
                    runbookResolver.FindStartedRunbook(incident.Attempts) ?? runbook,
                    incident.Id,
                    AutonomyLevel.Act
                ),
                incident.Id,
                attempt.Key!,
                cancellationToken
            )
            : null;
        // The gate refuses a fix that has already been applied, such as starting a running guest. A refusal therefore
        // does not prove that nothing ran.
        return retryOutcome is null or ToolOutcome.Refused
            ? await BeginVerificationAsync(
                incident,
                attempt,
                null,
                $"It is unknown whether the fix ran. {retryOutcome?.Verdict.Why}".TrimEnd(),
                cancellationToken
            )
            : await HandleOutcomeAsync(incident, attempt, retryOutcome, cancellationToken);
    }

    private Task<Incident?> HandleOutcomeAsync(
        Incident incident,
        RemediationAttempt attempt,
        ToolOutcome outcome,
        CancellationToken cancellationToken
    ) =>
        outcome switch
        {
            ToolOutcome.Running => RecordRunningAsync(incident, attempt, outcome.AuditId, cancellationToken),
            // Viewers see the incident, so it does not quote the command's output.
            ToolOutcome.Completed completed
                when ToolCommandResult.FromOutput(completed.Output)?.Failure is { } failure => RecordFailureAsync(
                incident,
                attempt,
                outcome.AuditId,
                $"{failure}.",
                cancellationToken
            ),
            // As with an unknown outcome, no further step runs, and the alert shows whether the fix worked.
            ToolOutcome.Completed { Verification: { State: VerificationState.NotConfirmed } verification } =>
                BeginVerificationAsync(incident, attempt, outcome.AuditId, verification.Describe(), cancellationToken),
            ToolOutcome.Completed => BeginVerificationAsync(
                incident,
                attempt,
                outcome.AuditId,
                outcome.Result is RunResult.NothingToDo ? RemediationAttempt.NothingToDo : RemediationAttempt.Completed,
                cancellationToken
            ),
            ToolOutcome.Unknown unknown => BeginVerificationAsync(
                incident,
                attempt,
                outcome.AuditId,
                unknown.Why,
                cancellationToken
            ),
            ToolOutcome.Failed failed => RecordFailureAsync(
                incident,
                attempt,
                outcome.AuditId,
                failed.Why,
                cancellationToken
            ),
            // The call was started earlier under different rules. The cluster state will show its result.
            ToolOutcome.Refused { Verdict.Code: VerdictCode.DenyReplay } => BeginVerificationAsync(
                incident,
                attempt,
                null,
                outcome.Verdict.Why,
                cancellationToken
            ),
            _ => RecordRefusalAsync(incident, attempt, outcome.Verdict.Why, cancellationToken),
        };

    private async Task<Incident?> RecordRunningAsync(
        Incident incident,
        RemediationAttempt attempt,
        string auditId,
        CancellationToken cancellationToken
    )
    {
        await UpdateAttemptAsync(
            incident,
            "incident.changed",
            $"{incident.Name}: running “{ToolTitles.Describe(incident.Proposal!.Tool)}”.",
            attempt,
            attempt with
            {
                AuditId = auditId,
            },
            i => i,
            cancellationToken
        );
        return null;
    }

    private Task<Incident?> BeginVerificationAsync(
        Incident incident,
        RemediationAttempt attempt,
        string? auditId,
        string outcome,
        CancellationToken cancellationToken
    ) =>
        UpdateAttemptAsync(
            incident,
            "incident.verifying",
            IncidentSummaries.Verifying(incident.Name, incident.Proposal?.Tool ?? attempt.Runbook, outcome),
            attempt,
            attempt with
            {
                AuditId = auditId ?? attempt.AuditId,
                Outcome = Truncate(outcome),
                EndedAt = time.GetUtcNow(),
            },
            i => i with { State = IncidentState.Verifying },
            cancellationToken
        );

    private Task<Incident?> RecordFailureAsync(
        Incident incident,
        RemediationAttempt attempt,
        string? auditId,
        string reason,
        CancellationToken cancellationToken
    ) =>
        UpdateAttemptAsync(
            incident,
            "incident.changed",
            $"{incident.Name}: {ToolTitles.QuoteRunbook(attempt.Runbook)} did not fix the problem. {Truncate(reason)}",
            attempt,
            attempt with
            {
                AuditId = auditId ?? attempt.AuditId,
                Outcome = Truncate(reason),
                EndedAt = time.GetUtcNow(),
            },
            i => i with { State = IncidentState.Diagnosing },
            cancellationToken
        );

    /// <summary>The gate refused the call at the last moment, so it does not count as an attempt.</summary>
    private async Task<Incident?> RecordRefusalAsync(
        Incident incident,
        RemediationAttempt attempt,
        string reason,
        CancellationToken cancellationToken
    )
    {
        await incidents.ChangeAsync(
            incident.Id,
            "incident.blocked",
            IncidentSummaries.About(incident.Name, reason),
            i =>
                i.Attempts.Contains(attempt)
                    ? i with
                    {
                        State = IncidentState.Diagnosing,
                        Blocked = reason,
                        BlockedParts = null,
                        Attempts = [.. i.Attempts.Where(a => a != attempt)],
                    }
                    : null,
            null,
            cancellationToken
        );
        return null;
    }

    private async Task<Incident?> VerifyAsync(
        Incident incident,
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var attempt = incident.Attempts[^1];
        if (runbookResolver.Runbooks.FirstOrDefault(r => r.Name == attempt.Runbook) is not { } runbook)
        {
            return await EscalateAsync(
                incident,
                $"The runbook {ToolTitles.QuoteRunbook(attempt.Runbook)} no longer exists.",
                cancellationToken
            );
        }

        var isFixed = runbook.IsVerifiedByAlert ? false : await runbook.IsFixedAsync(context, cancellationToken);
        // The problem is fixed, and the alert will clear shortly. A failed read in the meantime does not change that.
        if (isFixed ?? _fixedByAttemptAt.GetValueOrDefault(incident.Id) == attempt.At)
        {
            _fixedByAttemptAt[incident.Id] = attempt.At;
            return null;
        }

        var timeout = runbook.GetVerificationTimeout(incident.Attempts.Count);
        if ((time.GetUtcNow() - (attempt.EndedAt ?? attempt.At)).Duration() < timeout)
        {
            return null;
        }

        return isFixed is null
            ? await EscalateAsync(incident, "Jarvis cannot read whether the fix worked.", cancellationToken)
            : await RecordFailureAsync(
                incident,
                attempt,
                null,
                $"The problem persists after {Durations.FormatSeconds(timeout)}.",
                cancellationToken
            );
    }

    /// <summary>Continues once a user has decided the approval that <see cref="FixProposalService"/> requested.</summary>
    private async Task<Incident?> HandleApprovalAsync(Incident incident, CancellationToken cancellationToken)
    {
        Approval? approval;
        try
        {
            approval = invoker.FindApproval(incident.Approval!);
        }
        catch (StoreUnavailableException)
        {
            return null;
        }

        return approval switch
        {
            { State: ApprovalState.Requested or ApprovalState.Approved } => null,
            { Run: { } runId } => await RecordApprovalAsync(incident, approval, runId, cancellationToken),
            _ => await incidents.ChangeAsync(
                incident.Id,
                "incident.changed",
                approval is { State: ApprovalState.Denied }
                    ? $"{incident.Name}: {approval.DecidedBy} rejected the proposed fix."
                    : $"{incident.Name}: the approval request expired. The fix can be reviewed again.",
                // A rejected fix is not proposed again, but a user can still request a new plan.
                i =>
                    approval is { State: ApprovalState.Denied }
                        ? i with
                        {
                            Approval = null,
                            State = IncidentState.Escalated,
                            EscalationReason = EscalationReason.Declined,
                            Blocked =
                                $"{approval.DecidedBy} declined{(approval.Reason is null ? "" : $": {approval.Reason}")}.",
                            BlockedParts = null,
                        }
                        : i with
                        {
                            Approval = null,
                        },
                null,
                cancellationToken
            ),
        };
    }

    private Task<Incident?> RecordApprovalAsync(
        Incident incident,
        Approval approval,
        string runId,
        CancellationToken cancellationToken
    ) =>
        incidents.ChangeAsync(
            incident.Id,
            "incident.acting",
            $"{approval.DecidedBy} approved the fix: {incident.Proposal!.Description.TrimEnd('.')}.",
            i =>
                i with
                {
                    State = IncidentState.Acting,
                    Approval = null,
                    Blocked = null,
                    BlockedParts = null,
                    Attempts = [.. i.Attempts, new(approval.DecidedAt ?? time.GetUtcNow(), i.Runbook!, runId, null)],
                },
            null,
            cancellationToken
        );

    private Task<Incident?> BlockAsync(Incident incident, string reason, CancellationToken cancellationToken) =>
        BlockAsync(incident, reason, null, cancellationToken);

    private async Task<Incident?> BlockAsync(
        Incident incident,
        string reason,
        RemediationPlan? plan,
        CancellationToken cancellationToken
    )
    {
        await incidents.ChangeAsync(
            incident.Id,
            "incident.blocked",
            IncidentSummaries.About(incident.Name, reason),
            i =>
                i
                    is { State: IncidentState.Acting or IncidentState.Escalated }
                        or { State: IncidentState.Verifying, Kind: not AlertKinds.GuestFlapping }
                || i.Blocked == reason && i.State is IncidentState.Diagnosing
                    ? null
                    : i with
                    {
                        State = IncidentState.Diagnosing,
                        Blocked = reason,
                        BlockedParts = (plan as RemediationPlan.Blocked)?.Parts,
                        Evidence = Merge(i.Evidence, plan?.Evidence ?? []),
                        Offers = plan?.Alternatives ?? i.Offers,
                    },
            null,
            cancellationToken
        );
        return null;
    }

    private Task<Incident?> EscalateAsync(Incident incident, string reason, CancellationToken cancellationToken) =>
        EscalateAsync(incident, EscalationReason.Stopped, reason, cancellationToken);

    private async Task<Incident?> EscalateAsync(
        Incident incident,
        EscalationReason code,
        string reason,
        CancellationToken cancellationToken
    )
    {
        await incidents.ChangeAsync(
            incident.Id,
            "incident.escalated",
            IncidentSummaries.About(incident.Name, reason),
            i =>
                i.State is IncidentState.Escalated
                    ? null
                    : i with
                    {
                        State = IncidentState.Escalated,
                        HasNeededOperator = true,
                        EscalationReason = code,
                        Blocked = reason,
                        BlockedParts = null,
                    },
            null,
            cancellationToken
        );
        return null;
    }

    private Task<Incident?> UpdateAttemptAsync(
        Incident incident,
        string type,
        string summary,
        RemediationAttempt before,
        RemediationAttempt updated,
        Func<Incident, Incident> change,
        CancellationToken cancellationToken
    ) =>
        incidents.ChangeAsync(
            incident.Id,
            type,
            summary,
            i =>
                i.Attempts.Contains(before)
                    ? change(i with { Attempts = [.. i.Attempts.Select(a => a == before ? updated : a)] })
                    : null,
            null,
            cancellationToken
        );

    /// <summary>Planning can be slow. In the meantime, a fix may have started or a user may have opened one.</summary>
    private static bool AcceptsNewPlan(Incident incident) =>
        incident
            is {
                Approval: null,
                State: not (IncidentState.Acting or IncidentState.Verifying or IncidentState.Escalated)
            };

    private static List<Evidence> Merge(IReadOnlyList<Evidence> existing, IReadOnlyList<Evidence> additional) =>
        [.. existing, .. additional.Where(m => !existing.Contains(m))];

    private static string Truncate(string text) => ShortText.Fit(text, 1_000);
}
