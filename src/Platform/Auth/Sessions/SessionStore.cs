using System.Data.Common;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores sessions. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class SessionStore(AppDb db)
{
    /// <summary>Deletes expired sessions and returns the rest.</summary>
    public async Task<IReadOnlyList<(StoredSession Session, AccountRole Role)>> LoadActiveSessionsAsync(
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await db.WriteAsync(
                connection => connection.Execute("DELETE FROM sessions WHERE expires_at <= @now", new { now }),
                cancellationToken
            );
        }
        catch (DbException e) when (StorageFailure.IsDatabaseFull(e))
        {
            // A full disk must not sign users out. An expired session is refused when it is used.
        }

        return await ListSessionsAsync(cancellationToken);
    }

    /// <summary>Returns all stored sessions, each with its account's current role.</summary>
    public Task<IReadOnlyList<(StoredSession Session, AccountRole Role)>> ListSessionsAsync(
        CancellationToken cancellationToken
    ) => db.ReadAsync(ReadSessions, cancellationToken);

    public Task AddSessionAsync(StoredSession session, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                connection.Execute(
                    """
                    INSERT INTO sessions
                        (id, user, wall, seed, created_at, address, agent, sso_ends_at, generation, rotated_at, expires_at)
                    VALUES (@Id, @user, @wall, @seed, @CreatedAt, @Address, @UserAgent, @SsoEndsAt, @Generation,
                        @RotatedAt, @ExpiresAt)
                    """,
                    new
                    {
                        session.Id,
                        user = session.Wall is null ? session.User : null,
                        wall = session.Wall?.Id,
                        seed = (object)session.Seed,
                        session.CreatedAt,
                        session.Address,
                        session.UserAgent,
                        session.SsoEndsAt,
                        session.Generation,
                        session.RotatedAt,
                        session.ExpiresAt,
                    }
                );
                RecordActivity(connection, session);
            },
            cancellationToken
        );

    /// <summary>Stores the values that change when a session is renewed.</summary>
    public Task UpdateSessionAsync(StoredSession session, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var updated = connection.Execute(
                    "UPDATE sessions SET generation = @Generation, rotated_at = @RotatedAt, expires_at = @ExpiresAt WHERE id = @Id",
                    new
                    {
                        session.Id,
                        session.Generation,
                        session.RotatedAt,
                        session.ExpiresAt,
                    }
                );
                if (updated > 0)
                {
                    RecordActivity(connection, session);
                }
            },
            cancellationToken
        );

    public Task RemoveSessionsAsync(IReadOnlyCollection<Guid> sessions, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var id in sessions)
                {
                    connection.Execute("DELETE FROM sessions WHERE id = @id", new { id });
                }
            },
            cancellationToken
        );

    internal static void DeleteAll(SqliteConnection connection, string user) =>
        connection.Execute("DELETE FROM sessions WHERE user = @user", new { user });

    private static void RecordActivity(SqliteConnection connection, StoredSession session)
    {
        if (session.Wall is { } wall)
        {
            connection.Execute(
                "UPDATE wall_tokens SET used_at = @RotatedAt WHERE id = @Id",
                new { wall.Id, session.RotatedAt }
            );
        }
        else
        {
            connection.Execute(
                "UPDATE accounts SET seen_at = @RotatedAt WHERE name = @User",
                new { session.User, session.RotatedAt }
            );
        }
    }

    private static IReadOnlyList<(StoredSession Session, AccountRole Role)> ReadSessions(SqliteConnection connection)
    {
        var rows = connection.Query<SessionRow>(
            """
            SELECT sessions.*, accounts.role, wall_tokens.name AS wall_name, wall_tokens.expires_at AS wall_expires_at
            FROM sessions
            LEFT JOIN accounts ON accounts.name = sessions.user
            LEFT JOIN wall_tokens ON wall_tokens.id = sessions.wall
            """
        );
        return [.. rows.Select(row => (ToSession(row), row.Role ?? AccountRole.Viewer))];
    }

    private static StoredSession ToSession(SessionRow row) =>
        new()
        {
            Id = row.Id,
            User = row.User ?? $"wall:{row.WallName}",
            Seed = row.Seed,
            CreatedAt = row.CreatedAt,
            Address = row.Address,
            UserAgent = row.Agent,
            SsoEndsAt = row.SsoEndsAt,
            Generation = row.Generation,
            RotatedAt = row.RotatedAt,
            ExpiresAt = row.ExpiresAt,
            Wall = row.Wall is { } wall ? new(wall, row.WallExpiresAt) : null,
        };
}

/// <summary>A session of either a user, with the account's role, or a wall display, with its token.</summary>
internal sealed record SessionRow(
    Guid Id,
    string? User,
    AccountRole? Role,
    Guid? Wall,
    string? WallName,
    DateTimeOffset? WallExpiresAt,
    byte[] Seed,
    DateTimeOffset CreatedAt,
    string Address,
    string Agent,
    DateTimeOffset? SsoEndsAt,
    int Generation,
    DateTimeOffset RotatedAt,
    DateTimeOffset ExpiresAt
);
