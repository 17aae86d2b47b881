using System.Globalization;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Events;

/// <summary>
/// Verifies the hash chain one page at a time, so that write-ahead log checkpoints can run in between.
/// </summary>
[StrictTypes]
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
        var start = Math.Max(0, id - rows);
        var startHash = connection.QueryFirstOrDefault<byte[]>(
            "SELECT hash FROM events WHERE id = @start",
            new { start }
        );
        if (startHash is null)
        {
            verifier.SkipRemoved();
        }
        else
        {
            verifier._lastId = start;
            verifier._hash = startHash;
        }

        return verifier.VerifyThrough(id, CancellationToken.None) is null
            && verifier._hash.AsSpan().SequenceEqual(hash);
    }

    public VerifyResult Verify(ChainKey key, CancellationToken cancellationToken)
    {
        var checkpoint = SkipRemoved();
        var (end, headHash, signature, last) = connection.QueryFirst<ChainEnd>(
            """
            SELECT h.id, h.hash, h.signature, l.id AS last_id
            FROM (SELECT coalesce(max(id), 0) AS id FROM events) l LEFT JOIN head h
            """
        );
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
        var page = connection.Query<HashedEvent>(
            """
            SELECT e.id, e.at, e.type, e.severity, e.source, e.actor, e.cluster, e.node, e.target, e.correlation,
                   e.digest, e.hash, t.salt, t.summary, t.data
            FROM events e LEFT JOIN event_texts t ON t.id = e.id
            WHERE e.id > @after AND e.id <= @end ORDER BY e.id LIMIT @PageRows
            """,
            new
            {
                after = _lastId,
                end,
                PageRows,
            },
            buffered: false
        );
        foreach (var row in page)
        {
            if (row.Id != _lastId + 1)
            {
                if (SkipRemoved() is null || _lastId < row.Id - 1)
                {
                    return Missing(_lastId + 1);
                }

                return null;
            }

            var hash = _chain.ComputeHash(_hash, row.ToChainedRow());
            if (!hash.AsSpan().SequenceEqual(row.Hash))
            {
                return (row.Id, Invariant($"Row {row.Id} has been modified."));
            }

            if (row.Salt is null)
            {
                _deletedTexts++;
            }
            else if (!_chain.ComputeTextDigest(row.Salt, row.Summary!, row.Data).AsSpan().SequenceEqual(row.Digest))
            {
                return (row.Id, Invariant($"The text of row {row.Id} has been modified."));
            }

            _lastId = row.Id;
            _hash = hash;
            _rows++;
        }

        return null;
    }

    private RetentionCheckpoint? SkipRemoved()
    {
        var checkpoint = connection.QueryFirstOrDefault<RetentionCheckpoint>(
            "SELECT through, hash, signature FROM checkpoints ORDER BY through DESC LIMIT 1"
        );
        if (checkpoint is not null && checkpoint.Through > _lastId)
        {
            _lastId = checkpoint.Through;
            _hash = checkpoint.Hash;
        }

        return checkpoint;
    }

    private static (long Id, string Reason) Missing(long id) => (id, Invariant($"Row {id} is missing."));

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    internal sealed record RetentionCheckpoint(long Through, byte[] Hash, byte[] Signature);

    /// <summary>The signed head, whose members are null if it is missing, and the ID of the last row.</summary>
    internal sealed record ChainEnd(long? Id, byte[]? Hash, byte[]? Signature, long LastId);

    /// <summary>An event with its hashes. The salt and the summary are null once the text has been deleted.</summary>
    internal sealed record HashedEvent(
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
        byte[] Digest,
        byte[] Hash,
        byte[]? Salt,
        string? Summary,
        string? Data
    )
    {
        public ChainedRow ToChainedRow() =>
            new(Id, At, Type, Severity, Source, Actor, Cluster, Node, Target, Correlation, Digest);
    }
}
