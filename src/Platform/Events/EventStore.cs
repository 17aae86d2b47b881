using System.Security.Cryptography;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Jarvis.Platform.Events;

/// <summary>The only writer of <c>events.db</c>. After any exception, dispose it and open a new instance.</summary>
[StrictTypes]
internal sealed class EventStore : IDisposable
{
    private const int DbStatusCacheWrite = 9;
    private const int PageBytes = 4096;
    private const int FrameBytes = PageBytes + 24;
    private const int CheckpointPages = 2000;
    private const int TailRows = 100;
    private readonly SqliteConnection _connection;
    private readonly ChainKey _key;
    private readonly TimeProvider _time;
    private readonly EventChain _chain = new();
    private Head _head;
    private long _walPages;
    private long _copiedPages;

    public EventStore(SqliteFile file, string keyPath, TimeProvider time)
    {
        _time = time;
        _connection = file.OpenWriter(cacheKiB: 4000, autoCheckpoint: false);
        try
        {
            _key = ChainKey.Load(keyPath);
            _head = LoadHead();

            // A test write, so that the log is not reported as recovered while the disk is still full.
            using var transaction = _connection.BeginTransaction(deferred: false);
            SaveHead(transaction, _head);
            transaction.Commit();
        }
        catch
        {
            _connection.Dispose();
            throw;
        }
    }

    /// <summary>Describes the damage that was found at the end of the log at startup; null if there was none.</summary>
    public string? Damage { get; private set; }

    public long LastId => _head.Id;

    public long BytesWrittenToday => _head.Day == Today ? _head.Bytes : 0;

    private long Today => _time.GetUtcNow().ToUnixTimeSeconds() / 86400;

    /// <summary>Stores the events in one transaction and returns their rows in order.</summary>
    public List<EventRow> Append(IReadOnlyList<PendingEvent> events)
    {
        var now = _time.GetUtcNow();
        var at = now.ToUnixTimeMilliseconds();
        var rows = new List<EventRow>(events.Count);
        var head = _head with { At = at, InOrder = _head.InOrder && at >= _head.At };
        using (var transaction = _connection.BeginTransaction(deferred: false))
        {
            var inserts = new List<EventInsert>(events.Count);
            foreach (var pending in events)
            {
                var insert = CreateInsert(pending, head, at);
                inserts.Add(insert);
                head = head with { Id = insert.Id, Hash = (byte[])insert.Hash };
                rows.Add(new EventRow(head.Id, DateTimeOffset.FromUnixTimeMilliseconds(at), pending.Event));
            }

            _connection.Execute(
                """
                INSERT INTO events VALUES (
                    @Id, @At, @Type, @Severity, @Source, @Actor, @Cluster, @Node, @Target, @Correlation, @Digest, @Hash);
                INSERT INTO event_texts VALUES (@Id, @Salt, @Summary, @Data)
                """,
                inserts,
                transaction
            );
            head = head with { Day = Today, Bytes = BytesWrittenToday };
            SaveHead(transaction, head);
            transaction.Commit();
        }

        _head = head;
        TrackWritesAndCheckpoint();
        return rows;
    }

    /// <summary>
    /// Deletes one batch of events from before <paramref name="cutoff"/>. Returns true if there may be more.
    /// </summary>
    public bool DeleteExpired(DateTimeOffset cutoff, int maxRows)
    {
        var through = _connection.ExecuteScalar<long>("SELECT coalesce(max(through), 0) FROM checkpoints");
        var first = _connection.ExecuteScalar<long?>("SELECT min(id) FROM events") ?? long.MaxValue;
        if (first > through)
        {
            var firstKeptId = _connection.ExecuteScalar<long?>(
                "SELECT id FROM events WHERE at >= @cutoff ORDER BY id LIMIT 1",
                new { cutoff = cutoff.ToUnixTimeMilliseconds() }
            )
                ?? _head.Id + 1;
            if (firstKeptId - 1 <= through)
            {
                return false;
            }

            through = firstKeptId - 1;
            var hash = _connection.QueryFirst<byte[]>("SELECT hash FROM events WHERE id = @through", new { through });
            _connection.Execute(
                "INSERT INTO checkpoints VALUES (@through, @hash, @at, @signature)",
                new
                {
                    through,
                    hash = (object)hash,
                    at = _time.GetUtcNow().ToUnixTimeMilliseconds(),
                    signature = (object)_key.Sign("through", through, hash),
                }
            );
        }

        using (var transaction = _connection.BeginTransaction(deferred: false))
        {
            var last = Math.Min(through, first + maxRows - 1);
            _connection.Execute("DELETE FROM event_texts WHERE id <= @last", new { last }, transaction);
            _connection.Execute("DELETE FROM events WHERE id <= @last", new { last }, transaction);
            transaction.Commit();
        }

        _connection.Execute("PRAGMA incremental_vacuum(1000)");
        TrackWritesAndCheckpoint();
        return true;
    }

    /// <summary>
    /// Deletes one batch of texts of these event types from before <paramref name="cutoff"/>. Returns true if there may
    /// be more. The hash chain covers only their digests, so it stays valid.
    /// </summary>
    public bool DeleteExpiredTexts(IEnumerable<string> types, DateTimeOffset cutoff, int maxRows)
    {
        // Overwrite the deleted texts in the file too.
        _connection.Execute("PRAGMA secure_delete = ON");
        var hasMore = false;
        foreach (var type in types)
        {
            var deleted = _connection.Execute(
                """
                DELETE FROM event_texts WHERE id IN (
                    SELECT e.id FROM events e JOIN event_texts t ON t.id = e.id
                    WHERE e.type = @type AND e.at < @cutoff LIMIT @maxRows)
                """,
                new
                {
                    type,
                    cutoff = cutoff.ToUnixTimeMilliseconds(),
                    maxRows,
                }
            );
            hasMore |= deleted == maxRows;
        }

        _connection.Execute("PRAGMA secure_delete = OFF");
        TrackWritesAndCheckpoint();
        return hasMore;
    }

    public void Dispose()
    {
        try
        {
            _connection.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
        }
        catch (SqliteException)
        {
            // The write-ahead log is intact and is checkpointed at the next start.
        }

        _connection.Dispose();
    }

    private EventInsert CreateInsert(PendingEvent pending, Head head, long at)
    {
        var id = head.Id + 1;
        var newEvent = pending.Event;
        var digest = _chain.ComputeTextDigest(pending.Salt, newEvent.Summary, pending.DataText);
        var hash = _chain.ComputeHash(
            head.Hash,
            new ChainedRow(
                id,
                at,
                newEvent.Type,
                (long)newEvent.Severity,
                (long)newEvent.Source,
                newEvent.Actor,
                newEvent.Cluster,
                newEvent.Node,
                newEvent.Target,
                newEvent.Correlation,
                digest
            )
        );
        return new(
            id,
            at,
            newEvent.Type,
            (long)newEvent.Severity,
            (long)newEvent.Source,
            newEvent.Actor,
            newEvent.Cluster,
            newEvent.Node,
            newEvent.Target,
            newEvent.Correlation,
            digest,
            hash,
            pending.Salt,
            newEvent.Summary,
            pending.DataText
        );
    }

    private void SaveHead(SqliteTransaction transaction, Head head) =>
        _connection.Execute(
            "INSERT OR REPLACE INTO head VALUES (1, @Id, @hash, @signature, @At, @InOrder, @Day, @Bytes)",
            new
            {
                head.Id,
                hash = (object)head.Hash,
                signature = (object)_key.Sign("head", head.Id, head.Hash),
                head.At,
                head.InOrder,
                head.Day,
                head.Bytes,
            },
            transaction
        );

    private Head LoadHead()
    {
        var last = _connection.ExecuteScalar<long>(
            "SELECT max((SELECT coalesce(max(id), 0) FROM events), (SELECT coalesce(max(id), 0) FROM event_texts))"
        );
        var head = _connection.QueryFirstOrDefault<Head>(
            "SELECT id, hash, at, in_order = 1 AS in_order, day, bytes FROM head"
        );
        if (head is null)
        {
            if (last > 0)
            {
                Damage = "The signed head of the event log is missing.";
            }

            return new Head(last, EventChain.InitialHash, 0, true, Today, 0);
        }

        var signature = _connection.QueryFirst<byte[]>("SELECT signature FROM head");
        if (!_key.Verify("head", head.Id, head.Hash, signature))
        {
            Damage = _key.IsNew
                ? "events.key was missing, so a new key was created. Older signatures cannot be verified."
                : "The head of the event log is not signed with this server's key.";
        }
        else if (last > head.Id)
        {
            Damage = $"There are events after {head.Id} that this server did not write.";
        }
        else if (!EventVerifier.IsTailValid(_connection, head.Id, head.Hash, TailRows))
        {
            Damage = $"The last events before {head.Id} have been modified.";
        }

        // New events must not hide the damage, so the chain continues from a hash that no row has.
        return head with
        {
            Id = Math.Max(last, head.Id),
            Hash = Damage is null || _key.IsNew ? head.Hash : SHA256.HashData(head.Hash),
        };
    }

    private void TrackWritesAndCheckpoint()
    {
        raw.sqlite3_db_status(_connection.Handle, DbStatusCacheWrite, out var pages, out _, 1);
        _walPages += pages;
        var bytes = (long)pages * FrameBytes;
        if (_walPages >= CheckpointPages)
        {
            bytes += CheckpointWal() * PageBytes;
        }

        _head = _head with { Day = Today, Bytes = BytesWrittenToday + bytes };
    }

    /// <summary>Checkpoints the write-ahead log and returns the number of copied pages.</summary>
    private long CheckpointWal()
    {
        _walPages = CheckpointPages / 2;
        try
        {
            var (log, copied) = _connection.QueryFirst<WalCheckpoint>("PRAGMA wal_checkpoint(PASSIVE)");
            var pages = Math.Max(0, copied - _copiedPages);
            (_walPages, _copiedPages) = copied >= log ? (0, 0) : (_walPages, copied);
            return pages;
        }
        catch (SqliteException)
        {
            // Probably a full disk. The data stays readable in the write-ahead log, and the checkpoint is retried
            // later.
            return 0;
        }
    }

    internal sealed record Head(long Id, byte[] Hash, long At, bool InOrder, long Day, long Bytes);

    /// <summary>
    /// A row of a batch, which prepares its statements once. In a batch, Dapper cuts a string to 4,000 characters and
    /// takes a byte array for a list, so the data and the blobs are objects. The other texts have lower limits.
    /// </summary>
    internal sealed record EventInsert(
        long Id,
        long At,
        string Type,
        long Severity,
        long Source,
        string? Actor,
        string? Cluster,
        string? Node,
        string? Target,
        string? Correlation,
        object Digest,
        object Hash,
        object Salt,
        string Summary,
        object? Data
    );

    internal sealed record WalCheckpoint(long Log, long Checkpointed);
}
