using System.Data.Common;
using Jarvis.Safety;

namespace Jarvis.Platform.Connections;

/// <summary>Holds the client of one connection, and creates another when the connection changes.</summary>
internal sealed class ActiveClient<T, TClient>(ConnectionStore<T> store, string id, Func<Connection<T>, TClient> create)
    where T : class
    where TClient : class
{
    private readonly Lock _lock = new();
    private TClient? _client;
    private long _version;

    /// <summary>Returns the client, which is null if the connection is not set up, or the reason why it cannot be read.</summary>
    public Result<TClient?, string> Get()
    {
        try
        {
            lock (_lock)
            {
                var connection = store.Find(id);
                var version = connection?.Version ?? 0;
                if (version != _version)
                {
                    _client = connection is null ? null : create(connection);
                    _version = version;
                }

                return new(value: _client);
            }
        }
        catch (DbException e)
        {
            return new(error: $"Cannot read the saved connection: {e.Message}");
        }
    }

    /// <summary>Continues with the client that has passed the test, which keeps its status. Null for a removal.</summary>
    public void Set(Connection<T>? connection, TClient? client)
    {
        lock (_lock)
        {
            _client = client;
            _version = connection?.Version ?? 0;
        }
    }
}
