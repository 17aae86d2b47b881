using System.Data.Common;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores wall display tokens. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
public sealed class WallTokenStore(AppDb db, TimeProvider time) : IDelegatedAccess
{
    private const string SelectTokens = "SELECT id, name, owner, created_at, used_at, expires_at FROM wall_tokens";

    /// <summary>Matches the user's links. One without an owner counts for each administrator who can have created it.</summary>
    private const string IsOwned = """
        (owner = @user OR (owner IS NULL AND EXISTS (
            SELECT 1 FROM accounts
            WHERE accounts.name = @user AND accounts.role = 'Admin' AND accounts.created_at <= wall_tokens.created_at)))
        """;

    public Task<IReadOnlyList<WallTokenView>> ListWallTokensAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<WallTokenView>>(
            connection =>
                connection
                    .Query<WallTokenRow>($"{SelectTokens} ORDER BY created_at, name")
                    .ToList()
                    .ConvertAll(row => ToView(connection, row)),
            cancellationToken
        );

    /// <summary>Returns the token with this hash, even if it has expired.</summary>
    public Task<WallTokenView?> FindWallTokenAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                var row = connection.QueryFirstOrDefault<WallTokenRow>(
                    $"{SelectTokens} WHERE hash = @hash",
                    new { hash = (object)hash }
                );
                return row is null ? null : ToView(connection, row);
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
        db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    INSERT INTO wall_tokens (id, name, owner, hash, created_at, expires_at)
                    SELECT @Id, @Name, @Owner, @hash, @CreatedAt, @ExpiresAt
                    WHERE (SELECT count(*) FROM wall_tokens) < @maxTokens
                    """,
                    new
                    {
                        token.Id,
                        token.Name,
                        token.Owner,
                        hash = (object)hash,
                        token.CreatedAt,
                        token.ExpiresAt,
                        maxTokens,
                    }
                ) > 0,
            cancellationToken
        );

    /// <summary>Removes a token and its sessions. Returns false if it does not exist.</summary>
    public Task<bool> RemoveWallTokenAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("DELETE FROM wall_tokens WHERE id = @id", new { id }) > 0,
            cancellationToken
        );

    public Task SetOwnerAsync(Guid id, string owner, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE wall_tokens SET owner = @owner WHERE id = @id AND owner IS NULL",
                    new { id, owner }
                ),
            cancellationToken
        );

    internal static List<string> ListOwnedNames(SqliteConnection connection, string user) =>
        connection.Query<string>($"SELECT name FROM wall_tokens WHERE {IsOwned}", new { user }).ToList();

    internal static void DeleteOwned(SqliteConnection connection, string user) =>
        connection.Execute($"DELETE FROM wall_tokens WHERE {IsOwned}", new { user });

    internal static void Transfer(SqliteConnection connection, string user, string newOwner) =>
        connection.Execute($"UPDATE wall_tokens SET owner = @newOwner WHERE {IsOwned}", new { user, newOwner });

    void IAccountData.DeleteRows(SqliteConnection connection, string userName) => DeleteOwned(connection, userName);

    IReadOnlyList<string> IDelegatedAccess.RestrictRows(SqliteConnection connection, AccessChange change) =>
        change.Role >= AccountRole.Viewer && change.Scope is null
            ? []
            : Revoke(connection, change.User).ConvertAll(name => $"revoked the wall link {name}");

    /// <summary>Deletes the links whose owner is known to be this user, and returns their names.</summary>
    private static List<string> Revoke(SqliteConnection connection, string user) =>
        connection.Query<string>("DELETE FROM wall_tokens WHERE owner = @user RETURNING name", new { user }).ToList();

    private WallTokenView ToView(SqliteConnection connection, WallTokenRow row) =>
        new(row.Id, row.Name, row.CreatedAt, row.UsedAt, row.ExpiresAt)
        {
            Owner = row.Owner,
            IsSuspended = row.Owner is not null && !CanSeeAllClusters(AccountStore.Find(connection, row.Owner)),
        };

    private bool CanSeeAllClusters(Account? owner) =>
        owner is { Role: >= AccountRole.Viewer, Scope: null } && !owner.IsSignInOverdue(time.GetUtcNow());
}

internal sealed record WallTokenRow(
    Guid Id,
    string Name,
    string? Owner,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt,
    DateTimeOffset? ExpiresAt
);
