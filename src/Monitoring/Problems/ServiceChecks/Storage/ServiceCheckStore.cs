using System.Text.Json;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Monitoring.Problems;

/// <summary>Stores the definitions of service checks.</summary>
internal sealed class ServiceCheckStore(AppDb db)
{
    public Task<List<ServiceCheck>> ReadAllAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => context.Set<ServiceCheckEntity>().AsEnumerable().Select(ToCheck).ToList(),
            cancellationToken
        );

    public Task SaveAsync(ServiceCheck check, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Upsert(
                    new ServiceCheckEntity
                    {
                        Id = check.Id,
                        Cluster = check.Cluster,
                        Vmid = check.Vmid,
                        Settings = JsonSerializer.Serialize(
                            check.Settings,
                            ServiceChecksJson.Default.ServiceCheckSettings
                        ),
                    }
                ),
            cancellationToken
        );

    /// <summary>Deletes checks with their history.</summary>
    public Task DeleteAsync(List<string> ids, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Delete(context, ids), cancellationToken);

    public static void DeleteCluster(AppDbContext context, string key) =>
        Delete(context, [.. context.Set<ServiceCheckEntity>().Where(e => e.Cluster == key).Select(e => e.Id)]);

    private static void Delete(AppDbContext context, List<string> ids)
    {
        context.Set<ServiceCheckEntity>().Where(e => ids.Contains(e.Id)).ExecuteDelete();
        context.Set<ServiceCheckHourEntity>().Where(e => ids.Contains(e.CheckId)).ExecuteDelete();
        context.Set<ServiceCheckChangeEntity>().Where(e => ids.Contains(e.CheckId)).ExecuteDelete();
    }

    private static ServiceCheck ToCheck(ServiceCheckEntity row) =>
        new(
            row.Id,
            row.Cluster,
            row.Vmid,
            JsonSerializer.Deserialize(row.Settings, ServiceChecksJson.Default.ServiceCheckSettings)!
        );
}
