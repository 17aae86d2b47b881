using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.Clusters;

/// <summary>Stores each cluster's <see cref="GuestLedger"/>. Throws <see cref="DbException"/> while the database is unavailable.</summary>
internal sealed class VmidRecordStore(AppDb db) : IClusterData
{
    public string? Description => null;

    public bool IsDeletedOnAdd => true;

    public async Task<List<VmidRecord>> ListAsync(string cluster, CancellationToken cancellationToken)
    {
        var documents = await db.ReadAsync(
            context => Select(context, cluster).Select(e => e.Document).ToList(),
            cancellationToken
        );
        return documents.ConvertAll(text => JsonSerializer.Deserialize(text, VmidRecordJson.Default.VmidRecord)!);
    }

    public Task SaveAsync(string cluster, List<VmidRecord> records, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var vmids = records.ConvertAll(record => record.Vmid);
                Select(context, cluster).Where(e => EF.Parameter(vmids).Contains(e.Vmid)).ExecuteDelete();
                context.AddRange(
                    records.Select(record => new VmidRecordEntity
                    {
                        Cluster = cluster,
                        Vmid = record.Vmid,
                        Document = JsonSerializer.Serialize(record, VmidRecordJson.Default.VmidRecord),
                    })
                );
            },
            cancellationToken
        );

    public void DeleteRows(AppDbContext context, string key) => Select(context, key).ExecuteDelete();

    private static IQueryable<VmidRecordEntity> Select(AppDbContext context, string cluster) =>
        context.Set<VmidRecordEntity>().Where(e => e.Cluster == cluster);
}

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    UseStringEnumConverter = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(VmidRecord))]
internal sealed partial class VmidRecordJson : JsonSerializerContext;
