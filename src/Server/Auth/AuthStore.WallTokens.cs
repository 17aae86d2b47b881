using Jarvis.Server.Auth.WallDisplays;

namespace Jarvis.Server.Auth;

public sealed partial class AuthStore
{
    public Task<IReadOnlyList<WallTokenView>> ListWallTokensAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<WallTokenView>>(
            connection =>
            {
                using var command = Command(
                    connection,
                    "SELECT id, name, created_at, used_at, expires_at FROM wall_tokens ORDER BY created_at, name"
                );
                using var row = command.ExecuteReader();
                List<WallTokenView> tokens = [];
                while (row.Read())
                {
                    tokens.Add(
                        new(
                            new Guid(row.GetFieldValue<byte[]>(0)),
                            row.GetString(1),
                            ReadTimestamp(row, 2),
                            ReadNullableTimestamp(row, 3),
                            ReadNullableTimestamp(row, 4)
                        )
                    );
                }

                return tokens;
            },
            cancellationToken
        );

    /// <summary>Returns the token with this hash, even if it has expired.</summary>
    public Task<WallTokenView?> FindWallTokenAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = Command(
                    connection,
                    "SELECT id, name, created_at, used_at, expires_at FROM wall_tokens WHERE hash = $hash",
                    ("$hash", hash)
                );
                using var row = command.ExecuteReader();
                return row.Read()
                    ? new WallTokenView(
                        new Guid(row.GetFieldValue<byte[]>(0)),
                        row.GetString(1),
                        ReadTimestamp(row, 2),
                        ReadNullableTimestamp(row, 3),
                        ReadNullableTimestamp(row, 4)
                    )
                    : null;
            },
            cancellationToken
        );

    /// <summary>Adds a token. Returns false if <paramref name="maxTokens"/> tokens already exist.</summary>
    public Task<bool> AddWallTokenAsync(
        WallTokenView token,
        byte[] hash,
        int maxTokens,
        CancellationToken cancellationToken
    ) =>
        ExecuteAsync(
            """
            INSERT INTO wall_tokens (id, name, hash, created_at, expires_at)
            SELECT $id, $name, $hash, $created, $expires WHERE (SELECT count(*) FROM wall_tokens) < $most
            """,
            [
                ("$id", ToBlob(token.Id)),
                ("$name", token.Name),
                ("$hash", hash),
                ("$created", ToUnixMilliseconds(token.CreatedAt)),
                ("$expires", token.ExpiresAt is { } expiresAt ? ToUnixMilliseconds(expiresAt) : DBNull.Value),
                ("$most", maxTokens),
            ],
            cancellationToken
        );

    /// <summary>Removes a token and its sessions. Returns false if it does not exist.</summary>
    public Task<bool> RemoveWallTokenAsync(Guid id, CancellationToken cancellationToken) =>
        ExecuteAsync("DELETE FROM wall_tokens WHERE id = $id", [("$id", ToBlob(id))], cancellationToken);
}
