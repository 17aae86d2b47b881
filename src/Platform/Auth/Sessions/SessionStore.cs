using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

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
                context => context.Set<SessionEntity>().Where(e => e.ExpiresAt <= now).ExecuteDelete(),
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
            context =>
            {
                var row = new SessionEntity
                {
                    Id = session.Id,
                    UserName = session.Wall is null ? session.User : null,
                    WallTokenId = session.Wall?.Id,
                    Seed = session.Seed,
                    CreatedAt = session.CreatedAt,
                    Address = session.Address,
                    UserAgent = session.UserAgent,
                    SsoEndsAt = session.SsoEndsAt,
                    Generation = session.Generation,
                    RotatedAt = session.RotatedAt,
                    ExpiresAt = session.ExpiresAt,
                };
                context.Insert(row);
                RecordActivity(context, row);
            },
            cancellationToken
        );

    /// <summary>Stores the values that change when a session is renewed.</summary>
    public Task UpdateSessionAsync(StoredSession session, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (context.Find<SessionEntity>(session.Id) is not { } row)
                {
                    return;
                }

                row.Generation = session.Generation;
                row.RotatedAt = session.RotatedAt;
                row.ExpiresAt = session.ExpiresAt;
                context.Save(row);
                RecordActivity(context, row);
            },
            cancellationToken
        );

    public Task RemoveSessionsAsync(IReadOnlyCollection<Guid> sessions, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                foreach (var id in sessions)
                {
                    context.Set<SessionEntity>().Where(e => e.Id == id).ExecuteDelete();
                }
            },
            cancellationToken
        );

    private static void RecordActivity(AppDbContext context, SessionEntity session)
    {
        if (session.WallTokenId is { } tokenId)
        {
            context
                .Set<WallTokenEntity>()
                .Where(e => e.Id == tokenId)
                .ExecuteUpdate(s => s.SetProperty(e => e.LastUsedAt, session.RotatedAt));
        }
        else
        {
            context
                .Set<AccountEntity>()
                .Where(e => e.Name == session.UserName)
                .ExecuteUpdate(s => s.SetProperty(e => e.LastSeenAt, session.RotatedAt));
        }
    }

    private static IReadOnlyList<(StoredSession Session, AccountRole Role)> ReadSessions(AppDbContext context)
    {
        var rows =
            from session in context.Set<SessionEntity>()
            from account in context.Set<AccountEntity>().Where(e => e.Name == session.UserName).DefaultIfEmpty()
            from wall in context.Set<WallTokenEntity>().Where(e => e.Id == session.WallTokenId).DefaultIfEmpty()
            select new
            {
                Session = session,
                Role = (AccountRole?)account.Role,
                Wall = wall,
            };
        return
        [
            .. rows.AsEnumerable().Select(row => (ToSession(row.Session, row.Wall), row.Role ?? AccountRole.Viewer)),
        ];
    }

    private static StoredSession ToSession(SessionEntity row, WallTokenEntity? wall) =>
        new()
        {
            Id = row.Id,
            User = row.UserName ?? $"wall:{wall!.Name}",
            Seed = row.Seed,
            CreatedAt = row.CreatedAt,
            Address = row.Address,
            UserAgent = row.UserAgent,
            SsoEndsAt = row.SsoEndsAt,
            Generation = row.Generation,
            RotatedAt = row.RotatedAt,
            ExpiresAt = row.ExpiresAt,
            Wall = wall is null ? null : new(wall.Id, wall.ExpiresAt),
        };
}
