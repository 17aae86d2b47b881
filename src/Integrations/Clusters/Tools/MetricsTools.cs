using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The tool that summarizes metric history.</summary>
internal sealed class MetricsTools(TargetResolver resolver, MetricsReader metricsReader)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description(
            "History of a node, guest or storage metric: minimum, mean, maximum, 95th percentile and "
                + "trend. The result includes the API path of the full series."
        )
    ]
    [Examples(
        "CPU usage of {guest} over the last day",
        "graph the memory history of {node} this week",
        "network traffic history of {guest}",
        "what was the peak load on {node} yesterday",
        "how has {storage} grown this month",
        "disk IO trend for {guest}",
        "average RAM use of {guest} in the past hour",
        "did {guest} spike last night",
        "CPU of {guest} today",
        "memory of {guest} over the last {number} days",
        "memory usage of {guest} this week",
        "memory of {node} in the last hour",
        "CPU load of {node} during the last {number} hours",
        "average CPU of {node} last month",
        "show a chart of the CPU of {node}",
        "graph of the memory of {guest}",
        "how was the CPU of {guest} last week",
        "how did the memory of {node} change over the past week",
        "has the CPU of {guest} been high lately",
        "how much traffic did {guest} have today",
        "disk writes of {guest} today",
        "memory trend of {node}",
        "how fast is {storage} growing",
        "network bandwidth of {node}",
        "show the memory history of {guest}",
        "has {guest} used more memory this month",
        "how much RAM did {guest} use compared to last week",
        "how busy has {node} been this week",
        "how busy was {guest} yesterday",
        "what is the quietest time of day on {node}",
        "when is {guest} the busiest",
        "is the memory of {guest} creeping up",
        "does {guest} leak memory over time",
        "how much did {guest} download today",
        "how much data did {guest} upload this week",
        "highest RAM usage of {node} this month",
        "peak CPU of {guest} on Sunday",
        "was there a CPU spike on {node} at {clock}",
        "disk reads of {guest} in the last hour",
        "plot the load of {node}",
        "how much has {storage} grown this week",
        "was {guest} idle overnight",
        "traffic of {guest} since Monday",
        "how much has the {guest} VM downloaded",
        "what was the CPU of {node} last night",
        "how did {storage} grow this year",
        "was {node} busier than usual yesterday",
        "did the load on {node} drop afterwards",
        "was {node} busy last night",
        "how much bandwidth did {guest} use today",
        "is {guest} using more memory than last week",
        "was {node} under load this morning",
        "what did the CPU of {guest} look like overnight",
        "is the memory of {guest} growing",
        "CPU graph of {node}",
        "peak memory of {guest} in {number} hours",
        "network throughput on {node} between {clock} and {clock}",
        "{storage} growth over the past month",
        "p95 CPU of {guest}",
        "max memory of {guest} this week",
        "show me a graph of {guest}"
    )]
    [OfferedTo(Audiences.Chat)]
    [Title("Usage history")]
    [Headline(
        "{?!points}There is no data on {target} ({metric}) for the last {range}.",
        "{target}: {metric} averaged {mean} over the last {range}."
    )]
    [ShowFacts(
        "Now: latest | minimum | Maximum: {maximum}[, {maximumAt}] | 95th percentile: percentile95",
        "Trend: {?trend!=unclear}{trend}[ ({changePerHour} per hour)]"
    )]
    public async Task<MetricSummary> GetMetricsHistoryAsync(
        [
            Length(1, 300),
            Description("node/NAME, guest/VMID, storage/NAME, or storage/NODE/NAME if not shared"),
            Format(ValueFormat.Resource),
            SelectsGuests
        ]
            string target,
        Metric metric,
        MetricsRange range = MetricsRange.Hour,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var matching = resolver
            .GetClusters(cluster)
            .Where(c => MetricsReader.ValidateTarget(c.Current, target) is null)
            .ToList();
        var liveCluster = matching switch
        {
            [var match] => match,
            [] => throw new ReadFailedException(
                string.Join(
                    ' ',
                    resolver
                        .GetClusters(cluster)
                        .Select(c => MetricsReader.ValidateTarget(c.Current, target))
                        .Distinct()
                )
            ),
            _ => throw new ReadFailedException(
                $"Several clusters have {target}: {string.Join(", ", matching.Select(c => c.Key))}. Specify the cluster."
            ),
        };
        var span = range.ToString().ToLowerInvariant();
        var result = await metricsReader.ReadAsync(liveCluster, target, span, cancellationToken);
        var history = result.Value
            ?? throw new ReadFailedException(result.Error!.Detail).WithFixCommands(result.Error.FixCommands);
        var series = history.Series.GetValueOrDefault(char.ToLowerInvariant($"{metric}"[0]) + $"{metric}"[1..]) ?? [];
        var path = $"/api/clusters/{liveCluster.Key}/metrics/{target}?range={span}";
        return MetricSummary.Create(
            history,
            target,
            metric,
            span,
            [.. history.Times.Zip(series).Where(p => p.Second is not null).Select(p => (p.First, p.Second!.Value))],
            path
        );
    }
}

/// <summary>The time range of a metric query.</summary>
public enum MetricsRange
{
    Hour,
    Day,
    Week,
    Month,
    Year,
}

/// <summary>
/// Statistics of a metric over a time range. The values are null if there is no data. <c>Trend</c> is rising, falling,
/// steady or unclear.
/// </summary>
public sealed record MetricSummary(
    string Cluster,
    string Target,
    Metric Metric,
    string Unit,
    string Range,
    string Source,
    DateTimeOffset? From,
    DateTimeOffset? To,
    [Unit(UnitKind.Seconds)] double StepSeconds,
    [Unit(UnitKind.Count)] int Points,
    [Unit(UnitKind.Count)] int PointsUnknown,
    [Unit(UnitKind.StatedInResult)] double? Minimum,
    [Unit(UnitKind.StatedInResult)] double? Mean,
    [Unit(UnitKind.StatedInResult)] double? Maximum,
    DateTimeOffset? MaximumAt,
    [Unit(UnitKind.StatedInResult)] double? Percentile95,
    [Unit(UnitKind.StatedInResult)] double? Latest,
    string Trend,
    [Unit(UnitKind.StatedInResult)] double? ChangePerHour,
    string Series
)
{
    // A total change below this fraction of the mean counts as steady.
    private const double MinRelativeChange = 0.05;

    // A linear fit with a lower R² shows no reliable trend.
    private const double MinRSquared = 0.3;

    internal static MetricSummary Create(
        MetricsResponse history,
        string target,
        Metric metric,
        string range,
        IReadOnlyList<(long At, double Value)> points,
        string series
    )
    {
        var unit = metric switch
        {
            Metric.Cpu => "fraction of all cores",
            Metric.Memory or Metric.Disk => "bytes",
            _ => "bytes per second",
        };
        var unknown = history.Times.Count - points.Count;
        if (points.Count == 0)
        {
            return new(
                history.Cluster,
                target,
                metric,
                unit,
                range,
                history.Source,
                null,
                null,
                history.StepSeconds,
                0,
                unknown,
                null,
                null,
                null,
                null,
                null,
                null,
                "unclear",
                null,
                series
            );
        }

        var sorted = points.Select(p => p.Value).Order().ToArray();
        var peak = points.MaxBy(p => p.Value);
        var (slope, rSquared) = FitLine(points);
        var mean = sorted.Average();
        var change = slope * (points[^1].At - points[0].At);
        var trend = change switch
        {
            _ when points.Count < 3 => "unclear",
            _ when Math.Abs(change) < MinRelativeChange * Math.Abs(mean) => "steady",
            _ when rSquared < MinRSquared => "unclear",
            > 0 => "rising",
            _ => "falling",
        };
        return new(
            history.Cluster,
            target,
            metric,
            unit,
            range,
            history.Source,
            DateTimeOffset.FromUnixTimeSeconds(points[0].At),
            DateTimeOffset.FromUnixTimeSeconds(points[^1].At),
            history.StepSeconds,
            points.Count,
            unknown,
            RoundToFourDigits(sorted[0]),
            RoundToFourDigits(mean),
            RoundToFourDigits(peak.Value),
            DateTimeOffset.FromUnixTimeSeconds(peak.At),
            RoundToFourDigits(sorted[(int)Math.Ceiling(0.95 * sorted.Length) - 1]),
            RoundToFourDigits(points[^1].Value),
            trend,
            trend is "unclear" ? null : RoundToFourDigits(slope * 3600),
            series
        );
    }

    /// <summary>Least-squares linear fit. Returns the slope per second and R².</summary>
    private static (double Slope, double Fit) FitLine(IReadOnlyList<(long At, double Value)> points)
    {
        var x = points.Average(p => (double)p.At);
        var y = points.Average(p => p.Value);
        var xx = points.Sum(p => (p.At - x) * (p.At - x));
        var xy = points.Sum(p => (p.At - x) * (p.Value - y));
        var yy = points.Sum(p => (p.Value - y) * (p.Value - y));
        return xx == 0 || yy == 0 ? (0, 1) : (xy / xx, xy * xy / (xx * yy));
    }

    /// <summary>Rounds to four significant digits, which exceeds the precision of these metrics.</summary>
    private static double RoundToFourDigits(double value)
    {
        if (value == 0 || !double.IsFinite(value))
        {
            return 0;
        }

        var scale = Math.Pow(10, 3 - Math.Floor(Math.Log10(Math.Abs(value))));
        return double.IsFinite(scale) && scale != 0 ? Math.Round(value * scale) / scale : 0;
    }
}
