using System.Text;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring;

/// <summary>Records as the events of one family leave them: each event holds the whole record after the change. Nothing changes but by an
/// event that was stored before, so that what is kept here can be made again from the log.</summary>
/// <param name="fold">Makes the records.</param>
/// <param name="db">Where the records lie, to be found quickly.</param>
/// <param name="events">Where they come from.</param>
internal sealed class Book<T>(Fold<T> fold, AppDb db, EventLog events) : IDisposable
    where T : class, IEntry<T>
{
    private static readonly TimeSpan LeastSpan = TimeSpan.FromDays(7);
    private readonly SemaphoreSlim _gate = new(1, 1);
    private volatile IReadOnlyList<T> _open = [];
    private volatile string? _unread = "what was known has not been read yet";
    private volatile bool _behind = true;

    /// <summary>Those that are not over, oldest first; replaced whole.</summary>
    public IReadOnlyList<T> Open => _open;

    /// <summary>Why nothing can be remembered now; null when all is well.</summary>
    public string? Trouble =>
        events.Health is { Available: false } ill ? ill.Trouble ?? "the event log cannot be written" : _unread;

    /// <summary>Takes in what the log holds and the database does not; false while that cannot be done.</summary>
    public async Task<bool> TendAsync(CancellationToken cancellationToken)
    {
        if (!_behind)
        {
            return true;
        }

        await _gate.WaitAsync(cancellationToken);
        try
        {
            return await CatchUpAsync(cancellationToken);
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <param name="what">The event to be; it is given the record as its data.</param>
    /// <param name="entry">A new record.</param>
    /// <param name="cancellationToken">Ends the waiting for one's turn.</param>
    /// <exception cref="NoMemoryException">It could not be remembered, and nothing has changed.</exception>
    public async Task<T> AddAsync(Happening what, T entry, CancellationToken cancellationToken) =>
        (await InTurnAsync(() => WriteAsync(what, entry), cancellationToken))!;

    /// <param name="id">Which record.</param>
    /// <param name="change">From the record as it is now to the event and the record after it; null to leave it.</param>
    /// <param name="cancellationToken">Ends the waiting for one's turn.</param>
    /// <returns>The record after the change; null when none is open with this id, or it was left.</returns>
    /// <exception cref="NoMemoryException">It could not be remembered, and nothing has changed.</exception>
    public Task<T?> ChangeAsync(
        string id,
        Func<T, (Happening What, T After)?> change,
        CancellationToken cancellationToken
    ) =>
        InTurnAsync(
            async () =>
                _open.FirstOrDefault(e => e.Id == id) is { } now && change(now) is var (what, after)
                    ? await WriteAsync(what, after)
                    : null,
            cancellationToken
        );

    /// <summary>Newest first; open and over.</summary>
    /// <exception cref="SqliteException">The database cannot be read.</exception>
    public async Task<IReadOnlyList<T>> ListAsync(
        string? cluster,
        bool? open,
        string? before,
        int most,
        CancellationToken cancellationToken
    )
    {
        await WaitForWritesAsync(cancellationToken);
        return await db.ReadAsync<IReadOnlyList<T>>(
            connection => BookTable.Read(connection, fold.Family, cluster, open, before, most).ConvertAll(fold.Parse),
            cancellationToken
        );
    }

    /// <exception cref="SqliteException">The database cannot be read.</exception>
    public async Task<T?> FindAsync(string id, CancellationToken cancellationToken)
    {
        await WaitForWritesAsync(cancellationToken);
        return await db.ReadAsync(
            connection => BookTable.Find(connection, fold.Family, id) is { } data ? fold.Parse(data) : null,
            cancellationToken
        );
    }

    /// <summary>
    /// Completes when the changes in progress have been applied. A change is published as an event before its record
    /// is updated, and clients reload once per event, so a read in between would leave them with the old state.
    /// </summary>
    public async Task WaitForWritesAsync(CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        _gate.Release();
    }

    /// <summary>Lets go of what the log has let go of. What still goes on is told again before its last event goes, or it would be lost with it.</summary>
    /// <exception cref="NoMemoryException">It could not be told.</exception>
    public async Task RetainAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (_behind || await events.SinceAsync(0, 1, cancellationToken) is not [var first])
        {
            return;
        }

        await db.WriteAsync(connection => BookTable.Forget(connection, fold.Family, first.Id), cancellationToken);
        if (now - first.At < LeastSpan)
        {
            return;
        }

        var old = await db.ReadAsync(
            connection =>
                BookTable.OpenBefore(connection, fold.Family, first.Id + ((events.Health.LastId - first.Id) / 4)),
            cancellationToken
        );
        foreach (var id in old)
        {
            await ChangeAsync(
                id,
                e =>
                    (
                        new()
                        {
                            Type = $"{fold.Family}.changed",
                            Severity = Severity.Info,
                            Source = Source.Monitor,
                            Summary = $"Still so: {e.Summary}",
                            Cluster = e.Cluster,
                            Target = e.Target,
                            Correlation = e.Id,
                        },
                        e
                    ),
                cancellationToken
            );
        }
    }

    public void Dispose() => _gate.Dispose();

    private async Task<T?> InTurnAsync(Func<Task<T?>> act, CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (_unread is not null && !await CatchUpAsync(cancellationToken))
            {
                throw new NoMemoryException(Trouble ?? "");
            }

            return await act();
        }
        finally
        {
            _gate.Release();
        }
    }

    // Not cancelled half-way: an event that is stored and not taken in here would be a change that nobody sees.
    private async Task<T?> WriteAsync(Happening what, T entry)
    {
        var data = JsonSerializer.SerializeToElement(entry, fold.Shape);
        while (Encoding.UTF8.GetByteCount(data.GetRawText()) > Draft.MaxData)
        {
            entry = entry.Shorter()
                ?? throw new ArgumentException($"{entry.Id} is too long to be remembered.", nameof(entry));
            data = JsonSerializer.SerializeToElement(entry, fold.Shape);
        }

        long id;
        try
        {
            id = await events.AppendAsync(what with { Data = data }, CancellationToken.None);
        }
        catch (EventLogUnavailableException e)
        {
            throw new NoMemoryException(e.Message, e);
        }

        var now = fold.Parse(data.GetRawText());
        _open = [.. _open.Where(e => e.Id != now.Id), .. now.IsOpen ? [now] : (T[])[]];
        await KeepAsync(id, now, data.GetRawText());
        return now;
    }

    private async Task KeepAsync(long id, T entry, string data)
    {
        if (_behind)
        {
            return;
        }

        try
        {
            await db.WriteAsync(connection => fold.Put(connection, id, entry, data), CancellationToken.None);
        }
        catch (SqliteException)
        {
            // The log has it; it is taken from there when the database can be written again.
            _behind = true;
        }
    }

    private async Task<bool> CatchUpAsync(CancellationToken cancellationToken)
    {
        try
        {
            await FollowAsync(cancellationToken);
            (_behind, _unread) = (false, null);
            return true;
        }
        catch (Exception e) when (e is SqliteException or EventLogUnavailableException)
        {
            if (_unread is not null)
            {
                _unread = e.Message;
            }

            return false;
        }
    }

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        var last = await db.ReadAsync(connection => BookTable.Last(connection, fold.Family), cancellationToken);
        if ((await events.ReadAsync(new() { Limit = 1 }, cancellationToken)).Newest < last)
        {
            // Another log has taken the place of the one that was followed.
            await db.WriteAsync(connection => BookTable.Clear(connection, fold.Family), cancellationToken);
            last = 0;
        }

        while (
            await events.SinceAsync(last, fold.Family, EventQuery.MaxLimit, cancellationToken) is { Count: > 0 } rows
        )
        {
            await db.WriteAsync(connection => fold.Take(connection, rows), cancellationToken);
            last = rows[^1].Id;
        }

        _open = await db.ReadAsync<IReadOnlyList<T>>(
            connection =>
                [
                    .. BookTable
                        .Read(connection, fold.Family, null, open: true, null, int.MaxValue)
                        .ConvertAll(fold.Parse)
                        .AsEnumerable()
                        .Reverse(),
                ],
            cancellationToken
        );
    }
}

/// <summary>What happened cannot be remembered, so nothing may be done about it.</summary>
internal sealed class NoMemoryException(string why, Exception? inner = null)
    : Exception($"Nothing can be remembered now: {why}", inner);
