using System.Data.Common;
using System.Linq.Expressions;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Stores OAuth grants. Expired grants are never returned. Every method throws <see cref="DbException"/> while the
/// database is unavailable.
/// </summary>
internal sealed class OAuthGrantStore(AppDb db, TimeProvider time)
{
    [Limit("Connected apps per user")]
    public const int MaxGrantsPerUser = 20;

    /// <summary>Lists the grants whose code has been redeemed.</summary>
    public Task<List<OAuthGrantEntity>> ListActiveAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => QueryValid(context).Where(e => e.RefreshTokenHash != null).OrderBy(e => e.CreatedAt).ToList(),
            cancellationToken
        );

    public Task<OAuthGrantEntity?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        FindWhereAsync(e => e.Id == id, cancellationToken);

    public Task<OAuthGrantEntity?> FindByCodeAsync(byte[] hash, CancellationToken cancellationToken) =>
        FindWhereAsync(e => e.CodeHash == hash, cancellationToken);

    public Task<OAuthGrantEntity?> FindByRefreshFamilyAsync(byte[] hash, CancellationToken cancellationToken) =>
        FindWhereAsync(e => e.RefreshFamilyHash == hash, cancellationToken);

    public Task<OAuthGrantEntity?> FindByAccessTokenAsync(byte[] hash, CancellationToken cancellationToken) =>
        FindWhereAsync(e => e.AccessTokenHash == hash, cancellationToken);

    /// <summary>Adds a pending grant and deletes expired grants. Returns false at the owner's limit.</summary>
    public Task<bool> AddAsync(OAuthGrantEntity grant, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var grants = context.Set<OAuthGrantEntity>();
                grants.Where(e => e.ValidUntil <= grant.CreatedAt).ExecuteDelete();
                if (grants.Count(e => e.Owner == grant.Owner) >= MaxGrantsPerUser)
                {
                    return false;
                }

                context.Insert(grant);
                context
                    .Set<OAuthClientEntity>()
                    .Where(e => e.Id == grant.ClientId)
                    .ExecuteUpdate(s => s.SetProperty(e => e.WasAuthorized, true));
                return true;
            },
            cancellationToken
        );

    /// <summary>
    /// Saves a grant's new tokens, if its stored refresh token hash is still <paramref name="expectedHash"/> (null for
    /// a pending grant). Of several concurrent requests, exactly one succeeds.
    /// </summary>
    public Task<bool> ReplaceTokensAsync(
        OAuthGrantEntity grant,
        byte[]? expectedHash,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                var stored = QueryValid(context).SingleOrDefault(e => e.Id == grant.Id);
                if (stored is null || !stored.RefreshTokenHash.AsSpan().SequenceEqual(expectedHash))
                {
                    return false;
                }

                // The owner's role can have been lowered since the grant was read.
                grant.Rights = stored.Rights;
                context.Save(grant);
                return true;
            },
            cancellationToken
        );

    public Task SetLastUsedAsync(Guid id, DateTimeOffset at, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<OAuthGrantEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(s => s.SetProperty(e => e.LastUsedAt, at)),
            cancellationToken
        );

    public Task<bool> RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<OAuthGrantEntity>().Where(e => e.Id == id).ExecuteDelete() > 0,
            cancellationToken
        );

    private Task<OAuthGrantEntity?> FindWhereAsync(
        Expression<Func<OAuthGrantEntity, bool>> predicate,
        CancellationToken cancellationToken
    ) => db.ReadAsync(context => QueryValid(context).SingleOrDefault(predicate), cancellationToken);

    private IQueryable<OAuthGrantEntity> QueryValid(AppDbContext context)
    {
        var now = time.GetUtcNow();
        return context.Set<OAuthGrantEntity>().Where(e => e.ValidUntil > now);
    }
}
