using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>A fix that a runbook has proposed. <c>ApprovalId</c> is set once a user has opened it.</summary>
/// <remarks><c>Caution</c> is the runbook's own reason for an approval, such as a crash without proof.</remarks>
internal sealed record ProposedFix(
    string IncidentId,
    string? ApprovalId,
    Verdict Verdict,
    ShownPlan Plan,
    IReadOnlyList<Touched> Targets,
    string Description,
    string? Headline,
    string Actor,
    DateTimeOffset ProposedAt,
    string? Caution
);
