using System.Collections.Immutable;
using System.Data.Common;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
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
internal sealed class UpsRegistry(UpsStore store, DemoSimulator demo, TimeProvider time)
    : IUpsStatusSource,
        IIntegrationStatus,
        ISimulatedSource,
        IDisposable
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

    /// <summary>Keeps a poll from storing a connection that is being changed or removed.</summary>
    private readonly SemaphoreSlim _storeLock = new(1, 1);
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

    public void Dispose() => _storeLock.Dispose();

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
                _entries = stored.ToImmutableDictionary(
                    ups => ups.Connection.Key,
                    ups => CreateEntry(ups.Connection, ups.Memory)
                );
                _isLoaded = true;
            }
        }

        Update(UpsConnection.DemoKey, entry =>
            demo.HasUps ? entry ?? CreateEntry(DemoConnection, UpsMemory.Empty) : null
        );
    }

    /// <summary>Adds or replaces a connection. A UPS whose address is unchanged keeps its status.</summary>
    public async Task SaveAsync(UpsConnection connection, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        await WriteAsync(async () =>
        {
            var previous = _entries.GetValueOrDefault(connection.Key);
            var isSameDevice = previous?.Connection.IsSameDevice(connection) is true;
            await store.SaveAsync(
                connection,
                isSameDevice ? previous!.Stored : UpsMemory.Empty,
                CancellationToken.None
            );
            Update(connection.Key, entry =>
                entry is not null && isSameDevice
                    ? entry with
                    {
                        Connection = connection,
                        Status = UpsStatusFactory.Describe(entry.Status, connection),
                    }
                    : CreateEntry(connection, UpsMemory.Empty)
            );
        });
    }

    public async Task RemoveAsync(string key, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        await WriteAsync(async () =>
        {
            await store.DeleteAsync(key, CancellationToken.None);
            Update(key, _ => null);
        });
    }

    /// <summary>Stores what the polls have shown, if it has changed. A failed write is repeated after the next poll.</summary>
    public Task SaveMemoryAsync(string key) =>
        WriteAsync(async () =>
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
                await store.SaveAsync(polled.Connection, memory, CancellationToken.None);
                Update(key, entry => entry is null ? null : entry with { Stored = memory });
            }
            catch (DbException)
            {
                // The database reports its own outage, and the power plan must go on without it.
            }
        });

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

    private async Task WriteAsync(Func<Task> write)
    {
        await _storeLock.WaitAsync();
        try
        {
            await write();
        }
        finally
        {
            _storeLock.Release();
        }
    }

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
