using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The groups of checks that must each run once before a cluster can be called healthy.</summary>
internal enum CheckTier
{
    Status,
    Thresholds,
    Frequent,
    Routine,
    Background,
}

/// <summary>Tracks which tiers have checked a cluster and stored their alerts since its monitoring started.</summary>
internal sealed class FirstCheckTracker
{
    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<CheckTier, bool>> _finished = [];

    /// <summary>Raised when the last tier has checked a cluster for the first time.</summary>
    public event Action<LiveCluster>? Finished;

    public void Record(LiveCluster cluster, CheckTier tier)
    {
        if (_finished.GetOrCreateValue(cluster).TryAdd(tier, true) && HaveFinished(cluster))
        {
            Finished?.Invoke(cluster);
        }
    }

    public bool HaveFinished(LiveCluster cluster) =>
        Enum.GetValues<CheckTier>().All(_finished.GetOrCreateValue(cluster).ContainsKey);
}
