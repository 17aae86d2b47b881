using System.Collections.Concurrent;

namespace Jarvis.Integrations.Clusters;

/// <summary>The last sensor readings of each node. The Proxmox API does not report them, so they are read over SSH.</summary>
internal sealed class NodeTemperatures
{
    public static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan MaxPollGap = TimeSpan.FromMinutes(15);

    private readonly ConcurrentDictionary<string, Reading> _readings = new(StringComparer.Ordinal);

    public static string GetHistoryTarget(string node, string sensor) => $"{ResourceRef.Node(node)}/sensor/{sensor}";

    public Reading? Find(string node) => _readings.GetValueOrDefault(node);

    /// <summary>Whether a read was tried lately. Failed reads are recorded too, so this is false once SSH is turned off.</summary>
    public bool IsPolled(string node, DateTimeOffset now) => now - Find(node)?.At < MaxPollGap;

    /// <summary>Returns null if the node is not online or its reading is old.</summary>
    public Reading? FindCurrent(NodeView node, DateTimeOffset now) =>
        node.Status is NodeStatus.Online && Find(node.Name) is { } reading && now - reading.At < MaxAge
            ? reading
            : null;

    public IEnumerable<HistoryPoint> GetHistoryPoints(ClusterView view, DateTimeOffset now) =>
        from node in view.Nodes
        from sensor in FindCurrent(node, now)?.MainSensors ?? []
        where sensor.Value is not null
        select GaugeHistory.CreatePoint(GetHistoryTarget(node.Name, sensor.Id), sensor.Value);

    public void Record(string node, Reading reading) => _readings[node] = reading;

    /// <summary>Returns the view with the recent readings.</summary>
    public ClusterView ApplyTo(ClusterView view, DateTimeOffset now)
    {
        return view.Nodes.All(n => n.Temperature == GetTemperature(n))
            ? view
            : view with
            {
                Nodes = [.. view.Nodes.Select(n => n with { Temperature = GetTemperature(n) })],
            };

        double? GetTemperature(NodeView node) => FindCurrent(node, now)?.Celsius;
    }

    /// <summary><c>Celsius</c> is the CPU temperature; null if the node has no such sensor or could not be read.</summary>
    internal sealed record Reading(double? Celsius, DateTimeOffset At)
    {
        public IReadOnlyList<SensorReading> Sensors { get; init; } = [];

        /// <summary>Why some sensors cannot be read, and what to do about it.</summary>
        public IReadOnlyList<string> Hints { get; init; } = [];

        public IEnumerable<SensorReading> MainSensors => Sensors.Where(sensor => !sensor.IsDetail);
    }
}
