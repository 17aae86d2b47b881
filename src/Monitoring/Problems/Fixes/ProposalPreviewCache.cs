using System.Collections.Concurrent;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The gate's latest preview of a proposed fix, and who would run it.</summary>
internal sealed record ProposalPreview(
    Verdict Verdict,
    ShownPlan Plan,
    IReadOnlyList<Touched> Targets,
    string Description,
    string? Headline,
    Caller Caller,
    DateTimeOffset ProposedAt
);

/// <summary>Holds the previews of open incidents, so that listing approvals makes no call to Proxmox.</summary>
internal sealed class ProposalPreviewCache(TimeProvider time)
{
    private readonly ConcurrentDictionary<string, ProposalPreview> _previews = new(StringComparer.Ordinal);

    public ProposalPreview? Find(string incidentId) => _previews.GetValueOrDefault(incidentId);

    public void Save(string incidentId, Preview preview, string description, string? headline, Caller caller)
    {
        if (preview.Plan is { } plan)
        {
            var proposedAt = Find(incidentId)?.ProposedAt ?? time.GetUtcNow();
            _previews[incidentId] = new(
                preview.Verdict,
                plan,
                preview.Targets,
                description,
                headline,
                caller,
                proposedAt
            );
        }
    }

    public void Delete(string incidentId) => _previews.TryRemove(incidentId, out _);
}
