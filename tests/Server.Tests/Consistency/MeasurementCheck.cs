using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Records when targets are off, and finds the alerts that ended at such a time.</summary>
internal sealed class MeasurementCheck : IDisposable
{
    /// <summary>An evaluation can store its result a moment after its target has gone.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(10);

    private static readonly string[] KindsInsideGuest = ["disk", "disk-fills", "memory", "service-down"];

    private readonly ConcurrentQueue<(DateTimeOffset At, ClusterSnapshot Snapshot)> _history = new();
    private readonly ConsistencyWorld _world;
    private readonly IDisposable _subscription;

    public MeasurementCheck(ConsistencyWorld world)
    {
        _world = world;
        var cluster = world.Rig.Cluster.Clusters.Find(world.Rig.Lab)!;
        _subscription = world.Rig.Cluster.Clusters.Subscribe(_ =>
            _history.Enqueue((world.Rig.Now, cluster.Unfiltered))
        );
    }

    public void Dispose() => _subscription.Dispose();

    public async Task<IEnumerable<string>> RunAsync()
    {
        var cleared = await _world.Rig.Alerts.Entries.ListAsync(
            _world.Rig.Lab,
            false,
            null,
            200,
            TestContext.Current.CancellationToken
        );
        return from alert in cleared
            where alert is { Cause: null, ClearedAt: not null }
            where WasOff(alert, alert.ClearedAt!.Value) && WasOff(alert, alert.ClearedAt.Value - Margin)
            select $"resolved without a measurement: {alert.Summary}";
    }

    private bool WasOff(Alert alert, DateTimeOffset at)
    {
        var snapshot = _history.LastOrDefault(entry => entry.At <= at).Snapshot;
        var guest = snapshot?.Guest(alert.Resource.Vmid ?? 0);
        if (alert.Resource.Vmid is not null && guest is not { Missing: false })
        {
            return false;
        }

        var isAboutOutage =
            ClusterStateTracker.Kinds.Contains(alert.Kind)
            && alert.Kind is not (AlertKinds.GuestCrashed or AlertKinds.GuestFlapping);
        var needsGuest = AlertKinds.IsApp(alert.Kind) || KindsInsideGuest.Contains(alert.Kind);
        return (!isAboutOutage && snapshot?.Node(guest?.Node ?? alert.Node ?? "")?.Status is NodeStatus.Offline)
            || (needsGuest && guest?.Status is GuestStatus.Stopped);
    }
}
