using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Replans an incident's fix against the current state when a user opens it, and requests approval from the safety
/// gate. A proposal lasts as long as its incident; an approval request expires after minutes.
/// </summary>
internal sealed class FixProposalService(
    IncidentStore incidents,
    AlertStore alerts,
    RunbookResolver runbookResolver,
    RunbookToolInvoker invoker
)
{
    private static ApiError UnknownIncident =>
        ApiError.NotFound("INCIDENT_UNKNOWN", "The incident does not exist or has been resolved.");

    /// <exception cref="EventStoreUnavailableException">The approval request could not be recorded on the incident.</exception>
    /// <exception cref="StoreUnavailableException">Approvals cannot be read.</exception>
    public async Task<Result<Approval, ApiError>> PlanAsync(string id, string user, CancellationToken cancellationToken)
    {
        if (incidents.Open.FirstOrDefault(i => i.Id == id) is not { } incident)
        {
            return UnknownIncident;
        }

        if (incident.State is IncidentState.Acting or IncidentState.Verifying || invoker.IsApproved(incident))
        {
            return ApiError.Conflict("INCIDENT_BUSY", "A fix for this incident is already in progress.");
        }

        if (
            incident.Approval is { } approvalId
            && invoker.FindApproval(approvalId) is { State: ApprovalState.Requested } pending
        )
        {
            return pending;
        }

        await runbookResolver.RefreshAsync(cancellationToken);
        var alert = alerts.Active.FirstOrDefault(a => a.Id == incident.Alerts[0]);
        if (
            runbookResolver.CreateContext(incident, alert) is not { } context
            || runbookResolver.FindRunbook(context) is not { } runbook
        )
        {
            return ApiError.Conflict("INCIDENT_NO_CURE", "No runbook applies to this incident.");
        }

        var plan = await runbook.PlanAsync(context, cancellationToken);
        if (plan is RemediationPlan.Blocked(var blockedReason))
        {
            return ApiError.Conflict("INCIDENT_NOT_NOW", blockedReason);
        }

        var plannedCall = (RemediationPlan.Call)plan;
        var call = RunbookToolInvoker.CreateCall(runbook, plannedCall, incident.Cluster);
        var outcome = await invoker.SubmitAsync(
            call,
            RunbookToolInvoker.CreateCaller(runbook, incident.Id, AutonomyLevel.Propose),
            incident.Id,
            cancellationToken
        );
        if (outcome is not ToolOutcome.Waiting { Approval: var approval })
        {
            return new ApiError(StatusCodes.Status409Conflict, outcome.Verdict.Name, outcome.Verdict.Why);
        }

        call = call with { LiveDescription = plannedCall.Describe(approval.Plan) };
        var updated = await incidents.ChangeAsync(
            incident.Id,
            "incident.changed",
            $"{user} opened the proposed fix: {call.Description}.",
            i =>
                i with
                {
                    State = i.State is IncidentState.Open ? IncidentState.Diagnosing : i.State,
                    Runbook = runbook.Name,
                    Proposal = call,
                    Approval = approval.Id,
                },
            user,
            cancellationToken
        );

        // The incident has ended while its fix was planned.
        if (updated is null)
        {
            invoker.WithdrawRequests(incident.Id);
            return UnknownIncident;
        }

        return approval;
    }

    /// <summary>Shows a proposed fix as running from the moment of its approval.</summary>
    public Problem ApplyApproval(Problem problem)
    {
        var isApproved =
            problem.Fix.State is ProblemFixState.Proposed
            && incidents.Open.Any(incident => incident.Id == problem.IncidentId && invoker.IsApproved(incident));
        var running = problem.Fix with { State = ProblemFixState.Running, Note = null };
        return isApproved ? problem with { Fix = running } : problem;
    }

    /// <summary>Rejects a proposed fix that the gate cannot be asked about, and leaves the incident to an operator.</summary>
    /// <returns>False if the fix is no longer proposed, or its approval request is no longer <c>approvalId</c>.</returns>
    /// <exception cref="EventStoreUnavailableException">The incident could not be saved.</exception>
    public async Task<bool> RejectAsync(
        string id,
        string? approvalId,
        string user,
        string? reason,
        CancellationToken cancellationToken
    )
    {
        if (incidents.Open.FirstOrDefault(i => i.Id == id) is not { } incident)
        {
            return false;
        }

        var explanation = reason is null ? $"{user} declined." : $"{user} declined: {reason}.";
        var rejected = await incidents.ChangeAsync(
            id,
            "incident.changed",
            $"{incident.Name}: {user} rejected the proposed fix.",
            i =>
                i.State is IncidentState.Proposed && i.Approval == approvalId
                    ? i with
                    {
                        State = IncidentState.Escalated,
                        EscalationReason = EscalationReason.Declined,
                        Approval = null,
                        Blocked = explanation,
                        BlockedParts = null,
                    }
                    : null,
            user,
            cancellationToken
        );
        return rejected is not null;
    }
}
