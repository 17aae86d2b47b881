using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Repeats the last breach of a threshold for as long as its target exists and has no new value.</summary>
/// <param name="active">The alerts from before the server started.</param>
internal sealed class UnmeasuredConditions(IEnumerable<Alert> active)
{
    /// <summary>An overloaded node responds late, and there is no CPU average right after a start.</summary>
    [Limit("Time without a value after which an open alert is marked as not checked")]
    private static readonly TimeSpan MaxPendingTime = TimeSpan.FromMinutes(10);

    /// <summary>Each with the items that have no value.</summary>
    private readonly Dictionary<(string Kind, string Target), IReadOnlyList<string>> _measured = [];

    /// <summary>Each with the time since which its value has been unknown.</summary>
    private List<(AlertCondition Condition, TimeSpan? Since)> _last =
    [
        .. active.Where(alert => IsHeld(alert.Kind)).Select(alert => (AlertCondition.From(alert), (TimeSpan?)null)),
    ];

    /// <summary>Records that this evaluation has a value, whether it breaches its threshold or not.</summary>
    public void AddMeasured(string kind, string target, IReadOnlyList<string>? exceptItems = null)
    {
        if (_last.Count > 0)
        {
            _measured[(kind, target)] = exceptItems ?? [];
        }
    }

    /// <summary>Ends an evaluation, and adds the earlier conditions that it could not measure.</summary>
    public void Complete(List<AlertCondition> conditions, ClusterView view, EvaluationContext context)
    {
        conditions.ForEach(condition => _measured.TryAdd(condition.Key, []));
        List<(AlertCondition Condition, TimeSpan? Since)> held = [];
        foreach (var (condition, knownSince) in _last.Where(entry => !IsMeasured(entry.Condition)))
        {
            var since = knownSince ?? context.Elapsed;
            var isOverdue = context.Elapsed - since >= MaxPendingTime;
            if (IsOn(condition.Resource, view) is not { } isOn)
            {
                continue;
            }

            if (condition.Kind is AlertKinds.Temperature && isOn && isOverdue && !context.ReadsSensors(condition.Node!))
            {
                continue;
            }

            var measurement = isOn && !isOverdue ? MeasuredItem.Pending : MeasuredItem.Missing;
            held.Add((condition with { Measurement = measurement }, isOn ? since : null));
        }

        _last = [.. conditions.Where(c => IsHeld(c.Kind)).Select(c => (c, (TimeSpan?)null)), .. held];
        _measured.Clear();
        conditions.AddRange(held.Select(entry => entry.Condition));
    }

    private bool IsMeasured(AlertCondition condition) =>
        _measured.TryGetValue(condition.Key, out var exceptItems) && !exceptItems.Contains(condition.Item);

    /// <summary>The other kinds come from lists, which Proxmox has for every guest and task.</summary>
    private static bool IsHeld(string kind) =>
        ThresholdEvaluator.Kinds.Contains(kind)
        && kind is not (AlertKinds.HighAvailability or AlertKinds.StaleLock or AlertKinds.StuckTask);

    /// <summary>Returns null if the target has been removed.</summary>
    private static bool? IsOn(ResourceRef target, ClusterView view)
    {
        if (target.Vmid is { } vmid)
        {
            var guest = view.Guests.FirstOrDefault(g => g.Vmid == vmid && g is { Template: false, Missing: false });
            return guest is null ? null : guest.Status is GuestStatus.Running;
        }

        if (target.StorageId is { } id)
        {
            var storage = view.Storages.FirstOrDefault(s => s.Id == id && !s.Missing);
            return storage is null ? null : storage.Status is StorageStatus.Available;
        }

        var node = view.Nodes.FirstOrDefault(n => n.Name == target.NodeName && !n.Missing);
        return node is null ? null : node.Status is NodeStatus.Online;
    }
}
