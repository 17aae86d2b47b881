using System.Data.Common;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Stores OAuth clients and enforces their limits. Every method throws <see cref="DbException"/> while the database is
/// unavailable.
/// </summary>
internal sealed class OAuthClientStore(AppDb db)
{
    [Limit("OAuth clients that administrators can add")]
    public const int MaxManualClients = 50;

    [Limit("Self-registered OAuth clients that no user has connected")]
    public const int MaxUnusedClients = 100;

    [Limit("Registrations of OAuth clients per hour, for each IPv4 address or IPv6 /64 network")]
    public const int MaxRegistrationsPerAddress = 10;

    /// <summary>The period of the limit per address. A new client is also safe from eviction for this long.</summary>
    public static readonly TimeSpan RegistrationWindow = TimeSpan.FromHours(1);

    public Task<List<OAuthClientRow>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection => connection.Query<OAuthClientRow>("SELECT * FROM oauth_clients ORDER BY name").ToList(),
            cancellationToken
        );

    public Task<OAuthClientRow?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<OAuthClientRow>(
                    "SELECT * FROM oauth_clients WHERE id = @id",
                    new { id }
                ),
            cancellationToken
        );

    /// <summary>Adds an administrator's client. Returns false at the limit.</summary>
    public Task<bool> AddManualAsync(OAuthClientRow client, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var count = connection.ExecuteScalar<int>(
                    "SELECT count(*) FROM oauth_clients WHERE created_by IS NOT NULL"
                );
                if (count >= MaxManualClients)
                {
                    return false;
                }

                Insert(connection, client);
                return true;
            },
            cancellationToken
        );

    /// <summary>
    /// Adds a self-registered client. Returns false at a limit. Clients without a grant are evicted only to make room,
    /// because Home Assistant reuses its registration indefinitely.
    /// </summary>
    public Task<bool> AddSelfRegisteredAsync(OAuthClientRow client, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var now = client.CreatedAt;
                // A registration can be in the future if the clock was set back.
                bool IsRecent(OAuthClientRow other) => (now - other.CreatedAt).Duration() < RegistrationWindow;
                var clients = connection.Query<OAuthClientRow>("SELECT * FROM oauth_clients WHERE created_by IS NULL");
                var recent = clients.Count(e => e.Address == client.Address && IsRecent(e));
                if (recent >= MaxRegistrationsPerAddress)
                {
                    return false;
                }

                var unused = connection
                    .Query<OAuthClientRow>(
                        """
                        SELECT * FROM oauth_clients
                        WHERE created_by IS NULL AND id NOT IN (SELECT client_id FROM oauth_grants WHERE valid_until > @now)
                        """,
                        new { now }
                    )
                    .ToList();
                if (unused.Count >= MaxUnusedClients)
                {
                    var evicted = unused
                        .Where(e => !IsRecent(e))
                        .OrderBy(e => e.WasAuthorized)
                        .ThenBy(e => e.CreatedAt)
                        .FirstOrDefault();
                    if (evicted is null)
                    {
                        return false;
                    }

                    Delete(connection, evicted.Id);
                }

                Insert(connection, client);
                return true;
            },
            cancellationToken
        );

    /// <summary>Deletes a client. Returns the grants that were deleted with it, or null if it does not exist.</summary>
    public Task<List<OAuthGrantRow>?> RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var grants = connection
                    .Query<OAuthGrantRow>("SELECT * FROM oauth_grants WHERE client_id = @id", new { id })
                    .ToList();
                return Delete(connection, id) ? grants : null;
            },
            cancellationToken
        );

    private static bool Delete(SqliteConnection connection, Guid id) =>
        connection.Execute("DELETE FROM oauth_clients WHERE id = @id", new { id }) > 0;

    private static void Insert(SqliteConnection connection, OAuthClientRow client) =>
        connection.Execute(
            """
            INSERT INTO oauth_clients
                (id, name, redirect_uris, secret_hash, require_pkce, created_by, address, created_at, was_authorized)
            VALUES (@Id, @Name, @RedirectUris, @secretHash, @RequirePkce, @CreatedBy, @Address, @CreatedAt, @WasAuthorized)
            """,
            new
            {
                client.Id,
                client.Name,
                client.RedirectUris,
                secretHash = (object?)client.SecretHash,
                client.RequirePkce,
                client.CreatedBy,
                client.Address,
                client.CreatedAt,
                client.WasAuthorized,
            }
        );
}
