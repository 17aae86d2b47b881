using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Clusters;

/// <summary>Stores each cluster's <see cref="GuestLedger"/>. Throws <see cref="DbException"/> while the database is unavailable.</summary>
internal sealed class VmidRecordStore(AppDb db) : IClusterData
{
    public string? Description => null;

    public bool IsDeletedOnAdd => true;

    public async Task<List<VmidRecord>> ListAsync(string cluster, CancellationToken cancellationToken)
    {
        var documents = await db.ReadAsync(
            connection =>
                connection
                    .Query<string>("SELECT document FROM vmid_records WHERE cluster = @cluster", new { cluster })
                    .ToList(),
            cancellationToken
        );
        return documents.ConvertAll(text => JsonSerializer.Deserialize(text, VmidRecordJson.Default.VmidRecord)!);
    }

    public Task SaveAsync(string cluster, List<VmidRecord> records, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var record in records)
                {
                    connection.Execute(
                        """
                        INSERT INTO vmid_records (cluster, vmid, document) VALUES (@cluster, @Vmid, @document)
                        ON CONFLICT (cluster, vmid) DO UPDATE SET document = @document
                        """,
                        new
                        {
                            cluster,
                            record.Vmid,
                            document = Serialize(record),
                        }
                    );
                }
            },
            cancellationToken
        );

    public void DeleteRows(SqliteConnection connection, string key) =>
        connection.Execute("DELETE FROM vmid_records WHERE cluster = @key", new { key });

    private static string Serialize(VmidRecord record) =>
        JsonSerializer.Serialize(record, VmidRecordJson.Default.VmidRecord);
}

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    UseStringEnumConverter = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(VmidRecord))]
internal sealed partial class VmidRecordJson : JsonSerializerContext;
