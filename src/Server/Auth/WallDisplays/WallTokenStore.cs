using System.Data.Common;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Auth.WallDisplays;

/// <summary>
/// Stores wall display tokens. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class WallTokenStore(AppDb db)
{
    public Task<IReadOnlyList<WallTokenView>> ListWallTokensAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<WallTokenView>>(
            context =>
                context
                    .Set<WallTokenEntity>()
                    .OrderBy(e => e.CreatedAt)
                    .ThenBy(e => e.Name)
                    .ToList()
                    .ConvertAll(ToView),
            cancellationToken
        );

    /// <summary>Returns the token with this hash, even if it has expired.</summary>
    public Task<WallTokenView?> FindWallTokenAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context.Set<WallTokenEntity>().SingleOrDefault(e => e.Hash == hash) is { } row ? ToView(row) : null,
            cancellationToken
        );

    /// <summary>Adds a token. Returns false if <paramref name="maxTokens"/> tokens already exist.</summary>
    public Task<bool> AddWallTokenAsync(
        WallTokenView token,
        byte[] hash,
        int maxTokens,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                if (context.Set<WallTokenEntity>().Count() >= maxTokens)
                {
                    return false;
                }

                context.Insert(
                    new WallTokenEntity
                    {
                        Id = token.Id,
                        Name = token.Name,
                        Hash = hash,
                        CreatedAt = token.CreatedAt,
                        ExpiresAt = token.ExpiresAt,
                    }
                );
                return true;
            },
            cancellationToken
        );

    /// <summary>Removes a token and its sessions. Returns false if it does not exist.</summary>
    public Task<bool> RemoveWallTokenAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<WallTokenEntity>().Where(e => e.Id == id).ExecuteDelete() > 0,
            cancellationToken
        );

    private static WallTokenView ToView(WallTokenEntity row) =>
        new(row.Id, row.Name, row.CreatedAt, row.LastUsedAt, row.ExpiresAt);
}
