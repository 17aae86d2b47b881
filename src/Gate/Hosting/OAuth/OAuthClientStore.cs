using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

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

    public Task<List<OAuthClientEntity>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<OAuthClientEntity>().OrderBy(e => e.Name).ToList(), cancellationToken);

    public Task<OAuthClientEntity?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<OAuthClientEntity>().SingleOrDefault(e => e.Id == id), cancellationToken);

    /// <summary>Adds an administrator's client. Returns false at the limit.</summary>
    public Task<bool> AddManualAsync(OAuthClientEntity client, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (context.Set<OAuthClientEntity>().Count(e => e.CreatedBy != null) >= MaxManualClients)
                {
                    return false;
                }

                context.Insert(client);
                return true;
            },
            cancellationToken
        );

    /// <summary>
    /// Adds a self-registered client. Returns false at a limit. Clients without a grant are evicted only to make room,
    /// because Home Assistant reuses its registration indefinitely.
    /// </summary>
    public Task<bool> AddSelfRegisteredAsync(OAuthClientEntity client, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var now = client.CreatedAt;
                // A registration can be in the future if the clock was set back.
                bool IsRecent(OAuthClientEntity other) => (now - other.CreatedAt).Duration() < RegistrationWindow;
                var clients = context.Set<OAuthClientEntity>().Where(e => e.CreatedBy == null).ToList();
                var recent = clients.Count(e => e.Address == client.Address && IsRecent(e));
                if (recent >= MaxRegistrationsPerAddress)
                {
                    return false;
                }

                var used = context
                    .Set<OAuthGrantEntity>()
                    .Where(e => e.ValidUntil > now)
                    .Select(e => e.ClientId)
                    .ToHashSet();
                var unused = clients.FindAll(e => !used.Contains(e.Id));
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

                    context.Set<OAuthClientEntity>().Where(e => e.Id == evicted.Id).ExecuteDelete();
                }

                context.Insert(client);
                return true;
            },
            cancellationToken
        );

    /// <summary>Deletes a client. Returns the grants that were deleted with it, or null if it does not exist.</summary>
    public Task<List<OAuthGrantEntity>?> RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var grants = context.Set<OAuthGrantEntity>().Where(e => e.ClientId == id).ToList();
                return context.Set<OAuthClientEntity>().Where(e => e.Id == id).ExecuteDelete() > 0 ? grants : null;
            },
            cancellationToken
        );
}
