using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Tests;

internal static class AppDbExtensions
{
    /// <summary>Writes through the server's own connection, to damage data or to inject a failure.</summary>
    public static Task WriteSqlAsync(
        this AppDb db,
        Action<SqliteConnection> write,
        CancellationToken cancellationToken
    ) => db.WriteAsync(context => write((SqliteConnection)context.Database.GetDbConnection()), cancellationToken);
}
