using Jarvis.Safety;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Gate;

/// <summary>A fix that a runbook has proposed. <c>ApprovalId</c> is set once a user has opened it.</summary>
internal sealed record ProposedFix(
    string IncidentId,
    string? ApprovalId,
    Verdict Verdict,
    ShownPlan Plan,
    string Description,
    string Actor,
    DateTimeOffset ProposedAt
);

/// <summary>The fixes that monitoring has proposed. They outlast approval requests, which expire within minutes.</summary>
internal interface IProposedFixSource
{
    IReadOnlyList<ProposedFix> List();

    /// <summary>Plans the fix on the current state and requests approval, or returns the request that is already open.</summary>
    Task<ApiResult<Approval>> RequestApprovalAsync(string incidentId, string user, CancellationToken cancellationToken);

    /// <summary>Rejects a fix without an approval request. Returns null on success.</summary>
    Task<ApiError?> RejectAsync(ProposedFix fix, string user, string? reason, CancellationToken cancellationToken);
}
