using System.Collections.Immutable;
using System.Data.Common;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;
using Jarvis.Platform.Search;

namespace Jarvis.Maintenance.Power;

/// <summary>A UPS, its last status, and the number of consecutive polls that have failed.</summary>
internal sealed record MonitoredUps(UpsConnection Connection, UpsStatus Status, int FailedPolls = 0)
{
    /// <summary>What the store has of the status.</summary>
    public UpsMemory Stored { get; init; } = UpsMemory.Empty;
}

/// <summary>Holds the connections and their status. It loads the stored connections on first use.</summary>
internal sealed class UpsRegistry(
    Documents<UpsConnection> connections,
    Documents<StoredUpsMemory> memories,
    DemoSimulator demo,
    TimeProvider time
) : IUpsStatusSource, IIntegrationStatus, ISimulatedSource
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
        if (!_isLoaded)
        {
            var stored = await connections.ListAsync(cancellationToken);
            var entries = stored.ToImmutableDictionary(
                ups => ups.Key,
                ups => CreateEntry(ups, memories.FindCached(ups.Key)?.Memory ?? UpsMemory.Empty)
            );
            lock (_lock)
            {
                _entries = _isLoaded ? _entries : entries;
                _isLoaded = true;
            }
        }

        Update(UpsConnection.DemoKey, entry =>
            demo.HasUps ? entry ?? CreateEntry(DemoConnection, UpsMemory.Empty) : null
        );
    }

    /// <summary>Starts using a saved connection, or with null stops. A UPS whose address is unchanged keeps its status.</summary>
    public async Task ActivateAsync(string key, UpsConnection? connection)
    {
        await LoadAsync(CancellationToken.None);
        Update(key, entry => connection is null ? null : Reconnect(entry, connection));
    }

    /// <summary>Stores what the polls have shown, if it has changed. A failed write is repeated after the next poll.</summary>
    public async Task SaveMemoryAsync(string key)
    {
        if (_entries.GetValueOrDefault(key) is not { Connection.IsDemo: false } polled)
        {
            return;
        }

        var memory = UpsMemory.From(polled.Status.Trend);
        if (memory == polled.Stored)
        {
            return;
        }

        try
        {
            await memories.Db.WriteAsync(
                database =>
                {
                    // The connection may have been changed or removed since the poll.
                    if (connections.Find(database, key)?.IsSameDevice(polled.Connection) is true)
                    {
                        memories.Save(database, new(key, memory));
                    }
                },
                CancellationToken.None
            );
            Update(key, entry =>
                entry?.Connection.IsSameDevice(polled.Connection) is true ? entry with { Stored = memory } : entry
            );
        }
        catch (DbException)
        {
            // The database reports its own outage, and the power plan must go on without it.
        }
    }

    /// <summary>Stores the result of a poll. Returns false if the connection was changed or removed in the meantime.</summary>
    public bool TryRecord(MonitoredUps polled, UpsStatus status)
    {
        var next = polled with { Status = status, FailedPolls = status.HasContact ? 0 : polled.FailedPolls + 1 };
        return Update(polled.Connection.Key, entry => ReferenceEquals(entry, polled) ? next : entry);
    }

    private MonitoredUps CreateEntry(UpsConnection connection, UpsMemory memory) =>
        new(connection, UpsStatusFactory.CreateUnknown(connection, time.GetUtcNow()) with { Trend = memory.ToTrend() })
        {
            Stored = memory,
        };

    private MonitoredUps Reconnect(MonitoredUps? entry, UpsConnection connection) =>
        entry?.Connection.IsSameDevice(connection) is true
            ? entry with
            {
                Connection = connection,
                Status = UpsStatusFactory.Describe(entry.Status, connection),
            }
            : CreateEntry(connection, UpsMemory.Empty);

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
