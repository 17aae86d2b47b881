using System.Security.Cryptography;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Jarvis.Platform.Events;

/// <summary>The only writer of <c>events.db</c>. After any exception, dispose it and open a new instance.</summary>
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
    private readonly SqliteCommand _insertRow;
    private readonly SqliteCommand _insertText;
    private readonly SqliteCommand _saveHead;
    private Head _head;
    private long _walPages;
    private long _copiedPages;

    public EventStore(SqliteFile file, string keyPath, TimeProvider time)
    {
        _time = time;
        _connection = file.OpenWriter(cacheKiB: 4000);
        try
        {
            _key = ChainKey.Load(keyPath);
            Execute("PRAGMA wal_autocheckpoint = 0");
            _insertRow = Prepare(
                "INSERT INTO events VALUES ($id, $at, $type, $severity, $source, $actor, $cluster, $node, $target, $correlation, $digest, $hash)",
                "$id",
                "$at",
                "$type",
                "$severity",
                "$source",
                "$actor",
                "$cluster",
                "$node",
                "$target",
                "$correlation",
                "$digest",
                "$hash"
            );
            _insertText = Prepare(
                "INSERT INTO event_texts VALUES ($id, $salt, $summary, $data)",
                "$id",
                "$salt",
                "$summary",
                "$data"
            );
            _saveHead = Prepare(
                "INSERT OR REPLACE INTO head VALUES (1, $id, $hash, $signature, $at, $in_order, $day, $bytes)",
                "$id",
                "$hash",
                "$signature",
                "$at",
                "$in_order",
                "$day",
                "$bytes"
            );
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
            _insertRow.Transaction = _insertText.Transaction = transaction;
            foreach (var pending in events)
            {
                head = Insert(pending, head, at);
                rows.Add(new EventRow(head.Id, DateTimeOffset.FromUnixTimeMilliseconds(at), pending.Event));
            }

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
        var through = (long)ExecuteScalar("SELECT coalesce(max(through), 0) FROM checkpoints")!;
        var first = ExecuteScalar("SELECT min(id) FROM events") as long? ?? long.MaxValue;
        if (first > through)
        {
            var firstKeptId =
                ExecuteScalar(
                    "SELECT id FROM events WHERE at >= $0 ORDER BY id LIMIT 1",
                    cutoff.ToUnixTimeMilliseconds()
                ) as long?
                ?? _head.Id + 1;
            if (firstKeptId - 1 <= through)
            {
                return false;
            }

            through = firstKeptId - 1;
            var hash = (byte[])ExecuteScalar("SELECT hash FROM events WHERE id = $0", through)!;
            Execute(
                "INSERT INTO checkpoints VALUES ($0, $1, $2, $3)",
                through,
                hash,
                _time.GetUtcNow().ToUnixTimeMilliseconds(),
                _key.Sign("through", through, hash)
            );
        }

        using (var transaction = _connection.BeginTransaction(deferred: false))
        {
            var last = Math.Min(through, first + maxRows - 1);
            Execute("DELETE FROM event_texts WHERE id <= $0", last);
            Execute("DELETE FROM events WHERE id <= $0", last);
            transaction.Commit();
        }

        Execute("PRAGMA incremental_vacuum(1000)");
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
        Execute("PRAGMA secure_delete = ON");
        var hasMore = false;
        foreach (var type in types)
        {
            using var command = CreateCommand(
                "DELETE FROM event_texts WHERE id IN (SELECT e.id FROM events e JOIN event_texts t ON t.id = "
                    + "e.id WHERE e.type = $0 AND e.at < $1 LIMIT $2)",
                [type, cutoff.ToUnixTimeMilliseconds(), maxRows]
            );
            hasMore |= command.ExecuteNonQuery() == maxRows;
        }

        Execute("PRAGMA secure_delete = OFF");
        TrackWritesAndCheckpoint();
        return hasMore;
    }

    public void Dispose()
    {
        try
        {
            Execute("PRAGMA wal_checkpoint(TRUNCATE)");
        }
        catch (SqliteException)
        {
            // The write-ahead log is intact and is checkpointed at the next start.
        }

        _connection.Dispose();
    }

    private Head Insert(PendingEvent pending, Head head, long at)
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
        Bind(
            _insertRow,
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
            hash
        );
        _insertRow.ExecuteNonQuery();
        Bind(_insertText, id, pending.Salt, newEvent.Summary, pending.DataText);
        _insertText.ExecuteNonQuery();
        return head with { Id = id, Hash = hash };
    }

    private void SaveHead(SqliteTransaction transaction, Head head)
    {
        _saveHead.Transaction = transaction;
        Bind(
            _saveHead,
            head.Id,
            head.Hash,
            _key.Sign("head", head.Id, head.Hash),
            head.At,
            head.InOrder ? 1L : 0L,
            head.Day,
            head.Bytes
        );
        _saveHead.ExecuteNonQuery();
    }

    private Head LoadHead()
    {
        var last = (long)
            ExecuteScalar(
                "SELECT max((SELECT coalesce(max(id), 0) FROM events), (SELECT coalesce(max(id), 0) FROM event_texts))"
            )!;
        using var command = _connection.CreateCommand();
        command.CommandText = "SELECT id, hash, signature, at, in_order, day, bytes FROM head";
        using var reader = command.ExecuteReader();
        if (!reader.Read())
        {
            if (last > 0)
            {
                Damage = "The signed head of the event log is missing.";
            }

            return new Head(last, EventChain.InitialHash, 0, true, Today, 0);
        }

        var head = new Head(
            reader.GetInt64(0),
            (byte[])reader[1],
            reader.GetInt64(3),
            reader.GetInt64(4) == 1,
            reader.GetInt64(5),
            reader.GetInt64(6)
        );
        if (!_key.Verify("head", head.Id, head.Hash, (byte[])reader[2]))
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
            using var command = CreateCommand("PRAGMA wal_checkpoint(PASSIVE)", []);
            using var reader = command.ExecuteReader();
            reader.Read();
            var log = reader.GetInt64(1);
            var copied = reader.GetInt64(2);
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

    private SqliteCommand Prepare(string sql, params ReadOnlySpan<string> names)
    {
        var command = _connection.CreateCommand();
        command.CommandText = sql;
        foreach (var name in names)
        {
            command.Parameters.Add(new SqliteParameter { ParameterName = name });
        }

        command.Prepare();
        return command;
    }

    private static void Bind(SqliteCommand command, params ReadOnlySpan<object?> values)
    {
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters[i].Value = values[i] ?? DBNull.Value;
        }
    }

    private object? ExecuteScalar(string sql, params ReadOnlySpan<object> values)
    {
        using var command = CreateCommand(sql, values);
        return command.ExecuteScalar();
    }

    private void Execute(string sql, params ReadOnlySpan<object> values)
    {
        using var command = CreateCommand(sql, values);
        command.ExecuteNonQuery();
    }

    private SqliteCommand CreateCommand(string sql, ReadOnlySpan<object> values)
    {
        var command = _connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters.AddWithValue($"${i}", values[i]);
        }

        return command;
    }

    private sealed record Head(long Id, byte[] Hash, long At, bool InOrder, long Day, long Bytes);
}
