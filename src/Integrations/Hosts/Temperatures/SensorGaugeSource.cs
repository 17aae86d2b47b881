using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

/// <summary>The Prometheus series of the nodes' sensors. An unknown value and an unused fan header have no series.</summary>
internal sealed class SensorGaugeSource(LiveClusters clusters, IOptions<MetricsOptions> options, TimeProvider time)
    : IGaugeSource
{
    public IEnumerable<GaugeFamily> Collect()
    {
        var now = time.GetUtcNow();
        var nodes = (
            from cluster in clusters.All
            where !cluster.Entry.Paused
            from node in cluster.Current.View.Nodes.Take(options.Value.MaxResources)
            let reading = cluster.Temperatures.FindCurrent(node, now)
            where reading is not null
            select (Labels: PrometheusText.Labels(("cluster", cluster.Key), ("node", node.Name)), Reading: reading)
        ).ToList();
        return
        [
            new(
                "jarvis_node_cpu_temperature_celsius",
                "CPU temperature.",
                nodes.Select(node => new GaugeSample(node.Labels, node.Reading.Celsius))
            ),
            Family("jarvis_node_temperature_celsius", "Temperature of a sensor.", s =>
                s.IsTemperature ? s.Value : null
            ),
            Family("jarvis_node_temperature_warning_celsius", "Warning limit.", s => s.Limits?.WarningCelsius),
            Family("jarvis_node_temperature_critical_celsius", "Critical limit.", s => s.Limits?.CriticalCelsius),
            Family("jarvis_node_fan_rpm", "Fan speed.", s => s.Kind is SensorKind.Fan ? s.Value : null),
            Family("jarvis_node_power_watts", "Power, from IPMI.", s => s.Kind is SensorKind.Power ? s.Value : null),
        ];

        GaugeFamily Family(string name, string help, Func<SensorReading, double?> read) =>
            new(
                name,
                help,
                from node in nodes
                from sensor in node.Reading.MainSensors
                let value = read(sensor)
                where value is not null && sensor.State is not SensorState.Unused
                select new GaugeSample($"{node.Labels},{GetLabels(sensor)}", value)
            );
    }

    private static string GetLabels(SensorReading sensor) =>
        PrometheusText.Labels(
            ("sensor", sensor.Id),
            ("kind", sensor.Kind.ToString().ToLowerInvariant()),
            ("name", sensor.Name)
        );
}
