using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Assistant.Investigation;

/// <summary>Stores the latest investigation of each incident, up to a fixed number.</summary>
internal sealed class InvestigationStore(AppDb db)
{
    [Limit("Stored investigations")]
    private const int MaxInvestigations = 500;
    private const string ReadersProperty = "readers";

    public Task<InvestigationResult?> FindAsync(string incidentId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => context.Find<InvestigationEntity>(incidentId) is { } row ? Deserialize(row.Json) : null,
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
                        Json = Serialize(result),
                    }
                );
                var rows = context.Set<InvestigationEntity>();
                var expired = rows.OrderByDescending(e => e.StartedAt).Skip(MaxInvestigations).Select(e => e.Incident);
                rows.Where(e => expired.Contains(e.Incident)).ExecuteDelete();
            },
            cancellationToken
        );

    private static string Serialize(InvestigationResult result)
    {
        var json = JsonSerializer.SerializeToNode(result, InvestigationJson.Default.InvestigationResult)!;
        json[ReadersProperty] = JsonSerializer.SerializeToNode(result.Readers, InvestigationJson.Default.ReportReaders);
        return json.ToJsonString();
    }

    private static InvestigationResult Deserialize(string text)
    {
        var json = JsonNode.Parse(text)!;
        var result = json.Deserialize(InvestigationJson.Default.InvestigationResult)!;
        // Release 0.3.0 stored no readers, and its models could read as an operator.
        var readers = json[ReadersProperty].Deserialize(InvestigationJson.Default.ReportReaders)
            ?? new(result.Provider is null ? Role.Viewer : Role.Operator);
        return result with { Readers = readers };
    }
}
