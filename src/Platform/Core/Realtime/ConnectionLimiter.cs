using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Platform.Core;

/// <summary>Limits the connections of one hub, in total, per user and per session.</summary>
internal sealed class ConnectionLimiter(HubsOptions limits)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (string? Session, string? User)> _connections = new(StringComparer.Ordinal);

    // A user can open many sessions, so the limit per session alone does not leave room for others.
    private int MaxConnectionsPerUser => Math.Max(limits.MaxConnections / 2, limits.MaxConnectionsPerSession);

    /// <summary>Returns false if a limit is reached.</summary>
    public bool TryAcquire(HubCallerContext context) =>
        TryAcquire(context.ConnectionId, context.User?.FindFirst("sid")?.Value, context.User?.Identity?.Name);

    /// <summary>Returns false if a limit is reached.</summary>
    /// <param name="connectionId">The connection, which counts until <see cref="Release"/> is called.</param>
    /// <param name="session">The connection's session, if any.</param>
    /// <param name="user">The connection's user, if any.</param>
    public bool TryAcquire(string connectionId, string? session, string? user = null)
    {
        // Check and add atomically, because connections arrive concurrently.
        lock (_lock)
        {
            if (
                _connections.Count >= limits.MaxConnections
                || session is not null
                    && _connections.Values.Count(c => c.Session == session) >= limits.MaxConnectionsPerSession
                || user is not null && _connections.Values.Count(c => c.User == user) >= MaxConnectionsPerUser
            )
            {
                return false;
            }

            _connections[connectionId] = (session, user);
            return true;
        }
    }

    public void Release(string connectionId)
    {
        lock (_lock)
        {
            _connections.Remove(connectionId);
        }
    }
}
