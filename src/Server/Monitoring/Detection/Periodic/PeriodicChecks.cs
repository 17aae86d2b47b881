using System.Globalization;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Scheduling;

namespace Jarvis.Server.Monitoring.Detection.Periodic;

/// <summary>
/// Runs the checks that need extra API calls on one cluster: services, pools, disks, replication, certificates and
/// backups. A check that cannot run keeps its previous result.
/// </summary>
internal sealed class PeriodicChecks
{
    /// <summary>
    /// Checks share the API budget with dashboard polling: a small cluster has little budget to spare, and a large one
    /// needs many calls.
    /// </summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RoutineDuration = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan SmartInterval = TimeSpan.FromHours(6);
    private static readonly TimeSpan CertificateInterval = TimeSpan.FromHours(12);
    private static readonly TimeSpan CheckFailureDelay = TimeSpan.FromMinutes(9);

    private readonly Dictionary<string, long> _lastRunAt = new(StringComparer.Ordinal);
    private readonly LiveCluster _cluster;
    private readonly HealthDataReader _healthData;
    private readonly bool _includeHardDisks;
    private readonly TimeProvider _time;
    private readonly CheckResults _results;
    private readonly NodeConditions _nodes;
    private readonly BackupAlertChecks _backups;
    private readonly ForecastChecks _forecasts;
    private readonly QDeviceCheck _qdevice;

    public PeriodicChecks(
        LiveCluster cluster,
        IReadOnlyList<Alert> active,
        HealthDataReader healthData,
        MetricHistory history,
        GuestFileSystems fileSystems,
        bool includeHardDisks,
        TimeProvider time
    )
    {
        _cluster = cluster;
        _healthData = healthData;
        _includeHardDisks = includeHardDisks;
        _time = time;
        _results = new(active.Where(a => a.Cluster == cluster.Key && HandledKinds.Contains(a.Kind)));
        _nodes = new(cluster, _results, time);
        _backups = new(cluster, active, _results, healthData, PauseAsync, time);
        _forecasts = new(cluster, _results, history, fileSystems, time);
        _qdevice = new(cluster, healthData, time);
    }

    /// <summary>The alert kinds that this class evaluates.</summary>
    public static IReadOnlySet<string> HandledKinds { get; } =
        new HashSet<string>
        {
            AlertKinds.ServiceFailed,
            AlertKinds.PoolHealth,
            AlertKinds.DiskHealth,
            AlertKinds.Replication,
            AlertKinds.Certificate,
            AlertKinds.BackupOverdue,
            AlertKinds.BackupFailed,
            AlertKinds.BackupVerification,
            AlertKinds.CheckFailed,
            AlertKinds.QDeviceLost,
            AlertKinds.CephNoout,
            AlertKinds.StorageForecast,
            AlertKinds.DiskForecast,
        };

    public IReadOnlyList<AlertCondition> Conditions => _results.All;

    public BackupInventory? LastBackups => _backups.LastBackups;

    /// <summary>Runs every five minutes. Checks the nodes in turn, one API call at a time.</summary>
    public async Task RunRoutineAsync(CancellationToken cancellationToken)
    {
        PruneRemovedResources();
        foreach (var node in GetOnlineNodes())
        {
            if (await _healthData.GetServicesAsync(_cluster, node, cancellationToken) is { } services)
            {
                _results.Set(AlertKinds.ServiceFailed, node, NodeConditions.CheckServices(node, services));
            }

            await PauseAsync(cancellationToken);
            if (await _healthData.GetZfsPoolsAsync(_cluster, node, cancellationToken) is { } pools)
            {
                _results.Set(
                    AlertKinds.PoolHealth,
                    node,
                    _nodes.CheckParts(AlertKinds.PoolHealth, node, "ZFS pool", pools)
                );
            }

            await PauseAsync(cancellationToken);
            if (await _healthData.GetFailingReplicationsAsync(_cluster, node, cancellationToken) is { } failing)
            {
                _results.Set(
                    AlertKinds.Replication,
                    node,
                    failing.Select(f => _nodes.CreateReplicationCondition(node, f))
                );
            }

            await PauseAsync(cancellationToken);
        }

        if (await _healthData.GetCephHealthAsync(_cluster, cancellationToken) is { } ceph)
        {
            _results.Set(
                AlertKinds.PoolHealth,
                "",
                ceph.Bad
                    ?
                    [
                        new(
                            AlertKinds.PoolHealth,
                            "cluster",
                            null,
                            _cluster.Entry.Name,
                            ceph.State is "HEALTH_ERR" ? AlertSeverity.Critical : AlertSeverity.Warning,
                            $"Ceph is unhealthy: {ceph.What}",
                            [new("health", ceph.State, "HEALTH_OK")]
                        ),
                    ]
                    : []
            );
        }

        if (await _healthData.FindAbandonedNooutAsync(_cluster, cancellationToken) is { } flags)
        {
            _results.Set(AlertKinds.CephNoout, "", flags.Select(flag => CephConditions.AbandonedNoout(_cluster, flag)));
        }

        if (await _qdevice.RunAsync(() => PauseAsync(cancellationToken), cancellationToken) is { } lost)
        {
            _results.Set(AlertKinds.QDeviceLost, "", lost);
        }

        await _backups.CheckFailedBackupsAsync(cancellationToken);
        ReportFailingChecks();
    }

    /// <summary>Runs every 30 minutes.</summary>
    public async Task RunBackgroundAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        foreach (var node in GetOnlineNodes())
        {
            if (
                IsDue($"smart {node}", SmartInterval)
                && await _healthData.GetDisksAsync(_cluster, node, _includeHardDisks, cancellationToken) is { } disks
            )
            {
                _results.Set(
                    AlertKinds.DiskHealth,
                    node,
                    _nodes.CheckParts(AlertKinds.DiskHealth, node, "disk", disks)
                );
                MarkRun($"smart {node}");
                await PauseAsync(cancellationToken);
            }

            if (
                IsDue($"certificates {node}", CertificateInterval)
                && await _healthData.GetCertificatesAsync(_cluster, node, cancellationToken) is { } certificates
            )
            {
                _results.Set(AlertKinds.Certificate, node, _nodes.CheckCertificates(node, certificates, settings));
                MarkRun($"certificates {node}");
                await PauseAsync(cancellationToken);
            }
        }

        await _backups.RunAsync(settings, cancellationToken);
        await _forecasts.RunAsync(settings, cancellationToken);
        ReportFailingChecks();
    }

    /// <summary>One warning for each target with a check that keeps failing.</summary>
    private void ReportFailingChecks()
    {
        var alerted = Conditions.Where(c => c.Kind is AlertKinds.CheckFailed).Select(c => c.Target).ToHashSet();
        _results.Set(
            AlertKinds.CheckFailed,
            "",
            _healthData
                .GetUnchecked(_cluster)
                .Where(item =>
                    item.IsError
                    && (item.LastAttempt - item.Since >= CheckFailureDelay || alerted.Contains(item.Target))
                )
                .GroupBy(item => item.Target)
                .Select(items =>
                {
                    var name = items.Key.Split('/', 2) is [_, var id] ? id : _cluster.Entry.Name;
                    return new AlertCondition(
                        AlertKinds.CheckFailed,
                        items.Key,
                        items.Key.StartsWith("node/", StringComparison.Ordinal) ? name : null,
                        name,
                        AlertSeverity.Warning,
                        $"Cannot check {string.Join(", ", items.Select(item => item.Check))} on {name}.",
                        [.. items.Select(item => new Evidence(item.Check, item.Reason, At: item.Since))]
                    );
                })
        );
    }

    /// <summary>Drops the conditions of removed resources, which no later check could clear.</summary>
    private void PruneRemovedResources()
    {
        var snapshot = _cluster.Current;
        _results.RemoveAll(condition => !TargetExists(condition));

        // A node that returns under the same name may have different disks.
        foreach (
            var checkKey in _lastRunAt
                .Keys.Where(a => !NodeExists(a[(a.IndexOf(' ', StringComparison.Ordinal) + 1)..]))
                .ToList()
        )
        {
            _lastRunAt.Remove(checkKey);
        }

        bool NodeExists(string name) => snapshot.Node(name) is { Missing: false };
        bool TargetExists(AlertCondition condition) =>
            (condition.Node is null || NodeExists(condition.Node))
            && condition.Target.Split('/', 2) switch
            {
                ["guest", var vmid] => snapshot.Guest(int.Parse(vmid, CultureInfo.InvariantCulture))
                    is { Missing: false },
                ["storage", var id] => snapshot.Storage(id) is { Missing: false },
                _ => true,
            };
    }

    private List<string> GetOnlineNodes() =>
        [
            .. _cluster
                .Current.View.Nodes.Where(n => n is { Status: NodeStatus.Online, Missing: false })
                .Select(n => n.Name),
        ];

    private Task PauseAsync(CancellationToken cancellationToken)
    {
        var share = RoutineDuration / Math.Max(1, _cluster.Current.View.Nodes.Count * 3);
        return _healthData.Pacing.PauseAsync(_cluster, share < MaxPause ? share : MaxPause, cancellationToken);
    }

    private bool IsDue(string checkKey, TimeSpan interval) =>
        !_lastRunAt.TryGetValue(checkKey, out var lastRunAt)
        || TickSchedule.IsDue(_time.GetElapsedTime(lastRunAt), interval, ClusterMonitor.BackgroundInterval);

    private void MarkRun(string checkKey) => _lastRunAt[checkKey] = _time.GetTimestamp();
}
