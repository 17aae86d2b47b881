using System.Text.Json;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Ups;

/// <summary>Stores the connections. Its methods throw <c>DbException</c> while the database is unavailable.</summary>
internal sealed class UpsStore(AppDb db)
{
    public async Task<List<UpsConnection>> ListAsync(CancellationToken cancellationToken)
    {
        var rows = await db.ReadAsync(context => context.Set<UpsEntity>().ToList(), cancellationToken);
        return rows.ConvertAll(row => JsonSerializer.Deserialize(row.Json, UpsJson.Default.UpsConnection)!);
    }

    public Task SaveAsync(UpsConnection connection, CancellationToken cancellationToken)
    {
        var json = JsonSerializer.Serialize(connection, UpsJson.Default.UpsConnection);
        var row = new UpsEntity { Key = connection.Key, Json = json };
        return db.WriteAsync(context => context.Upsert(row), cancellationToken);
    }

    public Task DeleteAsync(string key, CancellationToken cancellationToken) =>
        db.WriteAsync(context => context.Set<UpsEntity>().Where(e => e.Key == key).ExecuteDelete(), cancellationToken);
}
