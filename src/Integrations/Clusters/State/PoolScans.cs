using System.Collections.Concurrent;

namespace Jarvis.Integrations.Clusters;

/// <summary>The scrub or resilver of each ZFS pool, as the periodic pool check last read it.</summary>
internal sealed class PoolScans
{
    private readonly ConcurrentDictionary<string, Reading> _readings = new(StringComparer.Ordinal);

    public Reading? Find(string node) => _readings.GetValueOrDefault(node);

    public void Record(string node, Reading reading) => _readings[node] = reading;

    /// <summary>All pools of one node by name. A pool that was never scanned has null.</summary>
    internal sealed record Reading(IReadOnlyDictionary<string, PoolScan?> Pools, DateTimeOffset At);
}
