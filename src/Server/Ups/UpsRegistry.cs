using System.Collections.Immutable;
using Jarvis.Server.Demo;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Search;

namespace Jarvis.Server.Ups;

/// <summary>A UPS, its last status, and the number of consecutive polls that have failed.</summary>
internal sealed record MonitoredUps(UpsConnection Connection, UpsStatus Status, int FailedPolls = 0);

/// <summary>Holds the connections and their status. It loads the stored connections on first use.</summary>
internal sealed class UpsRegistry(UpsStore store, DemoSimulator demo, TimeProvider time)
    : IUpsStatusSource,
        IIntegrationStatus,
        ISimulatedSource
{
    private static readonly UpsConnection DemoConnection = new(
        UpsConnection.DemoKey,
        "Rack UPS (simulated)",
        "",
        0,
        "",
        DemoSimulator.Key,
        []
    );

    private readonly Lock _lock = new();
    private volatile ImmutableDictionary<string, MonitoredUps> _entries = ImmutableDictionary<
        string,
        MonitoredUps
    >.Empty;
    private volatile bool _isLoaded;

    public event Action<UpsChange>? Changed;

    public Integration Integration => Integration.Ups;

    public bool IsConfigured => !_entries.IsEmpty || demo.HasUps;

    /// <summary>Ordered by name.</summary>
    public IReadOnlyList<MonitoredUps> Entries =>
        [.. _entries.Values.OrderBy(entry => entry.Connection.Name, StringComparer.OrdinalIgnoreCase)];

    public IReadOnlyList<UpsStatus> All => [.. Entries.Select(entry => entry.Status)];

    public UpsStatus? Find(string key) => _entries.GetValueOrDefault(key)?.Status;

    public bool IsSimulated(NewEvent source) =>
        source.Cluster is Alert.UpsCluster && source.Target is $"ups/{UpsConnection.DemoKey}";

    /// <summary>Also adds or removes the demo's UPS.</summary>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        var stored = _isLoaded ? [] : await store.ListAsync(cancellationToken);
        lock (_lock)
        {
            if (!_isLoaded)
            {
                _entries = stored.ToImmutableDictionary(connection => connection.Key, CreateEntry);
                _isLoaded = true;
            }
        }

        Update(UpsConnection.DemoKey, entry => demo.HasUps ? entry ?? CreateEntry(DemoConnection) : null);
    }

    /// <summary>Adds or replaces a connection. A UPS whose address is unchanged keeps its status.</summary>
    public async Task SaveAsync(UpsConnection connection, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        await store.SaveAsync(connection, CancellationToken.None);
        Update(connection.Key, entry =>
            entry is not null && entry.Connection.IsSameDevice(connection)
                ? new(connection, UpsStatusFactory.Describe(entry.Status, connection), entry.FailedPolls)
                : CreateEntry(connection)
        );
    }

    public async Task RemoveAsync(string key, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        await store.DeleteAsync(key, CancellationToken.None);
        Update(key, _ => null);
    }

    /// <summary>Stores the result of a poll. Returns false if the connection was changed or removed in the meantime.</summary>
    public bool TryRecord(MonitoredUps polled, UpsStatus status)
    {
        var next = new MonitoredUps(polled.Connection, status, status.HasContact ? 0 : polled.FailedPolls + 1);
        return Update(polled.Connection.Key, entry => ReferenceEquals(entry, polled) ? next : entry);
    }

    private MonitoredUps CreateEntry(UpsConnection connection) =>
        new(connection, UpsStatusFactory.CreateUnknown(connection, time.GetUtcNow()));

    private bool Update(string key, Func<MonitoredUps?, MonitoredUps?> change)
    {
        MonitoredUps? previous;
        MonitoredUps? current;
        lock (_lock)
        {
            previous = _entries.GetValueOrDefault(key);
            current = change(previous);
            if (ReferenceEquals(previous, current))
            {
                return false;
            }

            var others = _entries.Remove(key);
            _entries = current is null ? others : others.Add(key, current);
        }

        Changed?.Invoke(new(previous?.Status, current?.Status));
        return true;
    }
}
