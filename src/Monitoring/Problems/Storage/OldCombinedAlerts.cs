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
        foreach (var items in conditions.Where(c => c.Item is not null).GroupBy(c => new AlertIdentity(c.Kind, c.Target)))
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

    /// <summary>An alert without a list of items is about the replication job of its name, or about its task.</summary>
    private static bool Lists(Alert combined, AlertCondition item)
    {
        var names = FailingItems.ListNames(combined).ToList();
        if (names.Count > 0)
        {
            return FailingItems.ListNames(item.Kind, item.Facts).Any(names.Contains);
        }

        return combined.Name == item.Name
            && Evidence.FindTaskId(combined.Evidence) == Evidence.FindTaskId(item.Evidence);
    }
}
