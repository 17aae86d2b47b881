using System.Collections.Immutable;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Holds the connections, which it loads on first use. Its methods throw <c>DbException</c> while the database is
/// unavailable.
/// </summary>
internal sealed class PbsRegistry(
    ConnectionStore<PbsConnectionSettings> store,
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
        var connections = List();
        return await Task.WhenAll(connections.Select(connection => connection.GetStateAsync(cancellationToken)));
    }

    /// <summary>Lists the connections by key. The demo's server is included only once it has been started.</summary>
    public IReadOnlyList<PbsConnection> List()
    {
        lock (_lock)
        {
            _connections ??= store
                .List()
                .ToImmutableSortedDictionary(stored => stored.Settings.Key, Connect, StringComparer.Ordinal);
            if (_demoServer is not null && _demoServer != demo.BackupServer)
            {
                _demoServer = null;
                Replace(DemoKey, null);
            }

            return [.. _connections.Values];
        }
    }

    /// <summary>Like <see cref="List"/>, but starts the demo's server. Use it when a user asks for servers.</summary>
    public async Task<IReadOnlyList<PbsConnection>> ListWithDemoAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var connections = List();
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

        return List();
    }

    public async Task<PbsConnection?> FindAsync(string key, CancellationToken cancellationToken) =>
        (await ListWithDemoAsync(cancellationToken)).FirstOrDefault(connection => connection.Settings.Key == key);

    /// <summary>Starts using a saved connection in place of the one with its key. Null removes that one.</summary>
    public void Activate(string key, Connection<PbsConnectionSettings>? saved)
    {
        _ = List();
        Replace(key, saved is null ? null : Connect(saved));
    }

    public void Dispose()
    {
        foreach (var connection in _connections?.Values ?? [])
        {
            connection.Dispose();
        }
    }

    private PbsConnection Connect(Connection<PbsConnectionSettings> stored) =>
        Connect(stored.Settings, stored.FindSecret(PbsConnectionSettings.TokenName), stored.Version);

    private PbsConnection Connect(PbsConnectionSettings settings, string? token, long version = 0) =>
        new(settings, token, time, transport, () => Changed?.Invoke()) { Version = version };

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
