using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The inputs of an evaluation other than the cluster state.</summary>
/// <param name="Elapsed">The monotonic time.</param>
/// <param name="Now">The wall-clock time.</param>
internal sealed record EvaluationContext(TimeSpan Elapsed, DateTimeOffset Now)
{
    /// <summary>Whether the guest with the given VMID has an enabled service check.</summary>
    public Func<int, bool> HasServiceCheck { get; init; } = static _ => false;

    /// <summary>The nodes that Jarvis is rebooting.</summary>
    public IReadOnlyList<string> RebootingNodes { get; init; } = [];

    /// <summary>Whether Jarvis is shutting down or starting the whole cluster, or has shut it down.</summary>
    public bool IsClusterShutDown { get; init; }

    /// <summary>Given a target and its node, whether a shutdown by Jarvis covers it.</summary>
    public Func<string, string?, bool> IsShutDown { get; init; } = static (_, _) => false;

    /// <summary>Given a target and its node, describes the reboot or shutdown by Jarvis that explains why it is off.</summary>
    public Func<string, string?, string?> FindShutdown { get; init; } = static (_, _) => null;

    /// <summary>Like <see cref="FindShutdown"/>, but without the grace period after a completed start.</summary>
    public Func<string, string?, string?> FindOngoingShutdown { get; init; } = static (_, _) => null;

    /// <summary>Given a target and its node, whether a maintenance window covers it. A window only postpones an alert.</summary>
    public Func<string, string?, bool> IsInWindow { get; init; } = static (_, _) => false;

    /// <summary>Like <see cref="IsInWindow"/>, but without the windows that mark a target as intentionally off.</summary>
    public Func<string, string?, bool> IsInTimedWindow { get; init; } = static (_, _) => false;

    /// <summary>Whether a one-time window names exactly this target, which says that a user knows about its state.</summary>
    public Func<string, bool> HasOwnWindow { get; init; } = static _ => false;

    /// <summary>Whether Jarvis still tries to read the sensors of the given node.</summary>
    public Func<string, bool> ReadsSensors { get; init; } = static _ => false;

    /// <summary>Whether a maintenance window, or a reboot or shutdown by Jarvis, covers a target on a node.</summary>
    public bool IsInMaintenance(string target, string? node) =>
        IsInWindow(target, node) || FindShutdown(target, node) is not null;

    /// <summary>Whether the alert of a new condition waits for the end of maintenance.</summary>
    public bool Postpones(AlertCondition condition)
    {
        var (target, node) = (condition.Target, condition.Node);
        var appliesWhileOff =
            condition.Resource.Kind is ResourceKind.Guest
            && AlertCatalog.Kinds.GetValueOrDefault(condition.Kind)?.AppliesWhileOff is true;
        return appliesWhileOff
            ? IsInTimedWindow(target, node) || FindShutdown(target, node) is not null
            : IsInMaintenance(target, node);
    }
}
