using System.Collections.Concurrent;

namespace Jarvis.Server.Clusters.State;

/// <summary>The last CPU temperature of each node. The Proxmox API does not report it, so it is read over SSH.</summary>
internal sealed class NodeTemperatures
{
    public static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<string, Reading> _readings = new(StringComparer.Ordinal);

    public Reading? Find(string node) => _readings.GetValueOrDefault(node);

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

        double? GetTemperature(NodeView node) =>
            node.Status is NodeStatus.Online && Find(node.Name) is { } reading && now - reading.At < MaxAge
                ? reading.Celsius
                : null;
    }

    /// <summary><c>Celsius</c> is null if the node has no sensor or could not be read.</summary>
    internal sealed record Reading(double? Celsius, DateTimeOffset At);
}
