using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Maintenance.Power;

/// <summary>Stores the connections. Its methods throw <c>DbException</c> while the database is unavailable.</summary>
internal sealed class UpsStore(AppDb db)
{
    private const string MemoryProperty = "memory";

    public async Task<List<(UpsConnection Connection, UpsMemory Memory)>> ListAsync(CancellationToken cancellationToken)
    {
        var rows = await db.ReadAsync(context => context.Set<UpsEntity>().ToList(), cancellationToken);
        return rows.ConvertAll(row =>
        {
            var json = JsonNode.Parse(row.Json)!;
            var memory = json[MemoryProperty].Deserialize(UpsJson.Default.UpsMemory);
            return (json.Deserialize(UpsJson.Default.UpsConnection)!, memory ?? UpsMemory.Empty);
        });
    }

    public Task SaveAsync(UpsConnection connection, UpsMemory memory, CancellationToken cancellationToken)
    {
        var row = new UpsEntity { Key = connection.Key, Json = Serialize(connection, memory) };
        return db.WriteAsync(context => context.Upsert(row), cancellationToken);
    }

    public Task DeleteAsync(string key, CancellationToken cancellationToken) =>
        db.WriteAsync(context => context.Set<UpsEntity>().Where(e => e.Key == key).ExecuteDelete(), cancellationToken);

    private static string Serialize(UpsConnection connection, UpsMemory memory)
    {
        var json = JsonSerializer.SerializeToNode(connection, UpsJson.Default.UpsConnection)!;
        json[MemoryProperty] = JsonSerializer.SerializeToNode(memory, UpsJson.Default.UpsMemory);
        return json.ToJsonString();
    }
}
