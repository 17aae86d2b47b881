using System.Globalization;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>A series of a gauge. <c>Labels</c> comes from <see cref="PrometheusText.Labels"/>; a null value is unknown.</summary>
internal readonly record struct GaugeSample(string Labels, double? Value);

internal sealed record GaugeFamily(string Name, string Help, IEnumerable<GaugeSample> Samples);

/// <summary>Gauges that are computed for each scrape of <c>/metrics</c>. Use this for series that come and go: they
/// bypass the OpenTelemetry SDK, which keeps state for the label sets it has seen and merges those beyond its limit.</summary>
internal interface IGaugeSource
{
    IEnumerable<GaugeFamily> Collect();
}

/// <summary>Writes gauges in the syntax that the Prometheus text format and OpenMetrics have in common.</summary>
internal static class PrometheusText
{
    public static string Labels(params ReadOnlySpan<(string Name, string Value)> labels)
    {
        var text = new StringBuilder();
        foreach (var (name, value) in labels)
        {
            var escaped = value
                .Replace("\\", "\\\\", StringComparison.Ordinal)
                .Replace("\"", "\\\"", StringComparison.Ordinal)
                .Replace("\n", "\\n", StringComparison.Ordinal);
            text.Append(text.Length == 0 ? "" : ",").Append(name).Append("=\"").Append(escaped).Append('"');
        }

        return text.ToString();
    }

    /// <summary>Leaves out unknown values, and families that have no other values.</summary>
    public static async Task WriteAsync(
        IEnumerable<GaugeFamily> families,
        TextWriter writer,
        CancellationToken cancellationToken
    )
    {
        foreach (var family in families)
        {
            var header = $"# HELP {family.Name} {family.Help}\n# TYPE {family.Name} gauge\n";
            foreach (var sample in family.Samples)
            {
                if (sample.Value is not { } value || !double.IsFinite(value))
                {
                    continue;
                }

                var labels = sample.Labels.Length == 0 ? "" : "{" + sample.Labels + "}";
                var line = string.Create(CultureInfo.InvariantCulture, $"{header}{family.Name}{labels} {value}\n");
                await writer.WriteAsync(line.AsMemory(), cancellationToken);
                header = "";
            }
        }
    }
}
