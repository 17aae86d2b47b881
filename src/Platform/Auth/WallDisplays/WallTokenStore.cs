using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores wall display tokens. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class WallTokenStore(AppDb db, TimeProvider time) : IDelegatedAccess
{
    public Task<IReadOnlyList<WallTokenView>> ListWallTokensAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<WallTokenView>>(
            context =>
                context
                    .Set<WallTokenEntity>()
                    .OrderBy(e => e.CreatedAt)
                    .ThenBy(e => e.Name)
                    .ToList()
                    .ConvertAll(row => ToView(context, row)),
            cancellationToken
        );

    /// <summary>Returns the token with this hash, even if it has expired.</summary>
    public Task<WallTokenView?> FindWallTokenAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context.Set<WallTokenEntity>().SingleOrDefault(e => e.Hash == hash) is { } row
                    ? ToView(context, row)
                    : null,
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
                        Owner = token.Owner,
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

    public Task SetOwnerAsync(Guid id, string owner, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<WallTokenEntity>()
                    .Where(e => e.Id == id && e.Owner == null)
                    .ExecuteUpdate(s => s.SetProperty(e => e.Owner, owner)),
            cancellationToken
        );

    /// <summary>Returns the user's links. One without an owner counts for each administrator who can have created it.</summary>
    internal static IQueryable<WallTokenEntity> QueryOwned(AppDbContext context, string user)
    {
        var admins = context
            .Set<AccountEntity>()
            .Where(account => account.Name == user && account.Role == AccountRole.Admin);
        return context
            .Set<WallTokenEntity>()
            .Where(e => e.Owner == user || (e.Owner == null && admins.Any(admin => admin.CreatedAt <= e.CreatedAt)));
    }

    internal static void Transfer(AppDbContext context, string owner, string newOwner) =>
        QueryOwned(context, owner).ExecuteUpdate(s => s.SetProperty(e => e.Owner, newOwner));

    void IAccountData.DeleteRows(AppDbContext context, string userName) =>
        QueryOwned(context, userName).ExecuteDelete();

    IReadOnlyList<string> IDelegatedAccess.RestrictRows(AppDbContext context, AccessChange change)
    {
        if (change.Role >= AccountRole.Viewer && change.Scope is null)
        {
            return [];
        }

        var user = change.User;
        var owned = context.Set<WallTokenEntity>().Where(e => e.Owner == user);
        var names = owned.Select(e => e.Name).ToList();
        owned.ExecuteDelete();
        return names.ConvertAll(name => $"revoked the wall link {name}");
    }

    private WallTokenView ToView(AppDbContext context, WallTokenEntity row) =>
        new(row.Id, row.Name, row.CreatedAt, row.LastUsedAt, row.ExpiresAt)
        {
            Owner = row.Owner,
            IsSuspended = row.Owner is not null && !CanSeeAllClusters(AccountStore.Find(context, row.Owner)),
        };

    private bool CanSeeAllClusters(Account? owner) =>
        owner is { Role: >= AccountRole.Viewer, Scope: null } && !owner.IsSignInOverdue(time.GetUtcNow());
}
