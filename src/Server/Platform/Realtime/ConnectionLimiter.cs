using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Platform.Realtime;

/// <summary>Limits the connections of one hub, in total and per session.</summary>
internal sealed class ConnectionLimiter(HubsOptions limits)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, string?> _sessionByConnection = new(StringComparer.Ordinal);

    /// <summary>Returns false if a limit is reached.</summary>
    public bool TryAcquire(HubCallerContext context) =>
        TryAcquire(context.ConnectionId, context.User?.FindFirst("sid")?.Value);

    /// <summary>Returns false if a limit is reached.</summary>
    /// <param name="connectionId">The connection, which counts until <see cref="Release"/> is called.</param>
    /// <param name="session">The connection's session, if any.</param>
    public bool TryAcquire(string connectionId, string? session)
    {
        // Check and add atomically, because connections arrive concurrently.
        lock (_lock)
        {
            if (
                _sessionByConnection.Count >= limits.MaxConnections
                || session is not null
                    && _sessionByConnection.Values.Count(s => s == session) >= limits.MaxConnectionsPerSession
            )
            {
                return false;
            }

            _sessionByConnection[connectionId] = session;
            return true;
        }
    }

    public void Release(string connectionId)
    {
        lock (_lock)
        {
            _sessionByConnection.Remove(connectionId);
        }
    }
}
