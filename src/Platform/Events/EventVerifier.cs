using System.Globalization;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Events;

/// <summary>
/// Verifies the hash chain one page at a time, so that write-ahead log checkpoints can run in between.
/// </summary>
internal sealed class EventVerifier(SqliteConnection connection)
{
    private const int PageRows = 2000;
    private readonly EventChain _chain = new();
    private byte[] _hash = EventChain.InitialHash;
    private long _lastId;
    private long _rows;
    private long _deletedTexts;

    /// <summary>Whether the last rows hash to <paramref name="hash"/>.</summary>
    public static bool IsTailValid(SqliteConnection connection, long id, byte[] hash, int rows)
    {
        var verifier = new EventVerifier(connection);
        using (
            var command = verifier.CreateCommand("SELECT id, hash FROM events WHERE id = $0", Math.Max(0, id - rows))
        )
        using (var reader = command.ExecuteReader())
        {
            if (reader.Read())
            {
                verifier._lastId = reader.GetInt64(0);
                verifier._hash = (byte[])reader[1];
            }
            else
            {
                verifier.SkipRemoved();
            }
        }

        return verifier.VerifyThrough(id, CancellationToken.None) is null
            && verifier._hash.AsSpan().SequenceEqual(hash);
    }

    public VerifyResult Verify(ChainKey key, CancellationToken cancellationToken)
    {
        var checkpoint = SkipRemoved();
        var (end, headHash, signature, last) = ReadHead();
        if (end is null)
        {
            return last == 0 ? CreateResult(0, null, null) : CreateResult(0, 1, "The signed head is missing.");
        }

        if (checkpoint is { } c && !key.Verify("through", c.Through, c.Hash, c.Signature))
        {
            return CreateResult(c.Through, c.Through, "The retention checkpoint is not signed with events.key.");
        }

        if (!key.Verify("head", end.Value, headHash, signature))
        {
            return CreateResult(_lastId, end, "The head is not signed with events.key.");
        }

        if (VerifyThrough(end.Value, cancellationToken) is { } failure)
        {
            return CreateResult(checkpoint?.Through ?? 0, failure.Id, failure.Reason);
        }

        if (last > end)
        {
            return CreateResult(checkpoint?.Through ?? 0, end + 1, "There are rows after the signed head.");
        }

        return _hash.AsSpan().SequenceEqual(headHash)
            ? CreateResult(checkpoint?.Through ?? 0, null, null)
            : CreateResult(checkpoint?.Through ?? 0, end, "The last row does not match the signed head.");
    }

    private VerifyResult CreateResult(long through, long? brokenAt, string? reason) =>
        new()
        {
            Ok = reason is null,
            Rows = _rows,
            DeletedTexts = _deletedTexts,
            RemovedThrough = through,
            BrokenAt = brokenAt,
            Reason = reason,
        };

    private (long Id, string Reason)? VerifyThrough(long end, CancellationToken cancellationToken)
    {
        while (_lastId < end)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var before = _lastId;
            if (VerifyPage(end) is { } failure)
            {
                return failure;
            }

            // Retention may have deleted the next rows during verification.
            if (_lastId == before && (SkipRemoved() is null || _lastId <= before))
            {
                return Missing(before + 1);
            }
        }

        return null;
    }

    private (long Id, string Reason)? VerifyPage(long end)
    {
        using var command = CreateCommand(
            """
            SELECT e.id, e.at, e.type, e.severity, e.source, e.actor, e.cluster, e.node, e.target, e.correlation,
                   e.digest, e.hash, t.salt, t.summary, t.data
            FROM events e LEFT JOIN event_texts t ON t.id = e.id WHERE e.id > $0 AND e.id <= $1 ORDER BY e.id LIMIT $2
            """,
            _lastId,
            end,
            PageRows
        );
        using var reader = command.ExecuteReader();
        while (reader.Read())
        {
            var row = new ChainedRow(
                reader.GetInt64(0),
                reader.GetInt64(1),
                reader.GetString(2),
                reader.GetInt64(3),
                reader.GetInt64(4),
                GetNullableString(reader, 5),
                GetNullableString(reader, 6),
                GetNullableString(reader, 7),
                GetNullableString(reader, 8),
                GetNullableString(reader, 9),
                (byte[])reader[10]
            );
            if (row.Id != _lastId + 1)
            {
                if (SkipRemoved() is null || _lastId < row.Id - 1)
                {
                    return Missing(_lastId + 1);
                }

                return null;
            }

            var hash = _chain.ComputeHash(_hash, row);
            if (!hash.AsSpan().SequenceEqual((byte[])reader[11]))
            {
                return (row.Id, Invariant($"Row {row.Id} has been modified."));
            }

            if (reader.IsDBNull(12))
            {
                _deletedTexts++;
            }
            else if (
                !_chain
                    .ComputeTextDigest((byte[])reader[12], reader.GetString(13), GetNullableString(reader, 14))
                    .AsSpan()
                    .SequenceEqual(row.TextDigest)
            )
            {
                return (row.Id, Invariant($"The text of row {row.Id} has been modified."));
            }

            _lastId = row.Id;
            _hash = hash;
            _rows++;
        }

        return null;
    }

    private (long Through, byte[] Hash, byte[] Signature)? SkipRemoved()
    {
        using var command = CreateCommand(
            "SELECT through, hash, signature FROM checkpoints ORDER BY through DESC LIMIT 1"
        );
        using var reader = command.ExecuteReader();
        if (!reader.Read())
        {
            return null;
        }

        var checkpoint = (reader.GetInt64(0), (byte[])reader[1], (byte[])reader[2]);
        if (checkpoint.Item1 > _lastId)
        {
            _lastId = checkpoint.Item1;
            _hash = checkpoint.Item2;
        }

        return checkpoint;
    }

    private (long? Id, byte[] Hash, byte[] Signature, long Last) ReadHead()
    {
        using var command = CreateCommand(
            "SELECT h.id, h.hash, h.signature, l.id FROM (SELECT coalesce(max(id), 0) AS id FROM events) "
                + "l LEFT JOIN head h"
        );
        using var reader = command.ExecuteReader();
        reader.Read();
        return reader.IsDBNull(0)
            ? (null, [], [], reader.GetInt64(3))
            : (reader.GetInt64(0), (byte[])reader[1], (byte[])reader[2], reader.GetInt64(3));
    }

    private static (long Id, string Reason) Missing(long id) => (id, Invariant($"Row {id} is missing."));

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static string? GetNullableString(SqliteDataReader reader, int column) =>
        reader.IsDBNull(column) ? null : reader.GetString(column);

    private SqliteCommand CreateCommand(string sql, params ReadOnlySpan<object> values)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters.AddWithValue($"${i}", values[i]);
        }

        return command;
    }
}
