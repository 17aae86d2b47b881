using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Messaging;

/// <summary>Stores the IDs of the updates of linked users, so that none is handled twice.</summary>
internal sealed class HandledUpdateStore(AppDb db, TimeProvider time)
{
    /// <summary>Longer than a service keeps an unconfirmed update, which is one day for Telegram.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromDays(2);

    public static void DeleteAll(SqliteConnection connection) => connection.Execute("DELETE FROM messenger_updates");

    /// <summary>Records an update before it is handled. Returns false if it was received before.</summary>
    public Task<bool> TryClaimAsync(string updateId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var now = time.GetUtcNow();
                connection.Execute(
                    "DELETE FROM messenger_updates WHERE received_at < @cutoff",
                    new { cutoff = now - Retention }
                );
                var inserted = connection.Execute(
                    "INSERT INTO messenger_updates (id, received_at) VALUES (@updateId, @now) ON CONFLICT DO NOTHING",
                    new { updateId, now }
                );
                return inserted > 0;
            },
            cancellationToken
        );
}
