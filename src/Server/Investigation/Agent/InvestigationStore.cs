using System.Text.Json;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Investigation.Agent;

/// <summary>Stores the latest investigation of each incident, up to a fixed number.</summary>
internal sealed class InvestigationStore(AppDb db)
{
    [Limit("Stored investigations")]
    private const int MaxInvestigations = 500;

    public Task<InvestigationResult?> FindAsync(string incidentId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context.Find<InvestigationEntity>(incidentId) is { } row
                    ? JsonSerializer.Deserialize(row.Json, InvestigationJson.Default.InvestigationResult)
                    : null,
            cancellationToken
        );

    public Task SaveAsync(
        string incidentId,
        string cluster,
        InvestigationResult result,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                context.Upsert(
                    new InvestigationEntity
                    {
                        Incident = incidentId,
                        Cluster = cluster,
                        StartedAt = result.StartedAt.ToUnixTimeMilliseconds(),
                        Json = JsonSerializer.Serialize(result, InvestigationJson.Default.InvestigationResult),
                    }
                );
                var rows = context.Set<InvestigationEntity>();
                var expired = rows.OrderByDescending(e => e.StartedAt).Skip(MaxInvestigations).Select(e => e.Incident);
                rows.Where(e => expired.Contains(e.Incident)).ExecuteDelete();
            },
            cancellationToken
        );
}
