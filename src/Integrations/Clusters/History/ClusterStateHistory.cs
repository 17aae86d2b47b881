using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Reconstructs the state of a cluster at a past time, from hourly snapshots and the events after them.
/// </summary>
internal sealed partial class ClusterStateHistory(
    AppDb db,
    EventLog events,
    TimeProvider clock,
    ILogger<ClusterStateHistory> log
)
{
    private const int MaxEventPages = 20;
    private const int MaxEventsForName = 5;

    [Limit("Time between two full snapshots in the cluster history")]
    private static readonly TimeSpan SnapshotInterval = TimeSpan.FromHours(1);
    private readonly Dictionary<string, (string Instance, long Taken)> _lastSnapshots = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();

    /// <summary>
    /// Saves a snapshot after the first poll and then once per interval. Call this after posting the events of all
    /// earlier changes.
    /// </summary>
    public void Record(ClusterView view)
    {
        if (view.Header is { ObservedAt: null } or { UnreachableSince: not null })
        {
            return;
        }

        lock (_lock)
        {
            if (
                _lastSnapshots.TryGetValue(view.Key, out var last)
                && last.Instance == view.Header.Instance
                && clock.GetElapsedTime(last.Taken) < SnapshotInterval
            )
            {
                return;
            }

            _lastSnapshots[view.Key] = (view.Header.Instance, clock.GetTimestamp());
        }

        // The event is appended immediately, on the thread that posts the other events, to fix its position in the log.
        _ = SaveSnapshotAsync(
            view,
            events.AppendAsync(
                new()
                {
                    Type = "cluster.snapshot",
                    Severity = Severity.Info,
                    Source = Source.System,
                    Cluster = view.Key,
                    Summary = $"Saved the state of {view.Header.Name} to the history.",
                },
                CancellationToken.None
            )
        );
    }

    /// <summary>Returns null if nothing was recorded before that time.</summary>
    /// <exception cref="EventLogUnavailableException">The events cannot be read.</exception>
    public async Task<HistoricalClusterState?> GetStateAtAsync(
        LiveCluster cluster,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        var nearest = await FindNearestSnapshotAsync(cluster.Key, at, cancellationToken);
        var firstObserved = (
            await events.ReadAsync(
                new()
                {
                    Type = "cluster.observed",
                    Cluster = cluster.Key,
                    To = at,
                    Limit = 1,
                },
                cancellationToken
            )
        ).Items
            is [var observed]
            ? observed
            : null;
        if (firstObserved is null && nearest is null)
        {
            return null;
        }

        var (afterEventId, baselineTime, baseline) =
            nearest is { } snapshot && snapshot.Event > (firstObserved?.Id ?? 0)
                ? (snapshot.Event, snapshot.At, snapshot.State)
                : (firstObserved!.Id, firstObserved.At, StateBaseline.Read(firstObserved.Event.Data));
        var (guests, allGuests) = await GetLastEventPerTargetAsync(
            cluster,
            "guest",
            afterEventId,
            at,
            cancellationToken
        );
        var (nodes, allNodes) = await GetLastEventPerTargetAsync(cluster, "node", afterEventId, at, cancellationToken);
        var (storages, allStorages) = await GetLastEventPerTargetAsync(
            cluster,
            "storage",
            afterEventId,
            at,
            cancellationToken
        );
        var quorum = await FindLatestEventAsync(cluster, "quorum", afterEventId, at, cancellationToken);
        var unreachableEvent = await FindLatestEventAsync(
            cluster,
            "cluster.blind",
            afterEventId,
            at,
            cancellationToken
        );
        var reachableEvent = await FindLatestEventAsync(
            cluster,
            "cluster.sighted",
            afterEventId,
            at,
            cancellationToken
        );

        var rows = (baseline?.Guests ?? new Dictionary<string, IReadOnlyList<int>>())
            .SelectMany(g =>
                g.Value.Select(vmid =>
                {
                    var parts = g.Key.Split(' ', 2);
                    return new HistoricalGuestState(vmid, cluster.Current.Guest(vmid)?.Name, parts[0], parts[^1], null);
                })
            )
            .ToDictionary(g => g.Vmid);
        foreach (var (target, (row, newState)) in guests)
        {
            if (!int.TryParse(target, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid))
            {
                continue;
            }

            if (newState is { Status: "gone" })
            {
                rows.Remove(vmid);
            }
            else
            {
                rows[vmid] = new(
                    vmid,
                    newState?.Name ?? rows.GetValueOrDefault(vmid)?.Name,
                    newState?.Node ?? row.Event.Node,
                    newState?.Status ?? "unknown",
                    row.At
                );
            }
        }

        string[] gaps =
        [
            .. baseline is null ? (string[])["The initial state was not saved, so only later changes are listed."] : [],
            .. allGuests && allNodes && allStorages
                ? (string[])[]
                :
                [
                    "There are too many events to read them all. Older changes may be missing, so some items may "
                        + "show their initial state.",
                ],
        ];
        var nodeStatuses = ApplyChanges(baseline?.Nodes, nodes);
        var guestStates = rows.Values.Select(g => ApplyNodeStatus(g, nodeStatuses)).OrderBy(g => g.Vmid).ToList();
        return new(
            cluster.Key,
            at,
            baselineTime,
            unreachableEvent is not null && unreachableEvent.Id > (reachableEvent?.Id ?? 0)
                ? StateChangeData.Read(unreachableEvent.Event.Data)?.DownSince ?? unreachableEvent.At
                : null,
            quorum is null ? baseline?.Quorate : quorum.Event.Type == "quorum.regained",
            nodeStatuses,
            ApplyChanges(baseline?.Storages, storages),
            guestStates.CountBy(g => g.Status).ToDictionary(c => c.Key, c => c.Value),
            guestStates,
            0,
            gaps
        );
    }

    /// <summary>Returns the last recorded names of a cluster's guests by VMID, as far as they can be read.</summary>
    public async Task<IReadOnlyDictionary<int, string>> GetGuestNamesAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var now = clock.GetUtcNow();
        if (await FindNearestSnapshotAsync(cluster.Key, now, cancellationToken) is not { } snapshot)
        {
            return new Dictionary<int, string>();
        }

        var names = snapshot.State.GuestNames?.ToDictionary() ?? [];
        try
        {
            var (changes, _) = await GetLastEventPerTargetAsync(
                cluster,
                "guest",
                snapshot.Event,
                now,
                cancellationToken
            );
            foreach (var (row, newState) in changes.Values)
            {
                if (ResourceRef.Parse(row.Event.Target).Vmid is not { } vmid)
                {
                    continue;
                }

                if (newState?.Status is "gone")
                {
                    names.Remove(vmid);
                }
                else if (IsName(newState?.Name, vmid))
                {
                    names[vmid] = newState.Name;
                }
            }
        }
        catch (EventLogUnavailableException)
        {
            // The snapshot lacks only the changes of its last hour.
        }

        return names;
    }

    /// <summary>Returns the last recorded name of a guest that existed at the given time, or null.</summary>
    public async Task<string?> FindGuestNameAsync(
        LiveCluster cluster,
        int vmid,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var page = await events.ReadAsync(
                new()
                {
                    Type = "guest",
                    Cluster = cluster.Key,
                    Target = ResourceRef.Guest(vmid),
                    Limit = MaxEventsForName,
                },
                cancellationToken
            );
            var names = page.Items.Select(row => StateChangeData.Read(row.Event.Data)?.Name);
            if (names.FirstOrDefault(name => IsName(name, vmid)) is { } latest)
            {
                return latest;
            }
        }
        catch (EventLogUnavailableException)
        {
            // A snapshot may still have the name.
        }

        var snapshot = await FindNearestSnapshotAsync(cluster.Key, at, cancellationToken);
        var stored = snapshot?.State.GuestNames?.GetValueOrDefault(vmid);
        return IsName(stored, vmid) ? stored : null;
    }

    /// <summary>Deletes the snapshots that are older than the given time.</summary>
    public Task DeleteOlderThanAsync(DateTimeOffset cutoff, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => ClusterSnapshotTable.DeleteOlderThan(connection, cutoff), cancellationToken);

    /// <summary>A guest whose name is unknown is recorded with its VMID as the name.</summary>
    private static bool IsName([NotNullWhen(true)] string? name, int vmid) =>
        name is not null && name != vmid.ToString(CultureInfo.InvariantCulture);

    private async Task SaveSnapshotAsync(ClusterView view, ValueTask<long> appendEvent)
    {
        try
        {
            var eventId = await appendEvent;
            var state = Compress(StateBaseline.Serialize(view, withNames: true));
            await db.WriteAsync(
                connection => ClusterSnapshotTable.Save(connection, view.Key, new(eventId, clock.GetUtcNow(), state)),
                CancellationToken.None
            );
        }
        catch (Exception e) when (e is EventLogUnavailableException or DbException or ObjectDisposedException)
        {
            LogSnapshotNotSaved(view.Key, e.Message);
            lock (_lock)
            {
                _lastSnapshots.Remove(view.Key);
            }
        }
    }

    private async Task<(long Event, DateTimeOffset At, StateBaseline State)?> FindNearestSnapshotAsync(
        string cluster,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var row = await db.ReadAsync(
                connection => ClusterSnapshotTable.FindLatest(connection, cluster, at),
                cancellationToken
            );
            return row is null ? null : (row.Event, row.At, Decompress(row.State));
        }
        catch (DbException)
        {
            // The state can also be reconstructed from the events since the first poll.
            return null;
        }
    }

    /// <summary>Returns the last event of each target in a range, and whether all events were read.</summary>
    private async Task<(
        Dictionary<string, (EventRow Row, StateChangeData? Became)> Last,
        bool All
    )> GetLastEventPerTargetAsync(
        LiveCluster cluster,
        string eventType,
        long after,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, (EventRow, StateChangeData?)> last = new(StringComparer.Ordinal);
        long? before = null;
        for (var page = 0; page < MaxEventPages; page++)
        {
            var result = await events.ReadAsync(
                new()
                {
                    Type = eventType,
                    Cluster = cluster.Key,
                    After = after,
                    To = at,
                    Before = before,
                    Limit = EventQuery.MaxLimit,
                },
                cancellationToken
            );
            foreach (var row in result.Items)
            {
                if (ResourceRef.Parse(row.Event.Target).Id is { } name)
                {
                    last.TryAdd(name, (row, StateChangeData.Read(row.Event.Data)));
                }
            }

            if (result.Next is null)
            {
                return (last, true);
            }

            before = result.Next;
        }

        return (last, false);
    }

    private async Task<EventRow?> FindLatestEventAsync(
        LiveCluster cluster,
        string eventType,
        long after,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        (
            await events.ReadAsync(
                new()
                {
                    Type = eventType,
                    Cluster = cluster.Key,
                    After = after,
                    To = at,
                    Limit = 1,
                },
                cancellationToken
            )
        ).Items
            is [var latest]
            ? latest
            : null;

    /// <summary>A guest that is off logs no event when its node stops reporting, but its state is unknown too.</summary>
    private static HistoricalGuestState ApplyNodeStatus(HistoricalGuestState guest, Dictionary<string, string> nodes)
    {
        var isNodeDown = nodes.GetValueOrDefault(guest.Node ?? "", "online") is not "online";
        return isNodeDown && guest.Status is "stopped" or "suspended"
            ? guest with
            {
                Status = "unknown",
                Since = null,
            }
            : guest;
    }

    private static Dictionary<string, string> ApplyChanges(
        IReadOnlyDictionary<string, string>? baseline,
        Dictionary<string, (EventRow Row, StateChangeData? Became)> last
    )
    {
        var statuses = (baseline ?? new Dictionary<string, string>()).ToDictionary(StringComparer.Ordinal);
        foreach (var (name, (_, newState)) in last)
        {
            statuses[name] = newState?.Status ?? "unknown";
        }

        return statuses.OrderBy(a => a.Key, StringComparer.Ordinal).ToDictionary(a => a.Key, a => a.Value);
    }

    private static byte[] Compress(JsonElement state)
    {
        using var target = new MemoryStream();
        using (var brotli = new BrotliStream(target, CompressionLevel.Optimal))
        {
            brotli.Write(JsonSerializer.SerializeToUtf8Bytes(state, StateJson.Default.JsonElement));
        }

        return target.ToArray();
    }

    private static StateBaseline Decompress(byte[] state)
    {
        using var brotli = new BrotliStream(new MemoryStream(state), CompressionMode.Decompress);
        return JsonSerializer.Deserialize(brotli, StateJson.Default.StateBaseline)!;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save a state snapshot of {Cluster}: {Reason}")]
    private partial void LogSnapshotNotSaved(string cluster, string reason);
}
