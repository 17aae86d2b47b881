namespace Jarvis.Integrations.Clusters;

/// <summary>The values of one group of targets during one span of a level.</summary>
internal sealed record ImportedChunk(HistoryLevel Level, long Start, int Part, ushort[] Values);

/// <summary>Metrics from before they were recorded, in the chunks that recording and roll-ups would have left.</summary>
internal sealed class HistoryImport(string cluster, long end)
{
    public string Cluster => cluster;

    /// <summary>Each level ends with its last whole span before this second.</summary>
    public long End => end;

    public Dictionary<string, int> Slots { get; } = new(StringComparer.Ordinal);

    public List<ImportedChunk> Chunks { get; } = [];

    /// <param name="level">The level.</param>
    /// <param name="start">The first second of a span of the level.</param>
    /// <param name="read">Returns the metrics at a time.</param>
    /// <param name="assignSlot">Returns the slot of a target, or null if the target is not recorded.</param>
    public void AddSpan(
        HistoryLevel level,
        long start,
        Func<DateTimeOffset, IEnumerable<HistoryPoint>> read,
        Func<string, int?> assignSlot
    )
    {
        Dictionary<int, ushort[]> groups = [];
        for (var index = 0; index < level.Points; index++)
        {
            foreach (
                var point in read(DateTimeOffset.FromUnixTimeSeconds(start + (index * level.Step) + (level.Step / 2)))
            )
            {
                if (!Slots.TryGetValue(point.Target, out var slot))
                {
                    if (assignSlot(point.Target) is not { } assigned)
                    {
                        continue;
                    }

                    Slots[point.Target] = slot = assigned;
                }

                var part = TargetGroup.IndexOf(slot);
                if (!groups.TryGetValue(part, out var values))
                {
                    groups[part] = values = new ushort[TargetGroup.SeriesCount * level.Points];
                }

                for (var metric = Metric.Cpu; metric <= Metric.DiskWrite; metric++)
                {
                    var series = TargetGroup.GetSeriesIndex(slot, metric);
                    values[(series * level.Points) + index] = MetricEncoding.Encode(point[metric], metric);
                }
            }
        }

        Chunks.AddRange(groups.Select(group => new ImportedChunk(level, start, group.Key, group.Value)));
    }
}
