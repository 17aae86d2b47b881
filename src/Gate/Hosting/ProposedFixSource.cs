using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>The fixes that monitoring has proposed. They outlast approval requests, which expire within minutes.</summary>
internal sealed class ProposedFixSource(
    IncidentStore incidents,
    ProposalPreviewCache previews,
    FixProposalService proposalService
)
{
    private static readonly ApiError StoreUnavailable = new(
        StatusCodes.Status503ServiceUnavailable,
        "MONITORING_UNAVAILABLE",
        "Cannot decide on the fix: its incident cannot be saved. The server log has the cause."
    );

    public IReadOnlyList<ProposedFix> List() =>
        [
            .. from incident in incidents.Open
            where incident.State is IncidentState.Proposed
            let preview = previews.Find(incident.Id)
            where preview is not null
            select new ProposedFix(
                incident.Id,
                incident.Approval,
                preview.Verdict,
                preview.Plan,
                preview.Targets,
                preview.Description,
                preview.Headline,
                preview.Caller.Actor,
                preview.ProposedAt,
                incident.Blocked
            ),
        ];

    /// <summary>Plans the fix on the current state and requests approval, or returns the request that is already open.</summary>
    public async Task<Result<Approval, ApiError>> RequestApprovalAsync(
        string incidentId,
        string user,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await proposalService.PlanAsync(incidentId, user, cancellationToken);
        }
        catch (EventStoreUnavailableException)
        {
            return StoreUnavailable;
        }
    }

    /// <summary>Rejects a fix without an approval request. Returns null on success.</summary>
    public async Task<ApiError?> RejectAsync(
        ProposedFix fix,
        string user,
        string? reason,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await proposalService.RejectAsync(fix.IncidentId, fix.ApprovalId, user, reason, cancellationToken)
                ? null
                : ApiError.Conflict("INCIDENT_CHANGED", "Cannot reject the fix: its incident has changed. Reload it.");
        }
        catch (EventStoreUnavailableException)
        {
            return StoreUnavailable;
        }
    }
}
