namespace Jarvis.Integrations.Clusters;

/// <summary>
/// A resolution level of the history: the step in seconds, the points per chunk, and the retention in seconds.
/// </summary>
internal sealed record HistoryLevel(int Number, int Step, int Points, long Retention)
{
    public static IReadOnlyList<HistoryLevel> All { get; } =
    [new(0, 10, 6, 2 * 3600), new(1, 60, 60, 2 * 86400), new(2, 900, 96, 90 * 86400)];

    public int Span => Step * Points;

    public long Floor(long second) => second / Span * Span;
}

/// <summary>Targets are stored in groups, so that reading one target does not decompress all of them.</summary>
internal static class TargetGroup
{
    public const int TargetCount = 32;
    public const int MetricCount = 7;
    public const int SeriesCount = TargetCount * MetricCount;

    public static int IndexOf(int slot) => slot / TargetCount;

    public static int GetSeriesIndex(int slot, Metric metric) => slot % TargetCount * MetricCount + (int)metric;
}
