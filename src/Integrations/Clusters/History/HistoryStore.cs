using System.Buffers;
using Dapper;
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
            foreach (var (key, id) in ReadClusters())
            {
                _clusters[key] = id;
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

    public IEnumerable<TargetSlotRow> ReadTargets() =>
        _connection.Query<TargetSlotRow>(
            "SELECT c.key AS cluster, t.target, t.slot FROM targets t JOIN clusters c ON c.id = t.cluster"
        );

    public void Write(MinuteBuffer minuteBuffer, IEnumerable<(string Target, int Slot)> added, long now)
    {
        using var transaction = _connection.BeginTransaction(deferred: false);
        var cluster = GetOrCreateClusterId(transaction, minuteBuffer.Cluster);
        foreach (var (target, slot) in added)
        {
            WriteTarget(transaction, cluster, target, slot, now);
        }

        var chunkExists = _connection.ExecuteScalar<bool>(
            "SELECT EXISTS (SELECT 1 FROM chunks WHERE cluster = @cluster AND level = 0 AND start = @Start)",
            new { cluster, minuteBuffer.Start },
            transaction
        );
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
                Merge(transaction, cluster, HistoryLevel.All[0], minuteBuffer.Start, part, values);
            }

            WriteChunk(transaction, cluster, HistoryLevel.All[0], minuteBuffer.Start, part, values, RawQuality);
        }

        transaction.Commit();
        _clusters[minuteBuffer.Cluster] = cluster;
    }

    /// <summary>Writes the chunks into the gaps of the stored values, and marks their time as rolled up.</summary>
    public void Write(HistoryImport import, long now)
    {
        using var transaction = _connection.BeginTransaction(deferred: false);
        var cluster = GetOrCreateClusterId(transaction, import.Cluster);
        foreach (var (target, slot) in import.Slots)
        {
            WriteTarget(transaction, cluster, target, slot, now);
        }

        foreach (var (level, start, part, values) in import.Chunks)
        {
            Merge(transaction, cluster, level, start, part, values, keepStored: true);
            WriteChunk(transaction, cluster, level, start, part, values, RawQuality);
        }

        foreach (var level in HistoryLevel.All.Skip(1))
        {
            SetRolledUpThrough(transaction, cluster, level, level.Floor(import.End));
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
            var through = GetRolledUpThrough(_connection, cluster, to);
            var oldest = _connection.ExecuteScalar<long?>(
                "SELECT min(start) FROM chunks WHERE cluster = @cluster AND level = @Number AND start >= @through",
                new
                {
                    cluster,
                    from.Number,
                    through,
                }
            );
            if (oldest is null)
            {
                continue;
            }

            var start = to.Floor(oldest.Value);
            var ready = i == 1 ? now - RollUpDelaySeconds : GetRolledUpThrough(_connection, cluster, from);
            if (start + to.Span > ready)
            {
                continue;
            }

            using var transaction = _connection.BeginTransaction(deferred: false);
            RollUp(transaction, cluster, from, to, start);
            SetRolledUpThrough(transaction, cluster, to, start + to.Span);
            DeleteChunks(transaction, cluster, from, Math.Min(start + to.Span, now - from.Retention - from.Span));
            DeleteChunks(transaction, cluster, to, now - to.Retention - to.Span);
            transaction.Commit();
            _connection.Execute("PRAGMA incremental_vacuum(256)");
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
        if (!_clusters.TryGetValue(key, out var cluster))
        {
            return [];
        }

        using var transaction = _connection.BeginTransaction(deferred: false);
        foreach (var target in activeTargets)
        {
            _connection.Execute(
                "UPDATE targets SET seen = @now WHERE cluster = @cluster AND target = @target",
                new
                {
                    now,
                    cluster,
                    target,
                },
                transaction
            );
        }

        var expired = _connection
            .Query<string>(
                "DELETE FROM targets WHERE cluster = @cluster AND seen < @cutoff RETURNING target",
                new { cluster, cutoff = now - TargetRetentionSeconds },
                transaction
            )
            .ToList();

        // Chunks expire only during roll-ups, which need new data. So the chunks of an inactive cluster are deleted
        // with its last target.
        if (
            expired.Count > 0
            && !_connection.ExecuteScalar<bool>(
                "SELECT EXISTS (SELECT 1 FROM targets WHERE cluster = @cluster)",
                new { cluster },
                transaction
            )
        )
        {
            _connection.Execute("DELETE FROM chunks WHERE cluster = @cluster", new { cluster }, transaction);
            _connection.Execute("DELETE FROM rolled WHERE cluster = @cluster", new { cluster }, transaction);
        }

        transaction.Commit();
        return expired;
    }

    /// <summary>Deletes all data of a cluster, because another cluster may reuse the key.</summary>
    public void DeleteCluster(string key)
    {
        using var transaction = _connection.BeginTransaction(deferred: false);
        _connection.Execute(
            """
            DELETE FROM chunks WHERE cluster IN (SELECT id FROM clusters WHERE key = @key);
            DELETE FROM targets WHERE cluster IN (SELECT id FROM clusters WHERE key = @key);
            DELETE FROM rolled WHERE cluster IN (SELECT id FROM clusters WHERE key = @key);
            DELETE FROM clusters WHERE key = @key
            """,
            new { key },
            transaction
        );
        transaction.Commit();
        _clusters.Remove(key);
    }

    public void Dispose() => _connection.Dispose();

    public static long GetRolledUpThrough(SqliteConnection connection, long cluster, HistoryLevel level) =>
        connection.ExecuteScalar<long?>(
            "SELECT through FROM rolled WHERE cluster = @cluster AND level = @Number",
            new { cluster, level.Number }
        ) ?? 0;

    /// <summary>Streams the chunks of one target group that start at or after <paramref name="from"/> and before the end.</summary>
    public static IEnumerable<ChunkRow> ReadChunks(
        SqliteConnection connection,
        long cluster,
        HistoryLevel level,
        int part,
        long from,
        long end,
        SqliteTransaction? transaction = null
    ) =>
        connection.Query<ChunkRow>(
            """
            SELECT start, data FROM chunks
            WHERE cluster = @cluster AND level = @Number AND start >= @from AND start < @end AND part = @part
            """,
            new
            {
                cluster,
                level.Number,
                from,
                end,
                part,
            },
            transaction,
            buffered: false
        );

    private IEnumerable<ClusterIdRow> ReadClusters() => _connection.Query<ClusterIdRow>("SELECT key, id FROM clusters");

    private void RollUp(SqliteTransaction transaction, long cluster, HistoryLevel from, HistoryLevel to, long start)
    {
        var end = start + to.Span;
        var parts = _connection.Query<int>(
            """
            SELECT DISTINCT part FROM chunks
            WHERE cluster = @cluster AND level = @Number AND start >= @start AND start < @end
            """,
            new
            {
                cluster,
                from.Number,
                start,
                end,
            },
            transaction
        );
        var fine = ArrayPool<ushort>.Shared.Rent(TargetGroup.SeriesCount * from.Points);
        var coarse = ArrayPool<ushort>.Shared.Rent(TargetGroup.SeriesCount * to.Points);
        try
        {
            foreach (var part in parts)
            {
                var result = coarse.AsSpan(0, TargetGroup.SeriesCount * to.Points);
                result.Clear();
                foreach (var chunk in ReadChunks(_connection, cluster, from, part, start, end, transaction))
                {
                    var source = fine.AsSpan(0, TargetGroup.SeriesCount * from.Points);
                    if (ChunkCodec.TryDecode(chunk.Data, source, from.Points))
                    {
                        Average(source, from, result, to, (int)(chunk.Start - start) / to.Step);
                    }
                }

                WriteChunk(transaction, cluster, to, start, part, result, RollUpQuality);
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

    private void Merge(
        SqliteTransaction transaction,
        long cluster,
        HistoryLevel level,
        long start,
        int part,
        ushort[] values,
        bool keepStored = false
    )
    {
        var chunk = ReadChunks(_connection, cluster, level, part, start, start + 1, transaction).FirstOrDefault();
        if (chunk is null)
        {
            return;
        }

        var stored = new ushort[values.Length];
        if (!ChunkCodec.TryDecode(chunk.Data, stored, level.Points))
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
        SqliteTransaction transaction,
        long cluster,
        HistoryLevel level,
        long start,
        int part,
        ReadOnlySpan<ushort> values,
        int quality
    ) =>
        _connection.Execute(
            "INSERT OR REPLACE INTO chunks VALUES (@cluster, @Number, @start, @part, @data)",
            new
            {
                cluster,
                level.Number,
                start,
                part,
                data = (object)ChunkCodec.Encode(values, level.Points, quality),
            },
            transaction
        );

    private void DeleteChunks(SqliteTransaction transaction, long cluster, HistoryLevel level, long before) =>
        _connection.Execute(
            "DELETE FROM chunks WHERE cluster = @cluster AND level = @Number AND start < @before",
            new
            {
                cluster,
                level.Number,
                before,
            },
            transaction
        );

    private void WriteTarget(SqliteTransaction transaction, long cluster, string target, int slot, long now) =>
        _connection.Execute(
            "INSERT OR REPLACE INTO targets VALUES (@cluster, @target, @slot, @now)",
            new
            {
                cluster,
                target,
                slot,
                now,
            },
            transaction
        );

    private void SetRolledUpThrough(SqliteTransaction transaction, long cluster, HistoryLevel level, long through) =>
        _connection.Execute(
            "INSERT OR REPLACE INTO rolled VALUES (@cluster, @Number, @through)",
            new
            {
                cluster,
                level.Number,
                through,
            },
            transaction
        );

    private long GetOrCreateClusterId(SqliteTransaction transaction, string key) =>
        _clusters.TryGetValue(key, out var id)
            ? id
            : _connection.ExecuteScalar<long>(
                "INSERT INTO clusters (key) VALUES (@key) ON CONFLICT (key) DO UPDATE SET key = @key RETURNING id",
                new { key },
                transaction
            );

    internal sealed record ClusterIdRow(string Key, long Id);

    internal sealed record TargetSlotRow(string Cluster, string Target, int Slot);

    internal sealed record ChunkRow(long Start, byte[] Data);
}
