using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>What is known about a cluster at the time of a scrape.</summary>
/// <param name="View">The last polled state.</param>
/// <param name="Alerts">The cluster's active alerts.</param>
/// <param name="AlertsAreComplete">Whether every check has run, so that no alert means no known problem.</param>
internal sealed record ClusterGaugeInputs(ClusterView View, IReadOnlyList<Alert> Alerts, bool AlertsAreComplete)
{
    public bool IsReachable => View.Header is { ObservedAt: not null, UnreachableSince: null };
}

/// <summary>The Prometheus series of nodes, guests, storages and alerts for one scrape. An unknown value has no series.</summary>
internal sealed class ResourceGauges
{
    private readonly List<Row<ClusterGaugeInputs>> _clusters = [];
    private readonly List<Row<NodeView>> _nodes = [];
    private readonly List<Row<GuestView>> _guests = [];
    private readonly List<Row<StorageView>> _storages = [];
    private readonly List<GaugeSample> _alerts = [];
    private readonly List<GaugeSample> _omitted = [];
    private readonly HashSet<string> _truncatedClusters = new(StringComparer.Ordinal);
    private readonly int _maxResources;

    public ResourceGauges(IReadOnlyList<ClusterGaugeInputs> clusters, int maxResources)
    {
        _maxResources = maxResources;
        foreach (var cluster in clusters)
        {
            Add(cluster);
        }
    }

    /// <summary>The keys of the clusters that have more resources of one type than the limit allows.</summary>
    public IReadOnlySet<string> TruncatedClusters => _truncatedClusters;

    public static string GetGuestLabels(string cluster, GuestView guest) =>
        PrometheusText.Labels(
            ("cluster", cluster),
            ("vmid", guest.Vmid.ToString(CultureInfo.InvariantCulture)),
            ("name", guest.Name)
        );

    public IEnumerable<GaugeFamily> GetFamilies() =>
        [
            new(
                "jarvis_cluster_up",
                "1 if the cluster's API answers, otherwise 0.",
                _clusters.Select(row => new GaugeSample(row.Labels, row.Cluster.IsReachable ? 1 : 0))
            ),
            AlertCounts("jarvis_cluster_alerts", _clusters, _ => true),
            .. GetNodeFamilies(),
            .. GetGuestFamilies(),
            .. GetStorageFamilies(),
            new("jarvis_alert_active", "Active alerts by kind and target.", _alerts),
            new(
                "jarvis_metrics_omitted_resources",
                "Resources without series because of Metrics:MaxResources.",
                _omitted
            ),
        ];

    private GaugeFamily[] GetNodeFamilies() =>
        [
            Status("jarvis_node_status", _nodes, n => n.Status),
            Value("jarvis_node_up", "1 if the node is online, 0 if it is offline.", _nodes, n =>
                n.Status is NodeStatus.Unknown ? null : Flag(n.Status is NodeStatus.Online)
            ),
            Value("jarvis_node_cpu_usage_ratio", "CPU usage, from 0 to 1.", _nodes, n => n.Cpu),
            Value("jarvis_node_cpus", "Logical CPUs.", _nodes, n => n.MaxCpu),
            Value("jarvis_node_io_wait_ratio", "IO delay, from 0 to 1.", _nodes, n => n.IoWait),
            Value("jarvis_node_load1", "One-minute load average.", _nodes, n => n.Load is [var load, ..] ? load : null),
            Value("jarvis_node_memory_used_bytes", "Used memory, including the ZFS cache.", _nodes, n => n.Memory),
            Value("jarvis_node_memory_size_bytes", "Installed memory.", _nodes, n => n.MaxMemory),
            Value("jarvis_node_swap_used_bytes", "Used swap space.", _nodes, n => n.Swap),
            Value("jarvis_node_swap_size_bytes", "Size of the swap space.", _nodes, n => n.MaxSwap),
            Value("jarvis_node_rootfs_used_bytes", "Used space of the root file system.", _nodes, n => n.RootUsed),
            Value("jarvis_node_rootfs_size_bytes", "Size of the root file system.", _nodes, n => n.RootTotal),
            Value("jarvis_node_start_time_seconds", "Unix time of the boot.", _nodes, n =>
                n.StartedAt?.ToUnixTimeSeconds()
            ),
            AlertCounts("jarvis_node_alerts", _nodes, n => n.Status is NodeStatus.Online),
        ];

    private GaugeFamily[] GetGuestFamilies() =>
        [
            Info("jarvis_guest_info", _guests, g =>
                PrometheusText.Labels(
                    ("node", g.Node),
                    ("type", g.Type is GuestType.Vm ? "qemu" : "lxc"),
                    ("pool", g.Pool ?? ""),
                    ("template", g.Template ? "1" : "0")
                )
            ),
            Status("jarvis_guest_status", _guests, g => g.Status),
            Value(
                "jarvis_guest_up",
                "1 if the guest is running, 0 if it is stopped, paused or suspended.",
                _guests,
                g => g.Status is GuestStatus.Unknown ? null : Flag(g.Status is GuestStatus.Running)
            ),
            Value("jarvis_guest_cpu_usage_ratio", "Usage of the guest's CPUs, from 0 to 1.", _guests, g => g.Cpu),
            Value("jarvis_guest_cpus", "Assigned CPUs.", _guests, g => g.MaxCpu),
            Value("jarvis_guest_memory_used_bytes", "Used memory.", _guests, g => g.Memory),
            Value("jarvis_guest_memory_size_bytes", "Assigned memory.", _guests, g => g.MaxMemory),
            Value("jarvis_guest_disk_used_bytes", "Used space of a container's root disk.", _guests, g =>
                g.Status is GuestStatus.Unknown ? null : g.Disk
            ),
            Value("jarvis_guest_disk_size_bytes", "Size of the boot disk.", _guests, g => g.MaxDisk),
            Value("jarvis_guest_disk_read_bytes_per_second", "Disk read rate.", _guests, g => g.DiskRead),
            Value("jarvis_guest_disk_write_bytes_per_second", "Disk write rate.", _guests, g => g.DiskWrite),
            Value("jarvis_guest_network_receive_bytes_per_second", "Inbound traffic.", _guests, g => g.NetIn),
            Value("jarvis_guest_network_transmit_bytes_per_second", "Outbound traffic.", _guests, g => g.NetOut),
            Value("jarvis_guest_start_time_seconds", "Unix time of the start.", _guests, g =>
                g.StartedAt?.ToUnixTimeSeconds()
            ),
            AlertCounts("jarvis_guest_alerts", _guests, g => g.Status is not GuestStatus.Unknown),
        ];

    private GaugeFamily[] GetStorageFamilies() =>
        [
            Info("jarvis_storage_info", _storages, s =>
                PrometheusText.Labels(("type", s.Type), ("shared", s.Shared ? "1" : "0"))
            ),
            Status("jarvis_storage_status", _storages, s => s.Status),
            Value("jarvis_storage_up", "1 if the storage is available, 0 if it is not.", _storages, s =>
                s.Status is StorageStatus.Unknown ? null : Flag(s.Status is StorageStatus.Available)
            ),
            Value("jarvis_storage_used_bytes", "Used space.", _storages, s => s.Used),
            Value("jarvis_storage_size_bytes", "Capacity.", _storages, s => s.Total),
            AlertCounts("jarvis_storage_alerts", _storages, s => s.Status is not StorageStatus.Unknown),
        ];

    private void Add(ClusterGaugeInputs inputs)
    {
        var view = inputs.View;
        var cluster = ("cluster", view.Key);
        var alerts = inputs.Alerts.ToLookup(alert => alert.Target, StringComparer.Ordinal);
        _clusters.Add(new(inputs, inputs, PrometheusText.Labels(cluster), inputs.Alerts));
        foreach (var node in Limit(view.Key, "node", view.Nodes.Where(n => !n.Missing)))
        {
            _nodes.Add(new(inputs, node, PrometheusText.Labels(cluster, ("node", node.Name)), alerts[node.Ref]));
        }

        foreach (var guest in Limit(view.Key, "guest", view.Guests.Where(g => !g.Missing)))
        {
            _guests.Add(new(inputs, guest, GetGuestLabels(view.Key, guest), alerts[guest.Ref]));
        }

        foreach (var storage in Limit(view.Key, "storage", view.Storages.Where(s => !s.Missing)))
        {
            var labels = PrometheusText.Labels(cluster, ("node", storage.Node ?? ""), ("storage", storage.Name));
            _storages.Add(new(inputs, storage, labels, alerts[storage.Ref]));
        }

        // Prometheus rejects two series with the same labels.
        var groups = inputs.Alerts.CountBy(a => (a.Kind, a.Target, a.Severity)).OrderByDescending(g => g.Key.Severity);
        foreach (var ((kind, target, severity), count) in Limit(view.Key, "alert", groups))
        {
            var labels = PrometheusText.Labels(
                cluster,
                ("kind", kind),
                ("target", target),
                ("severity", Lower(severity))
            );
            _alerts.Add(new(labels, count));
        }
    }

    private List<T> Limit<T>(string cluster, string type, IEnumerable<T> resources)
    {
        var all = resources.ToList();
        var omitted = Math.Max(0, all.Count - _maxResources);
        _omitted.Add(new(PrometheusText.Labels(("cluster", cluster), ("type", type)), omitted));
        if (omitted > 0)
        {
            _truncatedClusters.Add(cluster);
            all.RemoveRange(_maxResources, omitted);
        }

        return all;
    }

    private static double Flag(bool value) => value ? 1 : 0;

    private static string Lower(Enum value) => value.ToString().ToLowerInvariant();

    /// <summary>The view of an unreachable cluster holds its last values, which must not pass for current ones.</summary>
    private static GaugeFamily Value<T>(string name, string help, List<Row<T>> rows, Func<T, double?> value) =>
        new(
            name,
            help,
            rows.Where(row => row.Cluster.IsReachable).Select(row => new GaugeSample(row.Labels, value(row.Resource)))
        );

    private static GaugeFamily Info<T>(string name, List<Row<T>> rows, Func<T, string> labels) =>
        new(
            name,
            "Always 1. The labels describe the resource.",
            rows.Select(row => new GaugeSample($"{row.Labels},{labels(row.Resource)}", 1))
        );

    private static GaugeFamily Status<T>(string name, List<Row<T>> rows, Func<T, Enum> status) =>
        new(
            name,
            "Always 1. The status label is the current status.",
            from row in rows
            let text = row.Cluster.IsReachable ? Lower(status(row.Resource)) : "unknown"
            select new GaugeSample($"{row.Labels},status=\"{text}\"", 1)
        );

    /// <summary>Zero is reported only for a resource that could be checked.</summary>
    private static GaugeFamily AlertCounts<T>(string name, List<Row<T>> rows, Func<T, bool> isObserved) =>
        new(
            name,
            "Active alerts by severity.",
            from row in rows
            from severity in Enum.GetValues<AlertSeverity>()
            let count = row.Alerts.Count(alert => alert.Severity == severity)
            where
                count > 0 || (row.Cluster is { IsReachable: true, AlertsAreComplete: true } && isObserved(row.Resource))
            select new GaugeSample($"{row.Labels},severity=\"{Lower(severity)}\"", count)
        );

    private sealed record Row<T>(ClusterGaugeInputs Cluster, T Resource, string Labels, IEnumerable<Alert> Alerts);
}
