using System.Data.Common;
using System.Text.Json;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Automation.RollingUpdates;

/// <summary>
/// Stores the latest rolling updates of each cluster. Every method throws <see cref="DbException"/> while the database
/// is unavailable.
/// </summary>
internal sealed class RollingUpdateStore(AppDb db)
{
    public const int MaxPerCluster = 20;

    /// <summary>Returns the updates of a cluster, newest first.</summary>
    public async Task<IReadOnlyList<RollingUpdate>> ListAsync(string cluster, CancellationToken cancellationToken)
    {
        var documents = await db.ReadAsync(
            context => Query(context, cluster).Select(e => e.Document).ToList(),
            cancellationToken
        );
        return [.. documents.Select(d => JsonSerializer.Deserialize(d, RollingUpdatesJson.Default.RollingUpdate)!)];
    }

    public async Task<RollingUpdate?> FindLatestAsync(string cluster, CancellationToken cancellationToken) =>
        await ListAsync(cluster, cancellationToken) is [var latest, ..] ? latest : null;

    /// <summary>Cannot be cancelled, because a stopped run must still record how far it got.</summary>
    public Task SaveAsync(RollingUpdate update) =>
        db.WriteAsync(
            context =>
            {
                context.Upsert(
                    new RollingUpdateEntity
                    {
                        Id = update.Id,
                        Cluster = update.Cluster,
                        StartedAt = update.StartedAt,
                        Document = JsonSerializer.Serialize(update, RollingUpdatesJson.Default.RollingUpdate),
                    }
                );
                foreach (var id in Query(context, update.Cluster).Skip(MaxPerCluster).Select(e => e.Id).ToList())
                {
                    context.Set<RollingUpdateEntity>().Where(e => e.Id == id).ExecuteDelete();
                }
            },
            CancellationToken.None
        );

    private static IQueryable<RollingUpdateEntity> Query(AppDbContext context, string cluster) =>
        context.Set<RollingUpdateEntity>().Where(e => e.Cluster == cluster).OrderByDescending(e => e.StartedAt);
}
