namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Stores single readings, such as temperatures, in the metric history. Each has a target of its own and uses the CPU
/// metric, whose encoding keeps fractions. Negative values are stored as unknown.
/// </summary>
internal static class GaugeHistory
{
    public static HistoryPoint CreatePoint(string target, double? value) => new(target, Cpu: value);

    /// <exception cref="HistoryUnavailableException">The file cannot be read.</exception>
    public static async Task<GaugeSeries> ReadGaugeAsync(
        this MetricHistory history,
        string cluster,
        string target,
        (DateTimeOffset From, DateTimeOffset To) range,
        int maxPoints,
        CancellationToken cancellationToken
    )
    {
        var (from, to) = range;
        var series = await history.ReadAsync(cluster, target, [Metric.Cpu], from, to, maxPoints, cancellationToken);
        return new(series.Times, [.. series.Values[Metric.Cpu].Select(Round)]);
    }

    private static double? Round(double? value) => value is { } known ? Math.Round(known, 1) : null;
}

internal sealed record GaugeSeries(IReadOnlyList<DateTimeOffset> Times, IReadOnlyList<double?> Values);
