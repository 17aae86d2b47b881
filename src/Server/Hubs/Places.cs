using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Hubs;

/// <summary>The places for connections of one hub: so many in all, and so many of each sign-in.</summary>
internal sealed class Places(HubsOptions limits)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, string?> _taken = new(StringComparer.Ordinal);

    /// <summary>False when there is none left.</summary>
    public bool Take(HubCallerContext context) => Take(context.ConnectionId, context.User?.FindFirst("sid")?.Value);

    /// <summary>As above.</summary>
    /// <param name="connectionId">Has one until it <see cref="Leave"/>s.</param>
    /// <param name="session">Its sign-in, if it has one.</param>
    public bool Take(string connectionId, string? session)
    {
        // Several come at the same time: none may be counted before another of them is in.
        lock (_lock)
        {
            if (
                _taken.Count >= limits.MaxConnections
                || session is not null && _taken.Values.Count(s => s == session) >= limits.MaxConnectionsPerSession
            )
            {
                return false;
            }

            _taken[connectionId] = session;
            return true;
        }
    }

    public void Leave(string connectionId)
    {
        lock (_lock)
        {
            _taken.Remove(connectionId);
        }
    }
}
