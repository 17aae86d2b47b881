using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks each node's connection to the QDevice. Without its vote, the next node failure may cost quorum.</summary>
[AlertKind(Kind, "has lost its QDevice")]
internal sealed class QDeviceCheck(HealthDataReader healthData, TimeProvider time) : IAlertCheck
{
    public const string Kind = "qdevice-lost";

    /// <summary>Proxmox gives the same empty answer for a stopped daemon and for a cluster without a QDevice.</summary>
    [Limit("Duration of the alert for a QDevice whose daemon runs on no node")]
    private static readonly TimeSpan DetectionLifetime = TimeSpan.FromDays(1);

    /// <summary>The last state of each online node.</summary>
    private readonly SortedDictionary<string, QDeviceView> _states = new(StringComparer.Ordinal);
    private long? _seenAt;
    private int _probes;

    private bool HasQDevice => _seenAt is { } seenAt && time.GetElapsedTime(seenAt) <= DetectionLifetime;

    public TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        var nodes = cluster.Current.View.Nodes;
        if (nodes.Count < 2 || await healthData.GetQDeviceAsync(cluster, cancellationToken) is not { } inUse)
        {
            return null;
        }

        Observe(inUse);
        var addresses = healthData.GetAddresses(cluster);
        if (!HasQDevice && addresses.Count > 1)
        {
            // The daemon may have stopped on the node in use alone. One other node per run keeps this cheap.
            var other = addresses[1 + (_probes++ % (addresses.Count - 1))];
            Observe(await healthData.GetQDeviceAtAsync(cluster, other, cancellationToken));
        }

        if (!HasQDevice)
        {
            _states.Clear();
            healthData.SetUncheckedQDevices(cluster, []);
            return [];
        }

        var online = nodes.Where(n => n is { Status: NodeStatus.Online, Missing: false }).Select(n => n.Name).ToList();
        var unread = online.ToHashSet();
        foreach (var address in addresses.TakeWhile(_ => unread.Count > 0))
        {
            if (await healthData.GetQDeviceAtAsync(cluster, address, cancellationToken) is { Node: { } node } state)
            {
                Observe(state);
                _states[node] = state;
                unread.Remove(node);
            }
        }

        healthData.SetUncheckedQDevices(cluster, unread);
        foreach (var node in _states.Keys.Except(online).ToList())
        {
            _states.Remove(node);
        }

        var lost = _states.Values.DefaultIfEmpty(inUse).Where(state => !state.IsConnected).ToList();
        return lost.Count == 0 ? [] : [CreateCondition(cluster, lost)];
    }

    private static string Describe(QDeviceView state) =>
        state.IsDaemonRunning ? state.State ?? "unknown" : "corosync-qdevice is not running";

    private void Observe(QDeviceView? state)
    {
        if (state is { IsDaemonRunning: true })
        {
            _seenAt = time.GetTimestamp();
        }
    }

    private AlertCondition CreateCondition(LiveCluster cluster, List<QDeviceView> lost)
    {
        var nodes = string.Join(", ", lost.Select(state => state.Node ?? "a node"));
        var reasons = string.Join("; ", lost.Select(Describe).Distinct());
        return new(
            Kind,
            ResourceRef.Cluster,
            null,
            cluster.Entry.Name,
            AlertSeverity.Warning,
            $"The QDevice of {cluster.Entry.Name} is not connected on {nodes} ({reasons}). "
                + $"The cluster may lose quorum if a node goes down.",
            [
                .. lost.Select(state =>
                    Evidence.ForMismatch($"state on {state.Node ?? "a node"}", Describe(state), "Connected")
                ),
                new("QNetd host", _states.Values.Select(s => s.Host).FirstOrDefault(h => h is not null) ?? "unknown"),
            ]
        );
    }
}
