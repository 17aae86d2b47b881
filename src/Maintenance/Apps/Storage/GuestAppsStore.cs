using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Maintenance.Apps;

/// <summary>Stores the apps of each guest, so that the list and its failed services survive a restart.</summary>
internal sealed class GuestAppsStore(AppDb db)
{
    public async Task<IReadOnlyList<GuestAppRecord>> LoadAsync(CancellationToken cancellationToken) =>
        [
            .. from row in await db.ReadAsync(context => context.Set<GuestAppsEntity>().ToList(), cancellationToken)
            let stored = AppJson.Deserialize<StoredApps>(row.Json)
            where stored?.Apps is not null
            select new GuestAppRecord(row.Cluster, row.Vmid, stored.GuestName, stored.GuestType)
            {
                Identity = stored.Identity,
                Address = stored.Address,
                Apps = stored.Apps,
            },
        ];

    /// <summary>Returns the stored form, which has no time and so changes only with the apps.</summary>
    public static string Serialize(GuestAppRecord record) =>
        AppJson.Serialize(
            new StoredApps(record.GuestName, record.GuestType, record.Identity, record.Address, record.Apps)
        );

    public Task SaveAsync(string cluster, int vmid, string json, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Upsert(
                    new GuestAppsEntity
                    {
                        Cluster = cluster,
                        Vmid = vmid,
                        Json = json,
                    }
                ),
            cancellationToken
        );

    public Task DeleteAsync(string cluster, List<int> vmids, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<GuestAppsEntity>()
                    .Where(e => e.Cluster == cluster && vmids.Contains(e.Vmid))
                    .ExecuteDelete(),
            cancellationToken
        );

    public static void DeleteRows(AppDbContext context, string cluster) =>
        context.Set<GuestAppsEntity>().Where(e => e.Cluster == cluster).ExecuteDelete();

    private sealed record StoredApps(
        string GuestName,
        GuestType GuestType,
        string? Identity,
        string? Address,
        IReadOnlyList<GuestApp> Apps
    );
}
