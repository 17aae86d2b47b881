using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// An event-sourced store for the records of one event family. Each event holds the complete record after the change.
/// Every change is stored as an event first, so the table can be rebuilt from the event log.
/// </summary>
/// <param name="projection">Projects events into records.</param>
/// <param name="db">Holds the projected records for fast queries.</param>
/// <param name="events">The event log, which is the source of truth.</param>
/// <param name="migrate">Runs before the records are loaded. The store is unavailable until it has succeeded.</param>
/// <param name="clusters">Supplies the current names of the guests that records refer to.</param>
/// <param name="owner">Supplies the fields that belong to another record.</param>
internal sealed class EventSourcedStore<T>(
    Projection<T> projection,
    AppDb db,
    EventLog events,
    Func<CancellationToken, Task>? migrate = null,
    LiveClusters? clusters = null,
    IRecordOwner<T>? owner = null
) : IDisposable
    where T : class, IProjectedEntry<T>
{
    private const int ScopedPageSize = 500;
    private static readonly TimeSpan MinLogSpan = TimeSpan.FromDays(7);
    private readonly SemaphoreSlim _lock = new(1, 1);
    private readonly OpenRecords<T> _open = new(clusters, owner);
    private volatile string? _loadError = "the stored records have not been loaded yet";
    private volatile bool _needsCatchUp = true;

    /// <summary>The open records, oldest first. Like every read, it is limited to the caller's scope.</summary>
    public IReadOnlyList<T> Open =>
        AmbientScope.Current is null ? _open.Shown : [.. _open.Shown.Select(Filter).OfType<T>()];

    /// <summary>The open records of every scope. Never return them to a caller.</summary>
    public OpenRecords<T> Unfiltered => _open;

    /// <summary>The reason why the store is unavailable, or null if it is available.</summary>
    public string? Error =>
        events.Health is { Available: false } health ? health.Error ?? "the event log cannot be written" : _loadError;

    /// <summary>Applies events that are in the log but not yet in the database. Returns false if that fails.</summary>
    public async Task<bool> TryCatchUpAsync(CancellationToken cancellationToken)
    {
        if (!_needsCatchUp)
        {
            return true;
        }

        await _lock.WaitAsync(cancellationToken);
        try
        {
            return await CatchUpAsync(cancellationToken);
        }
        finally
        {
            _lock.Release();
        }
    }

    /// <param name="newEvent">The event to append. The record becomes its data.</param>
    /// <param name="entry">The new record.</param>
    /// <param name="cancellationToken">Cancels waiting for the lock.</param>
    /// <exception cref="EventStoreUnavailableException">The event could not be stored, and nothing has changed.</exception>
    public Task<T> AddAsync(NewEvent newEvent, T entry, CancellationToken cancellationToken) =>
        AddAsync(() => (newEvent, entry), cancellationToken);

    /// <summary>Creates the event and the record under the store's lock.</summary>
    /// <exception cref="EventStoreUnavailableException">The event could not be stored, and nothing has changed.</exception>
    public async Task<T> AddAsync(Func<(NewEvent Event, T Entry)> create, CancellationToken cancellationToken)
    {
        return (await RunLockedAsync(WriteNewAsync, cancellationToken))!;

        Task<T?> WriteNewAsync()
        {
            var (newEvent, entry) = create();
            return WriteAsync(newEvent, entry);
        }
    }

    /// <param name="id">The ID of the record.</param>
    /// <param name="change">
    /// Maps the current record to an event and the updated record, or to null for no change.
    /// </param>
    /// <param name="cancellationToken">Cancels waiting for the lock.</param>
    /// <returns>The updated record, or null if no open record has this ID or it was not changed.</returns>
    /// <exception cref="EventStoreUnavailableException">The event could not be stored, and nothing has changed.</exception>
    public Task<T?> ChangeAsync(
        string id,
        Func<T, (NewEvent Event, T After)?> change,
        CancellationToken cancellationToken
    ) =>
        RunLockedAsync(
            async () =>
                _open.Shown.FirstOrDefault(e => e.Id == id) is { } current
                && Filter(current) is not null
                && change(current) is var (newEvent, updated)
                    ? Filter(await WriteAsync(newEvent, updated))
                    : null,
            cancellationToken
        );

    /// <summary>Lists open and closed records, newest first.</summary>
    /// <exception cref="DbException">The database cannot be read.</exception>
    public async Task<IReadOnlyList<T>> ListAsync(
        string? cluster,
        bool? open,
        string? before,
        int limit,
        CancellationToken cancellationToken
    )
    {
        await WaitForWritesAsync(cancellationToken);
        var pageSize = AmbientScope.Current is null ? limit : Math.Max(limit, ScopedPageSize);
        List<T> visible = [];
        while (true)
        {
            var page = await db.ReadAsync(
                connection =>
                    ProjectionTable
                        .List(connection, projection.Family, cluster, open, before, pageSize)
                        .ConvertAll(projection.Parse),
                cancellationToken
            );
            visible.AddRange(page.Select(_open.Show).Select(Filter).OfType<T>());
            if (visible.Count >= limit || page.Count < pageSize)
            {
                return [.. visible.Take(limit)];
            }

            before = page[^1].Id;
        }
    }

    /// <summary>Lists the records whose JSON contains a text, such as an ID, newest first.</summary>
    /// <exception cref="DbException">The database cannot be read.</exception>
    public async Task<IReadOnlyList<T>> ListMentioningAsync(string text, int limit, CancellationToken cancellationToken)
    {
        await WaitForWritesAsync(cancellationToken);
        var rows = await db.ReadAsync(
            connection => ProjectionTable.ListMentioning(connection, projection.Family, text, limit),
            cancellationToken
        );
        return [.. rows.Select(projection.Parse).Select(_open.Show).Select(Filter).OfType<T>()];
    }

    /// <exception cref="DbException">The database cannot be read.</exception>
    public async Task<T?> FindAsync(string id, CancellationToken cancellationToken)
    {
        await WaitForWritesAsync(cancellationToken);
        var entry = await db.ReadAsync(
            connection =>
                ProjectionTable.Find(connection, projection.Family, id) is { } data ? projection.Parse(data) : null,
            cancellationToken
        );
        return entry is null ? null : Filter(_open.Show(entry));
    }

    /// <summary>
    /// Completes when the changes in progress have been applied. A change is published as an event before its record
    /// is updated, and clients reload once per event, so a read in between would leave them with the old state.
    /// </summary>
    public async Task WaitForWritesAsync(CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        _lock.Release();
    }

    /// <summary>
    /// Deletes closed records whose events have expired. An open record gets a new event before its last one expires,
    /// so that a rebuild does not lose it.
    /// </summary>
    /// <exception cref="EventStoreUnavailableException">The new event could not be stored.</exception>
    public async Task ApplyRetentionAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (_needsCatchUp || await events.ReadAfterAsync(0, 1, cancellationToken) is not [var oldestEvent])
        {
            return;
        }

        await db.WriteAsync(
            connection => ProjectionTable.DeleteExpired(connection, projection.Family, oldestEvent.Id),
            cancellationToken
        );
        if (now - oldestEvent.At < MinLogSpan)
        {
            return;
        }

        var renewBefore = oldestEvent.Id + ((events.Health.LastId - oldestEvent.Id) / 4);
        var rows = await db.ReadAsync(
            connection => ProjectionTable.ListOpen(connection, projection.Family),
            cancellationToken
        );
        foreach (var row in rows.Where(row => row.EventId < renewBefore))
        {
            await ChangeAsync(
                row.Id,
                e => (CreateEvent("changed", $"Still open: {e.Summary}", e), e),
                cancellationToken
            );
        }
    }

    /// <summary>
    /// Appends an event for each open record whose guest has a new name or node. Reads do not need it, but open pages and
    /// messages are updated by events.
    /// </summary>
    /// <returns>Whether there was such a record.</returns>
    /// <exception cref="EventStoreUnavailableException">An event could not be stored.</exception>
    public async Task<bool> PublishRenamesAsync(CancellationToken cancellationToken)
    {
        var outdated = _open.ListOutdated();
        foreach (var id in outdated)
        {
            await ChangeAsync(id, e => (CreateEvent("refreshed", e.Summary, e), e), cancellationToken);
        }

        return outdated.Count > 0;
    }

    public void Dispose() => _lock.Dispose();

    private NewEvent CreateEvent(string action, string summary, T entry) =>
        new()
        {
            Type = $"{projection.Family}.{action}",
            Severity = Severity.Info,
            Source = Source.Monitor,
            Summary = summary,
            Cluster = entry.Cluster,
            Target = entry.Target,
            Correlation = entry.Id,
        };

    /// <summary>Returns the record as the current caller may see it, or null.</summary>
    private T? Filter(T? entry)
    {
        if (
            entry is null
            || !events.Visibility.CanSee(entry.Cluster, entry.Target, entry.IsOpen ? null : entry.GetOpenedAt())
        )
        {
            return null;
        }

        return EventVisibility.CanSeeDiagnosis ? entry : entry.WithoutDiagnosis();
    }

    private async Task<T?> RunLockedAsync(Func<Task<T?>> action, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            if (_loadError is not null && !await CatchUpAsync(cancellationToken))
            {
                throw new EventStoreUnavailableException(Error ?? "");
            }

            return await action();
        }
        finally
        {
            _lock.Release();
        }
    }

    // Not cancellable: an event that is stored but not applied here would be an invisible change.
    private async Task<T?> WriteAsync(NewEvent newEvent, T entry)
    {
        var data = projection.Serialize(_open.Render(entry));
        long id;
        try
        {
            id = await events.AppendAsync(newEvent with { Data = data }, CancellationToken.None);
        }
        catch (EventLogUnavailableException e)
        {
            throw new EventStoreUnavailableException(e.Message, e);
        }

        var stored = projection.Parse(data.GetRawText());
        _open.Apply(stored);
        await SaveRowAsync(id, stored, data.GetRawText());
        return stored;
    }

    private async Task SaveRowAsync(long id, T entry, string data)
    {
        if (_needsCatchUp)
        {
            return;
        }

        try
        {
            await db.WriteAsync(connection => projection.Save(connection, id, entry, data), CancellationToken.None);
        }
        catch (DbException)
        {
            // The event is in the log, and will be applied when the database is writable again.
            _needsCatchUp = true;
        }
    }

    private async Task<bool> CatchUpAsync(CancellationToken cancellationToken)
    {
        // The projection must see all events, whichever caller triggers the catch-up.
        using var unscoped = AmbientScope.Enter(null);
        try
        {
            await (migrate?.Invoke(cancellationToken) ?? Task.CompletedTask);
            await projection.CatchUpAsync(db, events, cancellationToken);
            await LoadOpenAsync(cancellationToken);
            _needsCatchUp = false;
            _loadError = null;
            return true;
        }
        catch (Exception e) when (e is DbException or EventLogUnavailableException)
        {
            if (_loadError is not null)
            {
                _loadError = e.Message;
            }

            return false;
        }
    }

    private async Task LoadOpenAsync(CancellationToken cancellationToken)
    {
        await (owner?.LoadAsync(cancellationToken) ?? Task.CompletedTask);
        var rows = await db.ReadAsync(
            connection => ProjectionTable.List(connection, projection.Family, null, open: true, null, int.MaxValue),
            cancellationToken
        );
        _open.Load(rows.Select(projection.Parse).Reverse());
    }
}

/// <summary>A monitoring event cannot be stored. The action that it would have recorded must not run.</summary>
internal sealed class EventStoreUnavailableException(string reason, Exception? inner = null)
    : Exception($"The event store is unavailable: {reason}", inner),
        IStoreOutage;
