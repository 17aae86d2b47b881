using Jarvis.Server.Auth.Accounts;
using Jarvis.Server.Auth.Sessions;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Auth;

public sealed partial class AuthStore
{
    /// <summary>Deletes expired sessions and returns the rest.</summary>
    public async Task<IReadOnlyList<(StoredSession Session, Role Role)>> LoadActiveSessionsAsync(
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        await db.WriteAsync(
            Statement("DELETE FROM sessions WHERE expires_at <= $at", ("$at", ToUnixMilliseconds(now))),
            cancellationToken
        );
        return await ListSessionsAsync(cancellationToken);
    }

    /// <summary>Returns all stored sessions, each with its account's current role.</summary>
    public Task<IReadOnlyList<(StoredSession Session, Role Role)>> ListSessionsAsync(
        CancellationToken cancellationToken
    ) => db.ReadAsync(ReadSessions, cancellationToken);

    public Task AddSessionAsync(StoredSession session, CancellationToken cancellationToken) =>
        db.WriteAsync(
            Statement(
                """
                INSERT INTO sessions (id, user, wall, seed, created_at, address, agent, generation, rotated_at, expires_at)
                VALUES ($id, $user, $wall, $seed, $created, $address, $agent, $generation, $rotated, $expires);
                UPDATE accounts SET seen_at = $rotated WHERE name = $user;
                UPDATE wall_tokens SET used_at = $rotated WHERE id = $wall
                """,
                ("$id", ToBlob(session.Id)),
                ("$user", session.Wall is null ? session.User : DBNull.Value),
                ("$wall", session.Wall is { } wall ? ToBlob(wall.Id) : DBNull.Value),
                ("$seed", session.Seed),
                ("$created", ToUnixMilliseconds(session.CreatedAt)),
                ("$address", session.Address),
                ("$agent", session.UserAgent),
                ("$generation", session.Generation),
                ("$rotated", ToUnixMilliseconds(session.RotatedAt)),
                ("$expires", ToUnixMilliseconds(session.ExpiresAt))
            ),
            cancellationToken
        );

    /// <summary>Stores the values that change when a session is renewed.</summary>
    public Task UpdateSessionAsync(StoredSession session, CancellationToken cancellationToken) =>
        db.WriteAsync(
            Statement(
                """
                UPDATE sessions SET generation = $generation, rotated_at = $rotated, expires_at = $expires WHERE id = $id;
                UPDATE accounts SET seen_at = $rotated WHERE name = (SELECT user FROM sessions WHERE id = $id);
                UPDATE wall_tokens SET used_at = $rotated WHERE id = (SELECT wall FROM sessions WHERE id = $id)
                """,
                ("$id", ToBlob(session.Id)),
                ("$generation", session.Generation),
                ("$rotated", ToUnixMilliseconds(session.RotatedAt)),
                ("$expires", ToUnixMilliseconds(session.ExpiresAt))
            ),
            cancellationToken
        );

    public Task RemoveSessionsAsync(IReadOnlyCollection<Guid> sessions, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                using var command = Command(
                    connection,
                    "DELETE FROM sessions WHERE id = $id",
                    ("$id", Array.Empty<byte>())
                );
                foreach (var id in sessions)
                {
                    command.Parameters[0].Value = ToBlob(id);
                    command.ExecuteNonQuery();
                }
            },
            cancellationToken
        );

    private static IReadOnlyList<(StoredSession Session, Role Role)> ReadSessions(SqliteConnection connection)
    {
        using var command = Command(
            connection,
            """
            SELECT s.id, coalesce(s.user, 'wall:' || w.name), s.seed, s.created_at, s.address, s.agent, s.generation, s.rotated_at, s.expires_at,
                coalesce(a.role, 'Viewer'), w.id, w.expires_at
            FROM sessions s LEFT JOIN accounts a ON a.name = s.user LEFT JOIN wall_tokens w ON w.id = s.wall
            """
        );
        using var row = command.ExecuteReader();
        List<(StoredSession, Role)> sessions = [];
        while (row.Read())
        {
            var session = new StoredSession
            {
                Id = new Guid(row.GetFieldValue<byte[]>(0)),
                User = row.GetString(1),
                Seed = row.GetFieldValue<byte[]>(2),
                CreatedAt = ReadTimestamp(row, 3),
                Address = row.GetString(4),
                UserAgent = row.GetString(5),
                Generation = row.GetInt32(6),
                RotatedAt = ReadTimestamp(row, 7),
                ExpiresAt = ReadTimestamp(row, 8),
                Wall = row.IsDBNull(10)
                    ? null
                    : new(new Guid(row.GetFieldValue<byte[]>(10)), ReadNullableTimestamp(row, 11)),
            };
            sessions.Add((session, Enum.Parse<Role>(row.GetString(9))));
        }

        return sessions;
    }
}
