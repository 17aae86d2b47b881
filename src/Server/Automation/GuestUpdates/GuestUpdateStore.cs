using System.Data.Common;
using System.Text.Json;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>
/// Stores the latest guest updates of each cluster. Every method throws <see cref="DbException"/> while the database is
/// unavailable.
/// </summary>
internal sealed class GuestUpdateStore(AppDb db)
{
    private const int MaxPerCluster = 500;

    /// <summary>Returns the updates of a cluster, newest first.</summary>
    public async Task<IReadOnlyList<GuestUpdate>> ListAsync(string cluster, CancellationToken cancellationToken) =>
        Parse(
            await db.ReadAsync(context => Query(context, cluster).Select(e => e.Document).ToList(), cancellationToken)
        );

    public async Task<IReadOnlyList<GuestUpdate>> ListRunAsync(string auditId, CancellationToken cancellationToken) =>
        Parse(
            await db.ReadAsync(
                context =>
                    context.Set<GuestUpdateEntity>().Where(e => e.AuditId == auditId).Select(e => e.Document).ToList(),
                cancellationToken
            )
        );

    /// <summary>Cannot be cancelled, because a stopped run must still record how far it got.</summary>
    public Task SaveAsync(GuestUpdate update) =>
        db.WriteAsync(
            context =>
            {
                context.Upsert(
                    new GuestUpdateEntity
                    {
                        Id = update.Id,
                        AuditId = update.AuditId,
                        Cluster = update.Cluster,
                        StartedAt = update.StartedAt,
                        Document = JsonSerializer.Serialize(update, GuestUpdatesJson.Default.GuestUpdate),
                    }
                );
                foreach (var id in Query(context, update.Cluster).Skip(MaxPerCluster).Select(e => e.Id).ToList())
                {
                    context.Set<GuestUpdateEntity>().Where(e => e.Id == id).ExecuteDelete();
                }
            },
            CancellationToken.None
        );

    private static List<GuestUpdate> Parse(List<string> documents) =>
        documents.ConvertAll(d => JsonSerializer.Deserialize(d, GuestUpdatesJson.Default.GuestUpdate)!);

    private static IQueryable<GuestUpdateEntity> Query(AppDbContext context, string cluster) =>
        context.Set<GuestUpdateEntity>().Where(e => e.Cluster == cluster).OrderByDescending(e => e.StartedAt);
}
