namespace Jarvis.Safety;

/// <summary>
/// Decides which ORANGE calls need no approval passphrase, because they act only on the simulator inside the host. They
/// still need a user's approval, and every other rule applies.
/// </summary>
internal static class SimulationRules
{
    /// <summary>A job is covered if each of its steps is, and a request for a schedule if the scheduled call is.</summary>
    public static bool Covers(PreparedToolCall call, HostDelegates host)
    {
        if (call.Steps.Count > 0)
        {
            return call.Steps.All(step => Covers(step.Call, host));
        }

        var tool = call.Schedule?.Tool ?? call.Tool;
        if (call.Tier is Tier.Orange && !host.StaysInSimulator(tool.Name))
        {
            return false;
        }

        // The cluster that a request for a schedule names need not be that of the scheduled call.
        var named = call.Schedule is null ? call.Values.OfType<ClusterKey>().Select(key => key.Value) : [];
        var clusters = call.Targets.Select(touched => touched.State.Target.Cluster).Concat(named).ToList();
        return clusters.Count > 0 && clusters.TrueForAll(cluster => host.IsSimulatedCluster(cluster));
    }
}
