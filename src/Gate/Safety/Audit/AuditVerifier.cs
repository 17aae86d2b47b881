using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>Verifies the whole hash chain and reports the first row that was altered.</summary>
internal static class AuditVerifier
{
    public static AuditVerification Verify(
        SqliteConnection connection,
        AuditKey key,
        CancellationToken cancellationToken
    )
    {
        // Read from a single snapshot, because rows may be appended meanwhile.
        using var snapshot = connection.BeginTransaction(deferred: true);
        var head = connection.QueryFirstOrDefault<SignedAuditHash>(
            "SELECT seq, hash, signature FROM head",
            transaction: snapshot
        );
        var checkpoints = connection
            .Query<SignedAuditHash>("SELECT seq, hash, signature FROM checkpoints", transaction: snapshot)
            .ToDictionary(checkpoint => checkpoint.Seq);
        const string sql =
            $"SELECT {AuditTable.Columns}, payload, hash, salt FROM audit LEFT JOIN payloads USING (seq) ORDER BY seq";
        var chain = connection.Query<ChainedAuditRow>(sql, transaction: snapshot, buffered: false);
        var rows = 0L;
        var removed = 0L;
        var hash = AuditChain.InitialHash.ToArray();
        try
        {
            foreach (var row in chain)
            {
                cancellationToken.ThrowIfCancellationRequested();
                var seq = rows + 1;
                if (ValidateRow(row, seq, hash) is { } reason)
                {
                    return Failure(rows, seq, reason);
                }

                if (row.Salt is null)
                {
                    removed++;
                }

                hash = row.Hash;
                rows++;
                if (
                    checkpoints.Remove(seq, out var checkpoint)
                    && (
                        !key.Verify('c', seq, checkpoint.Hash, checkpoint.Signature)
                        || !checkpoint.Hash.AsSpan().SequenceEqual(hash)
                    )
                )
                {
                    return Failure(rows, seq, "does not match the signed checkpoint");
                }
            }
        }
        catch (Exception e)
            when (e is InvalidCastException or FormatException or ArgumentException or OverflowException)
        {
            return Failure(rows, rows + 1, "invalid row format");
        }

        if (checkpoints.Count > 0)
        {
            return Failure(
                rows,
                rows + 1,
                $"missing, although a checkpoint was signed at row {checkpoints.Keys.Min()}"
            );
        }

        if (head is null)
        {
            return rows == 0 ? new(true, 0, null, null, 0) : Failure(rows, rows, "the head of the chain is missing");
        }

        if (!key.Verify('h', head.Seq, head.Hash, head.Signature))
        {
            return Failure(rows, Math.Max(rows, 1), "the head of the chain was not signed by this server");
        }

        if (head.Seq > rows)
        {
            return Failure(rows, rows + 1, $"missing, although {head.Seq} rows were written");
        }

        return head.Seq == rows && head.Hash.AsSpan().SequenceEqual(hash)
            ? new(true, rows, null, null, removed)
            : Failure(rows, head.Seq + 1, "follows the signed end of the chain");
    }

    private static string? ValidateRow(ChainedAuditRow row, long seq, byte[] previousHash)
    {
        if (row.Seq != seq)
        {
            return "missing";
        }

        if (row.Salt is not null && !AuditChain.PayloadDigest(row.Salt, row.Text!).AsSpan().SequenceEqual(row.Payload))
        {
            return "the payload was modified";
        }

        var entry = new AuditEntry
        {
            Id = row.Id,
            Part = row.Part,
            Kind = row.Kind,
            Actor = row.Actor,
            Channel = row.Channel,
            Tool = row.Tool,
            Tier = row.Tier,
            Verdict = row.Verdict,
            Approval = row.Approval,
            Digest = row.Digest,
            Payload = "",
        };
        var hash = AuditChain.ComputeHash(previousHash, seq, row.At, entry, row.Payload);
        return hash.AsSpan().SequenceEqual(row.Hash) ? null : "this row or the previous row was modified";
    }

    private static AuditVerification Failure(long rows, long seq, string reason) =>
        new(false, rows, seq, $"Row {seq}: {reason}.", 0);

    /// <summary>An audit row with its payload. The salt and the text are null once the payload has expired.</summary>
    internal sealed record ChainedAuditRow(
        long Seq,
        string Id,
        AuditPart Part,
        long At,
        string Kind,
        string Actor,
        string Channel,
        string Tool,
        Tier Tier,
        string Verdict,
        string Approval,
        string Digest,
        byte[] Payload,
        byte[] Hash,
        byte[]? Salt,
        string? Text
    );
}
