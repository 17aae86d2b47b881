using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports devices at their temperature limits, and stopped fans. It uses the last poll and makes no calls.</summary>
[AlertKind(
    AlertKinds.CpuTemperatureLimit,
    "has a CPU at its temperature limit",
    Cleared = "The CPU of {name} is no longer reported as near its temperature limit."
)]
[AlertKind(
    AlertKinds.DiskTemperature,
    "has a disk that is too hot",
    Cleared = "The disks of {name} are no longer reported as too hot."
)]
[AlertKind(
    AlertKinds.FanStopped,
    "has a stopped fan",
    Cleared = "The fans of {name} are no longer reported as stopped."
)]
internal sealed class SensorCheck(TimeProvider time) : IAlertCheck
{
    /// <summary>How long an online node keeps its alerts after its last reading, once SSH was turned off.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromMinutes(30);

    private static readonly string[] Kinds =
    [
        AlertKinds.CpuTemperatureLimit,
        AlertKinds.DiskTemperature,
        AlertKinds.FanStopped,
    ];

    private readonly Dictionary<string, DateTimeOffset> _silentSince = new(StringComparer.Ordinal);

    public TimeSpan Interval => PeriodicChecks.FrequentInterval;

    public Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        List<AlertCondition> conditions = [];
        foreach (var node in context.Cluster.Current.View.Nodes.Where(node => !node.Missing))
        {
            var previous = context.Previous.Where(condition => condition.Node == node.Name).ToList();
            var sensors = context.Cluster.Temperatures.FindCurrent(node, now)?.MainSensors.ToList() ?? [];
            if (sensors.Count > 0 || previous.Count == 0 || node.Status is not NodeStatus.Online)
            {
                _silentSince.Remove(node.Name);
            }
            else
            {
                _silentSince.TryAdd(node.Name, now);
            }

            if (sensors.Count > 0)
            {
                conditions.AddRange(Create(node.Name, sensors, previous));
            }
            else if (
                context.Cluster.Temperatures.IsPolled(node.Name, now)
                || now - _silentSince.GetValueOrDefault(node.Name, now) < MaxSilence
            )
            {
                var measurement = context.Cluster.Temperatures.Find(node.Name) is null
                    ? MeasuredItem.Pending
                    : MeasuredItem.Missing;
                conditions.AddRange(previous.Select(condition => condition with { Measurement = measurement }));
            }
        }

        return Task.FromResult<IReadOnlyList<AlertCondition>?>(conditions);
    }

    internal static IEnumerable<AlertCondition> Create(
        string node,
        IReadOnlyList<SensorReading> sensors,
        IReadOnlyList<AlertCondition> previous
    )
    {
        foreach (var kind in Kinds)
        {
            var related = sensors.Where(sensor => GetAlertKind(sensor) == kind).ToList();
            var bad = related.Where(sensor => sensor.HasProblem).OrderBy(sensor => sensor.Name, StringComparer.Ordinal);
            foreach (var sensor in bad)
            {
                yield return CreateCondition(kind, node, sensor);
            }

            foreach (var earlier in previous.Where(condition => condition.Kind == kind))
            {
                var own = related.FindAll(sensor => IsAbout(earlier, sensor));
                if (
                    own.Exists(sensor => sensor.State is SensorState.Unknown)
                    && !own.Exists(sensor => sensor.HasProblem)
                )
                {
                    yield return earlier with
                    {
                        Measurement = MeasuredItem.Missing,
                    };
                }
            }
        }
    }

    private static string? GetAlertKind(SensorReading sensor) =>
        sensor.Kind switch
        {
            SensorKind.Cpu => AlertKinds.CpuTemperatureLimit,
            SensorKind.Nvme or SensorKind.Disk => AlertKinds.DiskTemperature,
            SensorKind.Fan => AlertKinds.FanStopped,
            _ => null,
        };

    /// <summary>An alert of data formats 1 to 5 has no item, and lists its sensors by name.</summary>
    private static bool IsAbout(AlertCondition condition, SensorReading sensor) =>
        condition.Item is null ? condition.CauseKeys?.Contains(sensor.Name) is true : condition.Item == sensor.Id;

    private static AlertCondition CreateCondition(string kind, string node, SensorReading sensor)
    {
        var isCritical = sensor.State is SensorState.Critical;
        var summary = kind switch
        {
            AlertKinds.CpuTemperatureLimit when isCritical => $"The CPU of {node} has reached its temperature limit.",
            AlertKinds.CpuTemperatureLimit => $"The CPU of {node} is near its temperature limit.",
            AlertKinds.DiskTemperature => $"Disk {sensor.Name} of {node} is too hot.",
            _ => $"A fan of {node} has stopped: {sensor.Name}.",
        };
        var severity = isCritical ? AlertSeverity.Critical : AlertSeverity.Warning;
        return new(kind, ResourceRef.Node(node), node, node, severity, summary, [Describe(sensor)])
        {
            Item = sensor.Id,
            CauseKeys = [sensor.Name],
        };
    }

    private static Evidence Describe(SensorReading sensor)
    {
        if (sensor.Limits is not { } limits)
        {
            return new("fan", $"“{sensor.Name}”: {Format(sensor.Value)} RPM");
        }

        var limit = sensor.State is SensorState.Critical ? limits.CriticalCelsius : limits.WarningCelsius;
        return new("temperature", $"“{sensor.Name}”: {Format(sensor.Value)} °C", $"{Format(limit)} °C");
    }

    private static string Format(double? value) => string.Create(CultureInfo.InvariantCulture, $"{value:0}");
}
