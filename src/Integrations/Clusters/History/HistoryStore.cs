using System.Buffers;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Clusters;

/// <summary>The only writer of <c>history.db</c>.</summary>
internal sealed class HistoryStore : IDisposable
{
    // Lets late minutes arrive before their hour is rolled up.
    private const int RollUpDelaySeconds = 120;
    private const int RawQuality = 2;
    private const int RollUpQuality = 5;
    private const long TargetRetentionSeconds = 91 * 86400;
    private readonly SqliteConnection _connection;
    private readonly Dictionary<string, long> _clusters = new(StringComparer.Ordinal);

    public HistoryStore(SqliteFile file)
    {
        _connection = file.OpenWriter(cacheKiB: 1000);
        try
        {
            using var reader = CreateCommand("SELECT key, id FROM clusters").ExecuteReader();
            while (reader.Read())
            {
                _clusters[reader.GetString(0)] = reader.GetInt64(1);
            }
        }
        catch
        {
            _connection.Dispose();
            throw;
        }
    }

    public static Schema Schema { get; } =
        new(
            "history",
            """
            CREATE TABLE clusters (id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE);
            CREATE TABLE targets (
                cluster INTEGER NOT NULL, target TEXT NOT NULL, slot INTEGER NOT NULL, seen INTEGER NOT NULL,
                PRIMARY KEY (cluster, target), UNIQUE (cluster, slot)) WITHOUT ROWID;
            CREATE TABLE chunks (
                cluster INTEGER NOT NULL, level INTEGER NOT NULL, start INTEGER NOT NULL, part INTEGER NOT NULL, data BLOB NOT NULL);
            CREATE UNIQUE INDEX chunks_place ON chunks (cluster, level, start, part);
            CREATE TABLE rolled (
                cluster INTEGER NOT NULL, level INTEGER NOT NULL, through INTEGER NOT NULL, PRIMARY KEY (cluster, level)) WITHOUT ROWID;
            """
        );

    public IEnumerable<(string Cluster, string Target, int Slot)> ReadTargets()
    {
        using var command = CreateCommand(
            "SELECT c.key, t.target, t.slot FROM targets t JOIN clusters c ON c.id = t.cluster"
        );
        using var reader = command.ExecuteReader();
        while (reader.Read())
        {
            yield return (reader.GetString(0), reader.GetString(1), reader.GetInt32(2));
        }
    }

    public void Write(MinuteBuffer minuteBuffer, IEnumerable<(string Target, int Slot)> added, long now)
    {
        using var transaction = _connection.BeginTransaction(deferred: false);
        var cluster = GetOrCreateClusterId(minuteBuffer.Cluster);
        foreach (var (target, slot) in added)
        {
            Execute("INSERT OR REPLACE INTO targets VALUES ($0, $1, $2, $3)", cluster, target, slot, now);
        }

        var chunkExists =
            (long)
                ExecuteScalar(
                    "SELECT EXISTS (SELECT 1 FROM chunks WHERE cluster = $0 AND level = 0 AND start = $1)",
                    cluster,
                    minuteBuffer.Start
                )! == 1;
        for (var part = 0; part < minuteBuffer.Groups.Count; part++)
        {
            if (
                minuteBuffer.Groups[part] is not { } values
                || !values.AsSpan().ContainsAnyExcept(MetricEncoding.Unknown)
            )
            {
                continue;
            }

            if (chunkExists)
            {
                Merge(cluster, HistoryLevel.All[0], minuteBuffer.Start, part, values);
            }

            WriteChunk(cluster, HistoryLevel.All[0], minuteBuffer.Start, part, values, RawQuality);
        }

        transaction.Commit();
        _clusters[minuteBuffer.Cluster] = cluster;
    }

    /// <summary>Writes the chunks into the gaps of the stored values, and marks their time as rolled up.</summary>
    public void Write(HistoryImport import, long now)
    {
        using var transaction = _connection.BeginTransaction(deferred: false);
        var cluster = GetOrCreateClusterId(import.Cluster);
        foreach (var (target, slot) in import.Slots)
        {
            Execute("INSERT OR REPLACE INTO targets VALUES ($0, $1, $2, $3)", cluster, target, slot, now);
        }

        foreach (var (level, start, part, values) in import.Chunks)
        {
            Merge(cluster, level, start, part, values, keepStored: true);
            WriteChunk(cluster, level, start, part, values, RawQuality);
        }

        foreach (var level in HistoryLevel.All.Skip(1))
        {
            Execute(
                "INSERT OR REPLACE INTO rolled VALUES ($0, $1, $2)",
                cluster,
                level.Number,
                level.Floor(import.End)
            );
        }

        transaction.Commit();
        _clusters[import.Cluster] = cluster;
    }

    /// <summary>
    /// Rolls up one hour or one day if one is due, and deletes expired chunks. Returns true if it rolled up anything.
    /// </summary>
    public bool RollUp(string key, long now)
    {
        if (!_clusters.TryGetValue(key, out var cluster))
        {
            return false;
        }

        for (var i = 1; i < HistoryLevel.All.Count; i++)
        {
            var from = HistoryLevel.All[i - 1];
            var to = HistoryLevel.All[i];
            var through = GetRolledUpThrough(cluster, to);
            if (
                ExecuteScalar(
                    "SELECT min(start) FROM chunks WHERE cluster = $0 AND level = $1 AND start >= $2",
                    cluster,
                    from.Number,
                    through
                )
                is not long oldest
            )
            {
                continue;
            }

            var start = to.Floor(oldest);
            var ready = i == 1 ? now - RollUpDelaySeconds : GetRolledUpThrough(cluster, from);
            if (start + to.Span > ready)
            {
                continue;
            }

            using var transaction = _connection.BeginTransaction(deferred: false);
            RollUp(cluster, from, to, start);
            Execute("INSERT OR REPLACE INTO rolled VALUES ($0, $1, $2)", cluster, to.Number, start + to.Span);
            Execute(
                "DELETE FROM chunks WHERE cluster = $0 AND level = $1 AND start < $2",
                cluster,
                from.Number,
                Math.Min(start + to.Span, now - from.Retention - from.Span)
            );
            Execute(
                "DELETE FROM chunks WHERE cluster = $0 AND level = $1 AND start < $2",
                cluster,
                to.Number,
                now - to.Retention - to.Span
            );
            transaction.Commit();
            Execute("PRAGMA incremental_vacuum(256)");
            return true;
        }

        return false;
    }

    /// <summary>
    /// Marks targets as active. Deletes and returns the targets that have been absent for so long that no chunk
    /// contains them.
    /// </summary>
    public List<string> UpdateActiveTargets(string key, IReadOnlyList<string> activeTargets, long now)
    {
        var expired = new List<string>();
        if (!_clusters.TryGetValue(key, out var cluster))
        {
            return expired;
        }

        using var transaction = _connection.BeginTransaction(deferred: false);
        foreach (var target in activeTargets)
        {
            Execute("UPDATE targets SET seen = $0 WHERE cluster = $1 AND target = $2", now, cluster, target);
        }

        using (
            var command = CreateCommand(
                "DELETE FROM targets WHERE cluster = $0 AND seen < $1 RETURNING target",
                cluster,
                now - TargetRetentionSeconds
            )
        )
        using (var reader = command.ExecuteReader())
        {
            while (reader.Read())
            {
                expired.Add(reader.GetString(0));
            }
        }

        // Chunks expire only during roll-ups, which need new data. So the chunks of an inactive cluster are deleted
        // with its last target.
        if (
            expired.Count > 0
            && ExecuteScalar("SELECT EXISTS (SELECT 1 FROM targets WHERE cluster = $0)", cluster) is 0L
        )
        {
            Execute("DELETE FROM chunks WHERE cluster = $0", cluster);
            Execute("DELETE FROM rolled WHERE cluster = $0", cluster);
        }

        transaction.Commit();
        return expired;
    }

    /// <summary>Deletes all data of a cluster, because another cluster may reuse the key.</summary>
    public void DeleteCluster(string key)
    {
        using var transaction = _connection.BeginTransaction(deferred: false);
        foreach (var table in (string[])["chunks", "targets", "rolled"])
        {
            Execute($"DELETE FROM {table} WHERE cluster IN (SELECT id FROM clusters WHERE key = $0)", key);
        }

        Execute("DELETE FROM clusters WHERE key = $0", key);
        transaction.Commit();
        _clusters.Remove(key);
    }

    public void Dispose() => _connection.Dispose();

    private long GetRolledUpThrough(long cluster, HistoryLevel level) =>
        ExecuteScalar("SELECT through FROM rolled WHERE cluster = $0 AND level = $1", cluster, level.Number) as long?
        ?? 0;

    private void RollUp(long cluster, HistoryLevel from, HistoryLevel to, long start)
    {
        var parts = new List<long>();
        using (
            var command = CreateCommand(
                "SELECT DISTINCT part FROM chunks WHERE cluster = $0 AND level = $1 AND start >= $2 AND start < $3",
                cluster,
                from.Number,
                start,
                start + to.Span
            )
        )
        using (var reader = command.ExecuteReader())
        {
            while (reader.Read())
            {
                parts.Add(reader.GetInt64(0));
            }
        }

        var fine = ArrayPool<ushort>.Shared.Rent(TargetGroup.SeriesCount * from.Points);
        var coarse = ArrayPool<ushort>.Shared.Rent(TargetGroup.SeriesCount * to.Points);
        try
        {
            foreach (var part in parts)
            {
                var result = coarse.AsSpan(0, TargetGroup.SeriesCount * to.Points);
                result.Clear();
                using var command = CreateCommand(
                    "SELECT start, data FROM chunks WHERE cluster = $0 AND level = $1 AND start >= $2 AND start < "
                        + "$3 AND part = $4",
                    cluster,
                    from.Number,
                    start,
                    start + to.Span,
                    part
                );
                using (var reader = command.ExecuteReader())
                {
                    while (reader.Read())
                    {
                        var source = fine.AsSpan(0, TargetGroup.SeriesCount * from.Points);
                        if (ChunkCodec.TryDecode((byte[])reader[1], source, from.Points))
                        {
                            Average(source, from, result, to, (int)(reader.GetInt64(0) - start) / to.Step);
                        }
                    }
                }

                WriteChunk(cluster, to, start, (int)part, result, RollUpQuality);
            }
        }
        finally
        {
            ArrayPool<ushort>.Shared.Return(fine);
            ArrayPool<ushort>.Shared.Return(coarse);
        }
    }

    private static void Average(
        ReadOnlySpan<ushort> fine,
        HistoryLevel from,
        Span<ushort> coarse,
        HistoryLevel to,
        int offset
    )
    {
        var ratio = to.Step / from.Step;
        for (var series = 0; series < TargetGroup.SeriesCount; series++)
        {
            var metric = (Metric)(series % TargetGroup.MetricCount);
            for (var point = 0; point < from.Points / ratio; point++)
            {
                var sum = 0.0;
                var count = 0;
                foreach (var code in fine.Slice(series * from.Points + point * ratio, ratio))
                {
                    if (MetricEncoding.Decode(code, metric) is not { } value)
                    {
                        continue;
                    }

                    sum += value;
                    count++;
                }

                coarse[series * to.Points + offset + point] = MetricEncoding.Encode(
                    count == 0 ? null : sum / count,
                    metric
                );
            }
        }
    }

    private void Merge(long cluster, HistoryLevel level, long start, int part, ushort[] values, bool keepStored = false)
    {
        if (
            ExecuteScalar(
                "SELECT data FROM chunks WHERE cluster = $0 AND level = $1 AND start = $2 AND part = $3",
                cluster,
                level.Number,
                start,
                part
            )
            is not byte[] data
        )
        {
            return;
        }

        var stored = new ushort[values.Length];
        if (!ChunkCodec.TryDecode(data, stored, level.Points))
        {
            return;
        }

        for (var i = 0; i < values.Length; i++)
        {
            if (values[i] == MetricEncoding.Unknown || (keepStored && stored[i] != MetricEncoding.Unknown))
            {
                values[i] = stored[i];
            }
        }
    }

    private void WriteChunk(
        long cluster,
        HistoryLevel level,
        long start,
        int part,
        ReadOnlySpan<ushort> values,
        int quality
    ) =>
        Execute(
            "INSERT OR REPLACE INTO chunks VALUES ($0, $1, $2, $3, $4)",
            cluster,
            level.Number,
            start,
            part,
            ChunkCodec.Encode(values, level.Points, quality)
        );

    private long GetOrCreateClusterId(string key) =>
        _clusters.TryGetValue(key, out var id)
            ? id
            : (long)
                ExecuteScalar(
                    "INSERT INTO clusters (key) VALUES ($0) ON CONFLICT (key) DO UPDATE SET key = $0 RETURNING id",
                    key
                )!;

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

    private SqliteCommand CreateCommand(string sql, params ReadOnlySpan<object> values)
    {
        var command = _connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters.AddWithValue($"${i}", values[i]);
        }

        return command;
    }
}
