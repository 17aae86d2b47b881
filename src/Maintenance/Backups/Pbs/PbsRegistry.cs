using System.Collections.Immutable;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Holds the connections, which it loads on first use. Its methods throw <c>DbException</c> while the database is
/// unavailable.
/// </summary>
internal sealed class PbsRegistry(
    PbsServerStore store,
    DemoSimulator demo,
    TimeProvider time,
    OutboundTransport transport
) : IPbsStateSource, ISimulatedSource, IDisposable
{
    public const string DemoKey = "demo";
    private readonly Lock _lock = new();
    private ImmutableSortedDictionary<string, PbsConnection>? _connections;
    private DemoBackupServer? _demoServer;

    /// <summary>Raised after a refresh, and after a connection is added, changed or removed.</summary>
    public event Action? Changed;

    /// <summary>Whether the connections are loaded and there are none.</summary>
    public bool IsEmpty => Volatile.Read(ref _connections) is { Count: 0 };

    public bool IsSimulated(NewEvent source) =>
        source.Cluster is Alert.BackupServerCluster && source.Target?.Split('/') is [_, DemoKey, ..];

    public async Task<IReadOnlyList<PbsServerState>> GetAllAsync(CancellationToken cancellationToken)
    {
        var connections = await ListAsync(cancellationToken);
        return await Task.WhenAll(connections.Select(connection => connection.GetStateAsync(cancellationToken)));
    }

    /// <summary>Lists the connections by key. The demo's server is included only once it has been started.</summary>
    public async Task<IReadOnlyList<PbsConnection>> ListAsync(CancellationToken cancellationToken)
    {
        var stored = Volatile.Read(ref _connections) is null ? await store.ListAsync(cancellationToken) : [];
        lock (_lock)
        {
            _connections ??= stored.ToImmutableSortedDictionary(
                row => row.Settings.Key,
                row => Connect(row.Settings, row.Token),
                StringComparer.Ordinal
            );
            if (_demoServer is not null && _demoServer != demo.BackupServer)
            {
                _demoServer = null;
                Replace(DemoKey, null);
            }

            return [.. _connections.Values];
        }
    }

    /// <summary>Like <see cref="ListAsync"/>, but starts the demo's server. Use it when a user asks for servers.</summary>
    public async Task<IReadOnlyList<PbsConnection>> ListWithDemoAsync(CancellationToken cancellationToken)
    {
        var connections = await ListAsync(cancellationToken);
        if (demo.BackupServer is not { } server)
        {
            return connections;
        }

        var (address, fingerprint, token) = await server.StartAsync();
        lock (_lock)
        {
            if (_demoServer != server)
            {
                _demoServer = server;
                Replace(DemoKey, Connect(new(DemoKey, "pbs (simulated)", address, fingerprint, false), token));
            }
        }

        return await ListAsync(cancellationToken);
    }

    public async Task<PbsConnection?> FindAsync(string key, CancellationToken cancellationToken) =>
        (await ListWithDemoAsync(cancellationToken)).FirstOrDefault(connection => connection.Settings.Key == key);

    /// <summary>Stores a connection, replacing the one with the same key.</summary>
    public async Task<PbsConnection> SaveAsync(
        PbsConnectionSettings settings,
        string token,
        CancellationToken cancellationToken
    )
    {
        await ListAsync(cancellationToken);
        await store.SaveAsync(settings, token, CancellationToken.None);
        var connection = Connect(settings, token);
        Replace(settings.Key, connection);
        return connection;
    }

    public async Task RemoveAsync(string key, CancellationToken cancellationToken)
    {
        await ListAsync(cancellationToken);
        await store.DeleteAsync(key, CancellationToken.None);
        Replace(key, null);
    }

    public void Dispose()
    {
        foreach (var connection in _connections?.Values ?? [])
        {
            connection.Dispose();
        }
    }

    private PbsConnection Connect(PbsConnectionSettings settings, string? token) =>
        new(settings, token, time, transport, () => Changed?.Invoke());

    private void Replace(string key, PbsConnection? connection)
    {
        lock (_lock)
        {
            _connections!.GetValueOrDefault(key)?.Dispose();
            _connections = connection is null ? _connections!.Remove(key) : _connections!.SetItem(key, connection);
        }

        Changed?.Invoke();
    }
}
