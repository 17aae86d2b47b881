using System.Buffers;
using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Clusters;

/// <summary>Aggregates the metrics of one target from all resolution levels that cover the requested range.</summary>
internal sealed class HistoryReader(HistoryLevel level, int stride, long start, int points, long notBefore)
{
    private readonly double[] _sums = new double[points * TargetGroup.MetricCount];
    private readonly int[] _seconds = new int[points * TargetGroup.MetricCount];

    public HistorySeries ToSeries(IReadOnlyList<Metric> metrics)
    {
        var step = level.Step * stride;
        return new HistorySeries(
            [
                .. Enumerable
                    .Range(0, points)
                    .Select(i =>
                        DateTimeOffset.FromUnixTimeMilliseconds((start + (long)i * step) * 1000 + step * 500L)
                    ),
            ],
            TimeSpan.FromSeconds(step),
            metrics
                .Distinct()
                .ToDictionary(
                    metric => metric,
                    metric =>
                        (IReadOnlyList<double?>)[.. Enumerable.Range(0, points).Select(i => GetAverage(i, metric))]
                )
        );
    }

    /// <summary>Adds the stored data up to the end time, using the coarsest level that covers each period.</summary>
    public void Add(SqliteFile file, string cluster, string target, long end)
    {
        using var connection = file.OpenReader();
        var stored = connection.QueryFirstOrDefault<StoredSlot>(
            """
            SELECT t.cluster, t.slot FROM targets t JOIN clusters c ON c.id = t.cluster
            WHERE c.key = @cluster AND t.target = @target
            """,
            new { cluster, target }
        );
        if (stored is null)
        {
            return;
        }

        var from = start;
        for (var number = level.Number; number >= 0; number--)
        {
            var source = HistoryLevel.All[number];
            var through = number == 0 ? end : HistoryStore.GetRolledUpThrough(connection, stored.Cluster, source);
            if (through <= from)
            {
                continue;
            }

            Add(connection, stored.Cluster, stored.Slot, source, from, Math.Min(end, through));
            from = through;
        }
    }

    /// <summary>Adds a minute that has not been written to the file yet.</summary>
    public void Add(MinuteBuffer minuteBuffer, int slot)
    {
        if (
            TargetGroup.IndexOf(slot) < minuteBuffer.Groups.Count
            && minuteBuffer.Groups[TargetGroup.IndexOf(slot)] is { } values
        )
        {
            Add(values, slot, HistoryLevel.All[0], minuteBuffer.Start);
        }
    }

    private void Add(SqliteConnection connection, long cluster, int slot, HistoryLevel source, long from, long end)
    {
        var size = TargetGroup.SeriesCount * source.Points;
        var values = ArrayPool<ushort>.Shared.Rent(size);
        try
        {
            var part = TargetGroup.IndexOf(slot);
            foreach (var chunk in HistoryStore.ReadChunks(connection, cluster, source, part, source.Floor(from), end))
            {
                if (ChunkCodec.TryDecode(chunk.Data, values.AsSpan(0, size), source.Points))
                {
                    Add(values, slot, source, chunk.Start);
                }
            }
        }
        finally
        {
            ArrayPool<ushort>.Shared.Return(values);
        }
    }

    private void Add(ushort[] values, int slot, HistoryLevel source, long chunkStart)
    {
        for (var metric = Metric.Cpu; metric <= Metric.DiskWrite; metric++)
        {
            var series = TargetGroup.GetSeriesIndex(slot, metric) * source.Points;
            for (var point = 0; point < source.Points; point++)
            {
                var second = chunkStart + (long)point * source.Step - start;
                var index = second / (level.Step * stride);
                if (
                    second < 0
                    || second + start < notBefore
                    || index >= points
                    || MetricEncoding.Decode(values[series + point], metric) is not { } value
                )
                {
                    continue;
                }

                _sums[index * TargetGroup.MetricCount + (int)metric] += value * source.Step;
                _seconds[index * TargetGroup.MetricCount + (int)metric] += source.Step;
            }
        }
    }

    private double? GetAverage(int point, Metric metric)
    {
        var index = point * TargetGroup.MetricCount + (int)metric;
        return _seconds[index] == 0 ? null : _sums[index] / _seconds[index];
    }

    internal sealed record StoredSlot(long Cluster, int Slot);
}
