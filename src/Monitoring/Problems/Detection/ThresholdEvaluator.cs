using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Evaluates the metrics of one cluster against their thresholds. Stateful: use one instance per cluster.
/// </summary>
[AlertKind(AlertKinds.Cpu, "has high CPU usage")]
[AlertKind(AlertKinds.Load, "has a high load average")]
[AlertKind(AlertKinds.Memory, "has high memory usage")]
[AlertKind(AlertKinds.Disk, "is low on disk space")]
[AlertKind(AlertKinds.StorageFull, "is nearly full")]
[AlertKind(AlertKinds.StorageOffline, "is not available")]
[AlertKind(AlertKinds.Temperature, "has a high CPU temperature")]
[AlertKind(AlertKinds.HighAvailability, "has an HA problem")]
[AlertKind(AlertKinds.StaleLock, "has a stale lock")]
[AlertKind(AlertKinds.StuckTask, "has a stuck task")]
internal sealed class ThresholdEvaluator(
    string cluster,
    IReadOnlyList<Alert> active,
    Func<int, FileSystemUsage?>? getFileSystems = null
)
{
    private static readonly TimeSpan CpuAverageWindow = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan MinCpuAverageWindow = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan StaleLockAge = TimeSpan.FromMinutes(10);
    private readonly Dictionary<(string Measure, string Target), ThresholdState> _states = [];
    private readonly Dictionary<(string Kind, string Target), AlertSeverity> _restoredSeverities = active
        .Where(a => a.Cluster == cluster && (a.Item is null || a.Kind is AlertKinds.StuckTask))
        .Where(a => !(a.Kind is AlertKinds.Disk && a.Resource.Vmid is not null))
        .ToDictionary(a => (a.Kind, a.Item ?? a.Target), a => a.Severity);
    private readonly Dictionary<string, Queue<(TimeSpan At, double Cpu)>> _cpuSamples = new(StringComparer.Ordinal);

    private readonly UnmeasuredConditions _unmeasured = new(active.Where(a => a.Cluster == cluster));
    private readonly FileSystemEvaluator _fileSystems = new(cluster, active);
    private readonly Dictionary<int, TimeSpan> _lockedSince = [];
    private readonly Dictionary<string, int> _unavailableCounts = new(StringComparer.Ordinal);
    private readonly Dictionary<int, string> _targetIds = [];

    public static IReadOnlySet<string> Kinds { get; } = AlertCatalog.GetDeclaredKinds(typeof(ThresholdEvaluator));

    /// <summary>
    /// Returns the current conditions, or null if the cluster is unreachable or has not been polled yet.
    /// </summary>
    public IReadOnlyList<AlertCondition>? Evaluate(
        ClusterView view,
        MonitorSettings settings,
        EvaluationContext context
    )
    {
        if (view.Header is { UnreachableSince: not null } or { ObservedAt: null })
        {
            return null;
        }

        List<AlertCondition> conditions = [];
        foreach (var node in view.Nodes)
        {
            if (node is { Status: NodeStatus.Online, Missing: false })
            {
                CheckNode(view, node, settings, context, conditions);
            }
            else
            {
                _cpuSamples.Remove(node.Name);
            }
        }

        foreach (var guest in view.Guests)
        {
            if (!guest.Template && !guest.Missing)
            {
                CheckGuest(view, guest, settings, context, conditions);
            }
        }

        foreach (var storage in view.Storages)
        {
            CheckStorage(view, storage, settings, context, conditions);
        }

        foreach (var task in view.Tasks)
        {
            if (task.State is TaskState.Running && !TaskNames.IsConsole(task.Type))
            {
                CheckTask(view, task, settings, context, conditions);
            }
        }

        DeleteEndedTasks(view);
        _unmeasured.Complete(conditions, view, context);
        return conditions;
    }

    private void CheckNode(
        ClusterView view,
        NodeView node,
        MonitorSettings settings,
        EvaluationContext context,
        List<AlertCondition> conditions
    )
    {
        var resource = new Target(node.Ref, node.Name, node.Name, null);
        Check(Measure.NodeCpu, GetAverageCpu(node, context.Elapsed) * 100, "CPU usage, 5-minute average", v =>
            $"CPU usage on {node.Name} is {v}."
        );
        Check(
            Measure.NodeLoad,
            node is { Load: [_, var load, ..], MaxCpu: > 0 and var cores } ? load / cores : null,
            "load per core, 5-minute average",
            v => $"The load average on {node.Name} is {v}."
        );
        CheckNodeMemory(view, node, resource, settings, context, conditions);
        Check(Measure.NodeDisk, GetPercent(node.RootUsed, node.RootTotal), "root file system used", v =>
            $"The root file system of {node.Name} is {v} full."
        );
        Check(Measure.Temperature, node.Temperature, "CPU temperature", v =>
            $"The CPU temperature on {node.Name} is {v}."
        );

        void Check(Measure measure, double? value, string label, Func<string, LiveText> formatSummary)
        {
            if (value is { } known)
            {
                CheckThreshold(view, measure, resource, known, label, formatSummary, settings, context, conditions);
            }
        }
    }

    private void CheckNodeMemory(
        ClusterView view,
        NodeView node,
        Target target,
        MonitorSettings settings,
        EvaluationContext context,
        List<AlertCondition> conditions
    )
    {
        if (GetPercent(node.MemoryWithoutArc(), node.MaxMemory) is not { } memory)
        {
            return;
        }

        var count = conditions.Count;
        CheckThreshold(
            view,
            Measure.NodeMemory,
            target,
            memory,
            (node.ArcSize ?? node.EstimatedArcSize) > 0 ? "memory used, without the ZFS cache" : "memory used",
            v => $"Memory usage on {node.Name} is {v}.",
            settings,
            context,
            conditions,
            isProvisional: node.IsArcPending
        );
        if (
            conditions.Count > count
            && node.ArcSize is null
            && view.Storages.Any(s => s.Type is "zfspool" && s.Node == node.Name)
        )
        {
            conditions[^1] = conditions[^1] with
            {
                Evidence =
                [
                    .. conditions[^1].Evidence,
                    new(
                        "ZFS cache (ARC)",
                        node.EstimatedArcSize > 0
                            ? "estimated as the memory that guests do not use (Proxmox VE reports it from version 9 on)"
                            : "counted as used; its size is unknown, and the node has little memory to spare"
                    ),
                ],
            };
        }
    }

    private void CheckGuest(
        ClusterView view,
        GuestView guest,
        MonitorSettings settings,
        EvaluationContext context,
        List<AlertCondition> conditions
    )
    {
        if (!_targetIds.TryGetValue(guest.Vmid, out var id))
        {
            _targetIds[guest.Vmid] = id = guest.Ref;
        }

        var resource = new Target(id, guest.Name, guest.Node, guest.Vmid);
        if (guest.Status is GuestStatus.Running)
        {
            // Proxmox's figure for a VM includes the guest's page cache or is the host's view, so it is often high on a
            // healthy VM. It is checked only if the VM has its own threshold.
            var isMonitored =
                guest.Type is GuestType.Container || settings.HasOverride(Measure.GuestMemory, cluster, id);
            if (!isMonitored)
            {
                _unmeasured.AddMeasured(AlertKinds.Memory, id);
            }
            else if (GetPercent(guest.Memory, guest.MaxMemory) is { } memory)
            {
                CheckThreshold(
                    view,
                    Measure.GuestMemory,
                    resource,
                    memory,
                    "memory used",
                    v => $"Memory usage of {guest.LiveName} is {v}.",
                    settings,
                    context,
                    conditions
                );
            }

            if (_fileSystems.Evaluate(guest, id, getFileSystems?.Invoke(guest.Vmid), settings, context) is { } result)
            {
                _unmeasured.AddMeasured(AlertKinds.Disk, id, result.Unmeasured);
                conditions.AddRange(result.Conditions);
            }
        }

        if (guest.HaState is "error")
        {
            conditions.Add(
                new(
                    AlertKinds.HighAvailability,
                    id,
                    guest.Node,
                    resource.DisplayName,
                    AlertSeverity.Critical,
                    $"{guest.LiveName} is in the HA error state. HA has stopped trying to start it.",
                    [Evidence.ForState("error", "started")]
                )
            );
        }

        if (_restoredSeverities.Count > 0 && _restoredSeverities.Remove((AlertKinds.StaleLock, id)))
        {
            _lockedSince[guest.Vmid] = context.Elapsed - StaleLockAge;
        }

        if (guest.Lock is null or "suspended")
        {
            if (_lockedSince.Count > 0)
            {
                _lockedSince.Remove(guest.Vmid);
            }

            return;
        }

        if (IsHeldByTask(view, guest))
        {
            _lockedSince[guest.Vmid] = context.Elapsed;
        }
        else if (!_lockedSince.TryGetValue(guest.Vmid, out var since))
        {
            _lockedSince[guest.Vmid] = context.Elapsed;
        }
        else if (context.Elapsed - since >= StaleLockAge)
        {
            conditions.Add(
                new(
                    AlertKinds.StaleLock,
                    id,
                    guest.Node,
                    resource.DisplayName,
                    AlertSeverity.Warning,
                    $"{guest.LiveName} is locked ({guest.Lock}), but no task is running on it.",
                    [new("lock", guest.Lock), new("without a task for", "10 minutes", "10 minutes")]
                )
            );
        }
    }

    private void CheckStorage(
        ClusterView view,
        StorageView storage,
        MonitorSettings settings,
        EvaluationContext context,
        List<AlertCondition> conditions
    )
    {
        var resource = new Target(storage.Ref, storage.Id, storage.Node, null);
        if (GetPercent(storage.Used, storage.Total) is { } used)
        {
            CheckThreshold(
                view,
                Measure.Storage,
                resource,
                used,
                "space used",
                v => $"Storage {storage.Id} is {v} full.",
                settings,
                context,
                conditions
            );
        }

        if (
            storage is { Missing: false, Status: StorageStatus.Available }
            && FindInactiveNodes(storage, view, context) is [_, ..] inactiveNodes
        )
        {
            CheckPartlyUnavailable(storage, resource, inactiveNodes, conditions);
            return;
        }

        if (storage.Status is StorageStatus.Available)
        {
            _unmeasured.AddMeasured(AlertKinds.StorageOffline, resource.Id);
        }

        var isUnknown = storage is { Missing: false, Status: StorageStatus.Unknown };
        // An unresponsive storage often stalls its node's statistics. Its count must survive that.
        if (
            isUnknown
            && view.Nodes.Any(n =>
                n.Status is NodeStatus.Unknown && !n.Missing && n.Name == (storage.Node ?? storage.QueryNode)
            )
        )
        {
            return;
        }

        // The storages of an unreachable or removed node are simply unknown. An online node that reports an unknown
        // status has lost the storage.
        if (
            storage is { Missing: false, Status: StorageStatus.Available }
            || storage.Status is StorageStatus.Unknown
                && !view.Nodes.Any(n => n.Status is NodeStatus.Online && n.Name == (storage.Node ?? storage.QueryNode))
        )
        {
            if (_unavailableCounts.Count > 0)
            {
                _unavailableCounts.Remove(storage.Id);
            }

            _restoredSeverities.Remove((AlertKinds.StorageOffline, resource.Id));
            return;
        }

        // A single failed poll may have coincided with mounting the storage.
        var unavailableCount = _unavailableCounts[storage.Id] = _unavailableCounts.GetValueOrDefault(storage.Id) + 1;
        if (context.IsInMaintenance(resource.Id, storage.Node))
        {
            return;
        }

        if (
            unavailableCount < (isUnknown ? 4 : 2)
            && !_restoredSeverities.ContainsKey((AlertKinds.StorageOffline, resource.Id))
        )
        {
            return;
        }

        conditions.Add(
            new(
                AlertKinds.StorageOffline,
                resource.Id,
                storage.Node,
                storage.Id,
                storage.Missing ? AlertSeverity.Warning : AlertSeverity.Critical,
                storage.Missing
                    ? $"Storage {storage.Id} is no longer listed."
                    : $"Storage {storage.Id} is not available.",
                [
                    Evidence.ForState(
                        (storage.Missing, isUnknown) switch
                        {
                            (true, _) => "not listed",
                            (_, true) => "unknown to its node",
                            _ => "unavailable",
                        },
                        "available"
                    ),
                ]
            )
        );
    }

    /// <summary>Online nodes outside maintenance on which a shared storage is configured but not active.</summary>
    private static List<string> FindInactiveNodes(StorageView storage, ClusterView view, EvaluationContext context) =>
        [
            .. storage
                .OnNodes.Where(on =>
                    on.Status is not StorageStatus.Available
                    && view.Nodes.Any(n => n.Name == on.Node && n.Status is NodeStatus.Online)
                    && !context.IsInMaintenance(storage.Ref, on.Node)
                )
                .Select(on => on.Node),
        ];

    private void CheckPartlyUnavailable(
        StorageView storage,
        Target target,
        List<string> nodes,
        List<AlertCondition> conditions
    )
    {
        // A node that has just booted needs a moment to mount the storage.
        var unavailableCount = _unavailableCounts[storage.Id] = _unavailableCounts.GetValueOrDefault(storage.Id) + 1;
        if (unavailableCount < 4 && !_restoredSeverities.ContainsKey((AlertKinds.StorageOffline, target.Id)))
        {
            return;
        }

        conditions.Add(
            new(
                AlertKinds.StorageOffline,
                target.Id,
                nodes is [var only] ? only : null,
                storage.Id,
                AlertSeverity.Critical,
                $"Storage {storage.Id} is not available on {string.Join(", ", nodes)}.",
                [.. nodes.Select(node => Evidence.ForMismatch($"state on {node}", "not active", "available"))]
            )
        );
    }

    private void DeleteEndedTasks(ClusterView view)
    {
        foreach (var key in _states.Keys.Where(key => key.Measure == Measure.TaskHours.Name).ToList())
        {
            if (!view.Tasks.Any(task => task.Upid == key.Target && task.State is TaskState.Running))
            {
                _states.Remove(key);
            }
        }
    }

    private void CheckTask(
        ClusterView view,
        TaskView task,
        MonitorSettings settings,
        EvaluationContext context,
        List<AlertCondition> conditions
    )
    {
        var guest = int.TryParse(task.Target, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            ? ClusterSnapshot.Find(view.Guests, g => g.Vmid.CompareTo(vmid))
            : null;
        var resource = guest is null
            ? new Target(ResourceRef.Node(task.Node), task.Node, task.Node, null)
            : new(ResourceRef.Guest(vmid), guest.Name, task.Node, vmid);
        CheckThreshold(
            view,
            Measure.TaskHours,
            resource,
            Math.Max(0, (context.Now - task.StartedAt).TotalHours),
            "running for",
            v => $"{TaskNames.Describe(task.Type, task.Target)} on {task.Node} has been running for {v}.",
            settings,
            context,
            conditions,
            item: task.Upid
        );
    }

    private void CheckThreshold(
        ClusterView view,
        Measure measure,
        Target resource,
        double value,
        string label,
        Func<string, LiveText> formatSummary,
        MonitorSettings settings,
        EvaluationContext context,
        List<AlertCondition> conditions,
        bool isProvisional = false,
        string? item = null
    )
    {
        _unmeasured.AddMeasured(measure.Kind, resource.Id);
        var threshold = settings.GetThreshold(measure, cluster, resource.Id);
        var subject = item ?? resource.Id;

        // The alert of a task in data formats 1 to 5 has no item.
        if (
            item is not null
            && value >= threshold.Warning
            && _restoredSeverities.Remove((measure.Kind, resource.Id), out var old)
        )
        {
            _restoredSeverities[(measure.Kind, item)] = old;
        }

        var hasState = _states.TryGetValue((measure.Name, subject), out var state);
        if (!hasState)
        {
            if (_restoredSeverities.TryGetValue((measure.Kind, subject), out var severity))
            {
                state = ThresholdState.FromSeverity(severity);
            }
            else if (value < threshold.Warning && !(value >= threshold.Critical))
            {
                return;
            }
        }

        // A maintenance window suppresses the alert completely. A task may never end, so it only delays the alert.
        if (state.Severity is null && value >= threshold.Warning && context.IsInMaintenance(resource.Id, resource.Node))
        {
            return;
        }

        var heavyTask =
            value < threshold.Warning || !measure.RisesWithTasks
                ? null
                : RecentTaskTracker.FindHeavyTask(view, resource.Node!, resource.Vmid);
        state = state.Next(measure, threshold, value, context.Elapsed, heavyTask is not null || isProvisional);
        _restoredSeverities.Remove((measure.Kind, subject));
        if (state.IsIdle)
        {
            _states.Remove((measure.Name, subject));
        }
        else
        {
            _states[(measure.Name, subject)] = state;
        }

        if (state.Severity is not { } currentSeverity)
        {
            return;
        }

        conditions.Add(
            new(
                measure.Kind,
                resource.Id,
                resource.Node,
                resource.DisplayName,
                currentSeverity,
                formatSummary(FormatValue(value, measure)),
                CreateEvidence(measure, threshold, value, label, currentSeverity)
            )
            {
                Item = item,
                HasVolatileSummary = true,
            }
        );
    }

    internal static IReadOnlyList<Evidence> CreateEvidence(
        Measure measure,
        AlertThreshold threshold,
        double value,
        string label,
        AlertSeverity currentSeverity
    ) =>
        [
            new(
                label,
                FormatValue(value, measure),
                FormatValue(
                    (currentSeverity is AlertSeverity.Critical ? threshold.Critical : threshold.Warning) ?? 0,
                    measure
                )
            ),
            .. threshold.ForMinutes is { } minutes and > 0
                ? [new Evidence("sustained for", string.Create(CultureInfo.InvariantCulture, $"{minutes} minutes"))]
                : (Evidence[])[],
        ];

    internal static string FormatValue(double value, Measure measure)
    {
        if (measure.Unit == "%")
        {
            return string.Create(CultureInfo.InvariantCulture, $"{Math.Round(value)}%");
        }

        var decimals = measure.MaxThreshold > 100 ? 0 : 1;
        return string.Create(CultureInfo.InvariantCulture, $"{Math.Round(value, decimals)} {measure.Unit}");
    }

    private double? GetAverageCpu(NodeView node, TimeSpan at)
    {
        if (node.Cpu is not { } cpu)
        {
            return null;
        }

        if (!_cpuSamples.TryGetValue(node.Name, out var samples))
        {
            _cpuSamples[node.Name] = samples = new();
        }

        samples.Enqueue((at, cpu));
        while (at - samples.Peek().At > CpuAverageWindow)
        {
            samples.Dequeue();
        }

        return at - samples.Peek().At >= MinCpuAverageWindow ? samples.Average(k => k.Cpu) : null;
    }

    private static bool IsHeldByTask(ClusterView view, GuestView guest)
    {
        var guestLock = new GuestLock(guest.Vmid, guest.Node, guest.Lock!);
        return view.Tasks.Any(t => t.State is TaskState.Running && guestLock.MayBeHeldBy(t.Type, t.Target, t.Node));
    }

    private static double? GetPercent(long? used, long? total) =>
        total is > 0 && used is { } usedBytes ? 100.0 * usedBytes / total : null;

    private readonly record struct Target(string Id, string Name, string? Node, int? Vmid)
    {
        public string DisplayName => Vmid is { } vmid ? ResourceRef.FormatGuest(Name, vmid) : Name;
    }
}
