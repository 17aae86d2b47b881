using System.Data.Common;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Stores OAuth grants. Reads leave out expired grants. Every method throws <see cref="DbException"/> while the
/// database is unavailable.
/// </summary>
internal sealed class OAuthGrantStore(AppDb db, TimeProvider time)
{
    [Limit("Connected apps per user")]
    public const int MaxGrantsPerUser = 20;
    private const string SelectValid = "SELECT * FROM oauth_grants WHERE valid_until > @now";

    /// <summary>Lists the grants whose code has been redeemed.</summary>
    public Task<List<OAuthGrantRow>> ListActiveAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<OAuthGrantRow>(
                        $"{SelectValid} AND refresh_token_hash IS NOT NULL ORDER BY created_at",
                        new { now = time.GetUtcNow() }
                    )
                    .ToList(),
            cancellationToken
        );

    public Task<OAuthGrantRow?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<OAuthGrantRow>(
                    $"{SelectValid} AND id = @id",
                    new { now = time.GetUtcNow(), id }
                ),
            cancellationToken
        );

    public Task<OAuthGrantRow?> FindByCodeAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<OAuthGrantRow>(
                    $"{SelectValid} AND code_hash = @hash",
                    new { now = time.GetUtcNow(), hash = (object)hash }
                ),
            cancellationToken
        );

    public Task<OAuthGrantRow?> FindByRefreshFamilyAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<OAuthGrantRow>(
                    $"{SelectValid} AND refresh_family_hash = @hash",
                    new { now = time.GetUtcNow(), hash = (object)hash }
                ),
            cancellationToken
        );

    public Task<OAuthGrantRow?> FindByAccessTokenAsync(byte[] hash, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<OAuthGrantRow>(
                    $"{SelectValid} AND access_token_hash = @hash",
                    new { now = time.GetUtcNow(), hash = (object)hash }
                ),
            cancellationToken
        );

    /// <summary>Adds a pending grant and deletes expired grants. Returns false at the owner's limit.</summary>
    public Task<bool> AddAsync(OAuthGrantRow grant, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                connection.Execute("DELETE FROM oauth_grants WHERE valid_until <= @CreatedAt", new { grant.CreatedAt });
                if (ListOwned(connection, grant.Owner).Count >= MaxGrantsPerUser)
                {
                    return false;
                }

                connection.Execute(
                    """
                    INSERT INTO oauth_grants (id, client_id, name, owner, rights, created_at, expires_at, valid_until,
                        redirect_uri, code_challenge, code_hash)
                    VALUES (@Id, @ClientId, @Name, @Owner, @Rights, @CreatedAt, @ExpiresAt, @ValidUntil,
                        @RedirectUri, @CodeChallenge, @codeHash)
                    """,
                    new
                    {
                        grant.Id,
                        grant.ClientId,
                        grant.Name,
                        grant.Owner,
                        grant.Rights,
                        grant.CreatedAt,
                        grant.ExpiresAt,
                        grant.ValidUntil,
                        grant.RedirectUri,
                        grant.CodeChallenge,
                        codeHash = (object)grant.CodeHash,
                    }
                );
                connection.Execute(
                    "UPDATE oauth_clients SET was_authorized = 1 WHERE id = @ClientId",
                    new { grant.ClientId }
                );
                return true;
            },
            cancellationToken
        );

    /// <summary>
    /// Saves a grant's new tokens, if its stored refresh token hash is still <paramref name="expectedHash"/> (null for
    /// a pending grant). Of several concurrent requests, exactly one succeeds.
    /// </summary>
    public Task<bool> ReplaceTokensAsync(
        OAuthGrantRow grant,
        byte[]? expectedHash,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    UPDATE oauth_grants
                    SET access_token_hash = @accessHash, access_token_expires_at = @AccessTokenExpiresAt,
                        refresh_family_hash = @familyHash, refresh_token_hash = @refreshHash, valid_until = @ValidUntil
                    WHERE id = @Id AND valid_until > @now AND refresh_token_hash IS @expectedHash
                    """,
                    new
                    {
                        grant.Id,
                        accessHash = (object?)grant.AccessTokenHash,
                        grant.AccessTokenExpiresAt,
                        familyHash = (object?)grant.RefreshFamilyHash,
                        refreshHash = (object?)grant.RefreshTokenHash,
                        grant.ValidUntil,
                        now = time.GetUtcNow(),
                        expectedHash = (object?)expectedHash,
                    }
                ) > 0,
            cancellationToken
        );

    public Task SetLastUsedAsync(Guid id, DateTimeOffset at, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute("UPDATE oauth_grants SET last_used_at = @at WHERE id = @id", new { id, at }),
            cancellationToken
        );

    public Task<bool> RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("DELETE FROM oauth_grants WHERE id = @id", new { id }) > 0,
            cancellationToken
        );

    /// <summary>Includes the pending and the expired grants.</summary>
    public static List<OAuthGrantRow> ListOwned(SqliteConnection connection, string owner) =>
        connection.Query<OAuthGrantRow>("SELECT * FROM oauth_grants WHERE owner = @owner", new { owner }).ToList();

    public static void SetRights(SqliteConnection connection, Guid id, string rights) =>
        connection.Execute("UPDATE oauth_grants SET rights = @rights WHERE id = @id", new { id, rights });

    public static void DeleteOwned(SqliteConnection connection, string owner) =>
        connection.Execute("DELETE FROM oauth_grants WHERE owner = @owner", new { owner });
}
