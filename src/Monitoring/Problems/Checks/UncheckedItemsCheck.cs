using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Raises one warning for each target with a check that keeps failing.</summary>
[AlertKind(AlertKinds.CheckFailed, "could not be checked completely")]
internal sealed class UncheckedItemsCheck(UncheckedItems uncheckedItems) : IAlertCheck
{
    [Limit("Minimum time for which a check must fail to raise `check-failed`")]
    private static readonly TimeSpan MinFailureTime = TimeSpan.FromMinutes(9);

    public TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public bool FollowsOtherChecks => true;

    public Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var alerted = context.Previous.Select(condition => condition.Target).ToHashSet();
        var conditions = uncheckedItems
            .List(context.Cluster)
            .Where(item =>
                item.IsError && (item.LastAttempt - item.Since >= MinFailureTime || alerted.Contains(item.Target))
            )
            .GroupBy(item => ResourceRef.Parse(item.Target))
            .Select(items => CreateCondition(context.Cluster, items));
        return Task.FromResult<IReadOnlyList<AlertCondition>?>([.. conditions]);
    }

    private static AlertCondition CreateCondition(LiveCluster cluster, IGrouping<ResourceRef, UncheckedItem> items)
    {
        var name = items.Key.Id ?? cluster.Entry.Name;
        return new(
            AlertKinds.CheckFailed,
            items.Key,
            items.Key.NodeName,
            name,
            AlertSeverity.Warning,
            $"Cannot check {string.Join(", ", items.Select(item => item.Check))} on {name}.",
            [.. items.Select(item => new Evidence(item.Check, item.Reason, At: item.Since))]
        )
        {
            Parent = items.Key.StorageId is null ? null : (AlertKinds.StorageOffline, items.Key.ToString()),
        };
    }
}
