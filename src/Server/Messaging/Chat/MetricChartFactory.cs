using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Messaging;

internal sealed record MetricChart(byte[] Png, string Caption);

/// <summary>Charts the metric that an answer has read, as the dashboard's chat does. It obeys the current scope.</summary>
internal sealed class MetricChartFactory(LiveClusters clusters, MetricsReader reader)
{
    private static readonly string[] ByteUnits = ["B", "KiB", "MiB", "GiB", "TiB"];

    public static bool HasChart(ChatToolLine call) =>
        call is { Name: "get_metrics_history", Status: ToolStatus.Completed, Args.ValueKind: JsonValueKind.Object };

    /// <summary>Returns null if the target is gone or has no data.</summary>
    public async Task<MetricChart?> CreateAsync(ChatToolLine call, CancellationToken cancellationToken)
    {
        var target = GetArgument(call, "target") ?? "";
        var range = GetArgument(call, "range") ?? "hour";
        var key = GetArgument(call, "cluster");
        var cluster = clusters.All.FirstOrDefault(c =>
            (key is null || c.Key == key) && MetricsReader.ValidateTarget(c.Current, target) is null
        );
        var metricName = GetArgument(call, "metric")?.Replace("_", "", StringComparison.Ordinal);
        if (
            cluster is null
            || !MetricsReader.Ranges.ContainsKey(range)
            || !Enum.TryParse<Metric>(metricName, ignoreCase: true, out var metric)
        )
        {
            return null;
        }

        var history = (await reader.ReadAsync(cluster, target, range, cancellationToken)).Value;
        var values = history?.Series.GetValueOrDefault(MetricsReader.GetSeriesName(metric));
        if (history is null || values?.Max() is not { } peak || history.Times.Count < 2)
        {
            return null;
        }

        var (factor, unit) = GetUnit(metric, peak);
        var points = history.Times.Zip(values, (at, value) => new ChartPoint(at, value * factor)).ToList();
        var name = ResourceRef.Parse(target).Describe(cluster.Current);
        return new(LineChart.Render(points), $"{GetTitle(metric)} of {name} in {unit}, last {range}");
    }

    private static string? GetArgument(ChatToolLine call, string name) =>
        call.Args.TryGetProperty(name, out var value) && value.ValueKind is JsonValueKind.String
            ? value.GetString()
            : null;

    private static (double Factor, string Unit) GetUnit(Metric metric, double peak)
    {
        if (metric is Metric.Cpu)
        {
            return (100, "%");
        }

        var power = Math.Clamp((int)Math.Log(Math.Max(peak, 1), 1024), 0, ByteUnits.Length - 1);
        return (
            Math.Pow(1024, -power),
            metric is Metric.Memory or Metric.Disk ? ByteUnits[power] : $"{ByteUnits[power]}/s"
        );
    }

    private static string GetTitle(Metric metric) =>
        metric switch
        {
            Metric.Cpu => "CPU usage",
            Metric.Memory => "Memory usage",
            Metric.Disk => "Disk usage",
            Metric.NetIn => "Incoming traffic",
            Metric.NetOut => "Outgoing traffic",
            Metric.DiskRead => "Disk reads",
            _ => "Disk writes",
        };
}
