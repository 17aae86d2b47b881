namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Splits an open alert of data formats 1 to 5, which stands for all failing items of its target. That happens at its first
/// evaluation, because it does not have the IDs of its items.
/// </summary>
internal static class OldCombinedAlerts
{
    /// <summary>
    /// Moves such an alert to the identity of its first item. Returns the other items that it lists, each with the alert,
    /// whose problem they continue.
    /// </summary>
    public static Dictionary<AlertIdentity, Alert> Split(
        Dictionary<AlertIdentity, Alert> active,
        IEnumerable<AlertCondition> conditions
    )
    {
        Dictionary<AlertIdentity, Alert> successors = [];
        foreach (
            var items in conditions.Where(c => c.Item is not null).GroupBy(c => new AlertIdentity(c.Kind, c.Target))
        )
        {
            if (!active.TryGetValue(items.Key, out var combined))
            {
                continue;
            }

            var listed = items.Where(item => !active.ContainsKey(item.Identity) && Lists(combined, item)).ToList();
            if (listed is [var first, .. var others])
            {
                active.Remove(items.Key);
                active[first.Identity] = combined;
                others.ForEach(other => successors[other.Identity] = combined);
            }
        }

        return successors;
    }

    public static bool Lists(Alert combined, string name) => FailingItems.ListNames(combined).Contains(name);

    private static bool Lists(Alert combined, AlertCondition item) =>
        combined.Kind switch
        {
            AlertKinds.Certificate => combined.Summary.Contains($" {item.Item} ", StringComparison.Ordinal),
            AlertKinds.StuckTask => GetTaskName(combined.Summary) == GetTaskName(item.Summary),

            // A disk can have another path after a boot.
            AlertKinds.DiskHealth when combined.CauseKeys is not null && !item.AddsCauseTo(combined) => true,
            _ when FailingItems.ListNames(combined).Any() => FailingItems
                .ListNames(item.Kind, item.Facts)
                .Any(name => Lists(combined, name)),

            // The others are about the replication job of their name, their task, or their causes.
            _ => combined.Name == item.Name
                && Evidence.FindTaskId(combined.Evidence) == Evidence.FindTaskId(item.Evidence)
                && !item.AddsCauseTo(combined),
        };

    private static string GetTaskName(string summary) => summary.Split(" has been running for ")[0];
}
