using System.Data.Common;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores API keys. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class ApiKeyStore(AppDb db)
{
    private const string SelectKeys = "SELECT id, name, owner, rights, created_at, used_at, expires_at FROM api_keys";

    public Task<IReadOnlyList<ApiKey>> ListKeysAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<ApiKey>>(List, cancellationToken);

    /// <summary>Returns the key with this hash, even if it has expired.</summary>
    public Task<ApiKey?> FindKeyAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<ApiKey>($"{SelectKeys} WHERE hash = @hash", new { hash = (object)hash }),
            cancellationToken
        );

    /// <summary>Adds a key. Returns false if its name is taken or <paramref name="maxKeys"/> keys already exist.</summary>
    public Task<bool> AddKeyAsync(ApiKey key, byte[] hash, int maxKeys, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    INSERT INTO api_keys (id, name, owner, hash, rights, created_at, expires_at)
                    SELECT @Id, @Name, @Owner, @hash, @Rights, @CreatedAt, @ExpiresAt
                    WHERE (SELECT count(*) FROM api_keys) < @maxKeys
                        AND NOT EXISTS (SELECT 1 FROM api_keys WHERE name = @Name)
                    """,
                    new
                    {
                        key.Id,
                        key.Name,
                        key.Owner,
                        hash = (object)hash,
                        key.Rights,
                        key.CreatedAt,
                        key.ExpiresAt,
                        maxKeys,
                    }
                ) > 0,
            cancellationToken
        );

    public Task SetKeyLastUsedAsync(Guid id, DateTimeOffset at, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("UPDATE api_keys SET used_at = @at WHERE id = @id", new { id, at }),
            cancellationToken
        );

    /// <summary>
    /// Changes the permissions of all keys in one transaction, so that it cannot undo a concurrent restriction. The
    /// function returns null for a key that stays the same.
    /// </summary>
    public Task UpdateRightsAsync(Func<ApiKey, string?> getRights, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var key in List(connection))
                {
                    if (getRights(key) is { } rights)
                    {
                        SetRights(connection, key.Id, rights);
                    }
                }
            },
            cancellationToken
        );

    public Task<bool> RemoveKeyAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("DELETE FROM api_keys WHERE id = @id", new { id }) > 0,
            cancellationToken
        );

    internal static List<ApiKey> ListOwned(SqliteConnection connection, string owner) =>
        connection.Query<ApiKey>($"{SelectKeys} WHERE owner = @owner", new { owner }).ToList();

    internal static void SetRights(SqliteConnection connection, Guid id, string rights) =>
        connection.Execute("UPDATE api_keys SET rights = @rights WHERE id = @id", new { id, rights });

    internal static void DeleteOwned(SqliteConnection connection, string owner) =>
        connection.Execute("DELETE FROM api_keys WHERE owner = @owner", new { owner });

    private static List<ApiKey> List(SqliteConnection connection) =>
        connection.Query<ApiKey>($"{SelectKeys} ORDER BY name").ToList();
}
