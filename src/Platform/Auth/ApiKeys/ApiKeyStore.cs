using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores API keys. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class ApiKeyStore(AppDb db)
{
    public Task<IReadOnlyList<ApiKey>> ListKeysAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<ApiKey>>(
            context => context.Set<ApiKeyEntity>().OrderBy(e => e.Name).ToList().ConvertAll(ToApiKey),
            cancellationToken
        );

    /// <summary>Returns the key with this hash, even if it has expired.</summary>
    public Task<ApiKey?> FindKeyAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context.Set<ApiKeyEntity>().SingleOrDefault(e => e.Hash == hash) is { } row ? ToApiKey(row) : null,
            cancellationToken
        );

    /// <summary>Adds a key. Returns false if its name is taken or <paramref name="maxKeys"/> keys already exist.</summary>
    public Task<bool> AddKeyAsync(ApiKey key, byte[] hash, int maxKeys, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var keys = context.Set<ApiKeyEntity>();
                if (keys.Count() >= maxKeys || keys.Any(e => e.Name == key.Name))
                {
                    return false;
                }

                context.Insert(
                    new ApiKeyEntity
                    {
                        Id = key.Id,
                        Name = key.Name,
                        Owner = key.Owner,
                        Hash = hash,
                        Rights = key.Rights,
                        CreatedAt = key.CreatedAt,
                        ExpiresAt = key.ExpiresAt,
                    }
                );
                return true;
            },
            cancellationToken
        );

    public Task SetKeyLastUsedAsync(Guid id, DateTimeOffset at, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ApiKeyEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(s => s.SetProperty(e => e.LastUsedAt, at)),
            cancellationToken
        );

    public Task SetRightsAsync(Guid id, string rights, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ApiKeyEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(s => s.SetProperty(e => e.Rights, rights)),
            cancellationToken
        );

    public Task<bool> RemoveKeyAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<ApiKeyEntity>().Where(e => e.Id == id).ExecuteDelete() > 0,
            cancellationToken
        );

    private static ApiKey ToApiKey(ApiKeyEntity row) =>
        new(row.Id, row.Name, row.Owner, row.Rights, row.CreatedAt, row.LastUsedAt, row.ExpiresAt);
}
