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
        using var sql = new StatementCache(connection);
        var head = sql.QueryFirst("SELECT seq, hash, signature FROM head", r =>
            Tuple.Create(r.GetInt64(0), (byte[])r[1], (byte[])r[2])
        );
        var checkpoints = sql.Query("SELECT seq, hash, signature FROM checkpoints ORDER BY seq", r =>
                (Seq: r.GetInt64(0), Hash: (byte[])r[1], Signature: (byte[])r[2])
            )
            .ToDictionary(c => c.Seq);
        using var command = connection.CreateCommand();
        command.CommandText =
            "SELECT audit.*, payloads.salt, payloads.text FROM audit LEFT JOIN payloads USING (seq) ORDER BY audit.seq";
        using var row = command.ExecuteReader();
        var rows = 0L;
        var removed = 0L;
        var hash = AuditChain.InitialHash.ToArray();
        while (row.Read())
        {
            cancellationToken.ThrowIfCancellationRequested();
            var seq = rows + 1;
            if (ValidateRow(row, seq, hash) is { } reason)
            {
                return Failure(rows, seq, reason);
            }

            if (row.IsDBNull(14))
            {
                removed++;
            }

            hash = (byte[])row[13];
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

        if (!key.Verify('h', head.Item1, head.Item2, head.Item3))
        {
            return Failure(rows, Math.Max(rows, 1), "the head of the chain was not signed by this server");
        }

        if (head.Item1 > rows)
        {
            return Failure(rows, rows + 1, $"missing, although {head.Item1} rows were written");
        }

        return head.Item1 == rows && head.Item2.AsSpan().SequenceEqual(hash)
            ? new(true, rows, null, null, removed)
            : Failure(rows, head.Item1 + 1, "follows the signed end of the chain");
    }

    private static string? ValidateRow(SqliteDataReader row, long seq, byte[] previousHash)
    {
        try
        {
            if (row.GetInt64(0) != seq)
            {
                return "missing";
            }

            var payload = (byte[])row[12];
            if (
                !row.IsDBNull(14)
                && !AuditChain.PayloadDigest((byte[])row[14], row.GetString(15)).AsSpan().SequenceEqual(payload)
            )
            {
                return "the payload was modified";
            }

            return AuditChain
                .ComputeHash(previousHash, seq, row.GetInt64(3), AuditTable.MapEntry(row), payload)
                .AsSpan()
                .SequenceEqual((byte[])row[13])
                ? null
                : "this row or the previous row was modified";
        }
        catch (Exception e)
            when (e is InvalidCastException or FormatException or ArgumentException or OverflowException)
        {
            return "invalid row format";
        }
    }

    private static AuditVerification Failure(long rows, long seq, string reason) =>
        new(false, rows, seq, $"Row {seq}: {reason}.", 0);
}
