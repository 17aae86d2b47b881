namespace Jarvis.Integrations.Clusters;

/// <summary>Decides whether a failed task still needs a fix.</summary>
internal static class TaskSettlement
{
    /// <summary>Whether the task has since succeeded, or its guest has reached the state that the task was to reach.</summary>
    public static bool IsSettled(LiveCluster cluster, string type, string target, string node, DateTimeOffset? failedAt)
    {
        var guest = ErrorExplainer.FindGuest(cluster, type, target);
        var hasStartedAgain = guest?.StartedAt > failedAt;
        var isReached = type switch
        {
            "qmstart" or "vzstart" => guest?.Status is GuestStatus.Running,
            "qmstop" or "vzstop" or "qmshutdown" or "vzshutdown" => guest?.Status is GuestStatus.Stopped
                || hasStartedAgain,
            "qmreboot" or "vzreboot" => hasStartedAgain,
            _ => false,
        };
        return isReached
            || cluster.Current.View.Tasks.Any(later =>
                (later.Type, later.Target) == (type, target)
                && (guest is not null || later.Node == node)
                && later.StartedAt >= failedAt
                && later.State is TaskState.Ok or TaskState.Warning
            );
    }
}
