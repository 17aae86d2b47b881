using Jarvis.Server.Auth.ApiKeys;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Auth;

public sealed partial class AuthStore
{
    internal const string KeyTables = """
        CREATE TABLE api_keys (
            id BLOB PRIMARY KEY, name TEXT NOT NULL UNIQUE, owner TEXT NOT NULL REFERENCES accounts (name) ON DELETE CASCADE, hash BLOB NOT NULL UNIQUE,
            rights TEXT NOT NULL, created_at INTEGER NOT NULL, used_at INTEGER, expires_at INTEGER) WITHOUT ROWID;
        CREATE INDEX api_keys_by_owner ON api_keys (owner);
        """;

    private const string KeyColumns = "id, name, owner, rights, created_at, used_at, expires_at";

    public Task<IReadOnlyList<ApiKey>> ListKeysAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<ApiKey>>(
            connection =>
            {
                using var command = Command(connection, $"SELECT {KeyColumns} FROM api_keys ORDER BY name");
                using var row = command.ExecuteReader();
                List<ApiKey> keys = [];
                while (row.Read())
                {
                    keys.Add(MapApiKey(row));
                }

                return keys;
            },
            cancellationToken
        );

    /// <summary>Returns the key with this hash, even if it has expired.</summary>
    public Task<ApiKey?> FindKeyAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = Command(
                    connection,
                    $"SELECT {KeyColumns} FROM api_keys WHERE hash = $hash",
                    ("$hash", hash)
                );
                using var row = command.ExecuteReader();
                return row.Read() ? MapApiKey(row) : null;
            },
            cancellationToken
        );

    /// <summary>Adds a key. Returns false if its name is taken or <paramref name="maxKeys"/> keys already exist.</summary>
    public Task<bool> AddKeyAsync(ApiKey key, byte[] hash, int maxKeys, CancellationToken cancellationToken) =>
        ExecuteAsync(
            """
            INSERT INTO api_keys (id, name, owner, hash, rights, created_at, expires_at)
            SELECT $id, $name, $owner, $hash, $rights, $created, $expires
            WHERE (SELECT count(*) FROM api_keys) < $most AND NOT EXISTS (SELECT 1 FROM api_keys WHERE name = $name)
            """,
            [
                ("$id", ToBlob(key.Id)),
                ("$name", key.Name),
                ("$owner", key.Owner),
                ("$hash", hash),
                ("$rights", key.Rights),
                ("$created", ToUnixMilliseconds(key.CreatedAt)),
                ("$expires", key.ExpiresAt is { } expiresAt ? ToUnixMilliseconds(expiresAt) : DBNull.Value),
                ("$most", maxKeys),
            ],
            cancellationToken
        );

    public Task SetKeyLastUsedAsync(Guid id, DateTimeOffset at, CancellationToken cancellationToken) =>
        ExecuteAsync(
            "UPDATE api_keys SET used_at = $at WHERE id = $id",
            [("$id", ToBlob(id)), ("$at", ToUnixMilliseconds(at))],
            cancellationToken
        );

    public Task<bool> RemoveKeyAsync(Guid id, CancellationToken cancellationToken) =>
        ExecuteAsync("DELETE FROM api_keys WHERE id = $id", [("$id", ToBlob(id))], cancellationToken);

    private static ApiKey MapApiKey(SqliteDataReader row) =>
        new(
            new Guid(row.GetFieldValue<byte[]>(0)),
            row.GetString(1),
            row.GetString(2),
            row.GetString(3),
            ReadTimestamp(row, 4),
            ReadNullableTimestamp(row, 5),
            ReadNullableTimestamp(row, 6)
        );
}
