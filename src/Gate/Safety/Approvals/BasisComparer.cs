namespace Jarvis.Safety;

/// <summary>
/// Finds the changes that end an approval. The same list decides and explains, so an approval never lapses without a
/// reason that the user can read.
/// </summary>
internal sealed class BasisComparer(OutputPolicy output)
{
    [Limit("Changes that are listed when a plan needs a new approval")]
    private const int MaxListed = 5;

    private const int MaxTextLength = 300;

    /// <summary>Returns a sentence for each change that matters, redacted and escaped. Empty if the approval still holds.</summary>
    public IReadOnlyList<string> Compare(ApprovalBasis approved, PreparedToolCall call)
    {
        var current = ApprovalBasis.Create(call);
        List<string> changes = [.. CompareTargets(approved.Targets, current.Targets)];
        if (ToolCallPreparer.IsStricter(current.Tier, approved.Tier))
        {
            changes.Add("The action now has a higher risk tier.");
        }

        var hasOtherBinds = current.Binds != approved.Binds;
        var isReconfigured = current.Targets.Any(target =>
            approved.Targets.Any(earlier =>
                earlier.Target == target.Target && earlier.Fingerprint != target.Fingerprint
            )
        );
        // Without another change, a different line is only a newer figure, such as a version or the time of a run.
        var comparesLines = isReconfigured || hasOtherBinds;
        var added = ApprovalBasis
            .ListRisks(call)
            .Where(risk => !approved.Risks.Contains(risk.Hash))
            .Concat(ApprovalBasis.ListLines(call).Where(line => comparesLines && !approved.Lines.Contains(line.Hash)));
        changes.AddRange(added.DistinctBy(line => line.Text).Select(DescribeAddition));
        if (hasOtherBinds && changes.Count == 0)
        {
            changes.Add("A setting or item that the action works on has changed.");
        }

        var listed = changes.Take(MaxListed).Select(text => PlainText.Shown(output.RedactWords(text), MaxTextLength));
        return changes.Count > MaxListed ? [.. listed, $"And {changes.Count - MaxListed} more."] : [.. listed];
    }

    /// <summary>Returns the reason for refusing a call whose plan has these changes.</summary>
    public static string Explain(IEnumerable<string> changes) =>
        $"The plan has changed, so nothing has run. {string.Join(' ', changes)} Review the new plan.";

    private static string DescribeAddition(BoundText line)
    {
        var step = line.Step is { } number ? $"Step {number}" : "The plan";
        return line.Text is { } text ? $"{step} now says: {text.TrimEnd('.')}." : $"{step} now quotes another text.";
    }

    private static IEnumerable<string> CompareTargets(
        IReadOnlyList<BoundTarget> approved,
        IReadOnlyList<BoundTarget> current
    )
    {
        var earlier = approved.ToLookup(target => target.Target);
        var removed = approved.ExceptBy(current.Select(target => target.Target), target => target.Target);
        // The new plan cannot show that a guest was replaced, so a long list must not cut that off.
        return current
            .OrderByDescending(target => earlier[target.Target].Any(other => other.Identity != target.Identity))
            .SelectMany(target => CompareTarget(earlier[target.Target].MaxBy(other => other.Effect), target))
            .Concat(removed.Select(target => DescribeRemoved(target.Name)))
            .Distinct();
    }

    public static IEnumerable<string> CompareTarget(BoundTarget? approved, BoundTarget current)
    {
        var name = current.Name;
        if (approved is null)
        {
            return [DescribeAdded(name)];
        }

        if (current.Identity != approved.Identity)
        {
            return [$"{approved.Name} was replaced by another guest with its ID."];
        }

        List<string> changes =
        [
            .. from fact in current.Condition.Except(approved.Condition)
            let before = approved.Condition.FirstOrDefault(earlier => earlier.Label == fact.Label)?.Value
            select $"The {fact.Label} of {name} changed from {before ?? "none"} to {fact.Value ?? "none"}.",
        ];

        // No plan can list everything that is lost with its target.
        var bindsEverything = current.Condition.Count == 0 || current.Effect is Effect.Removes;
        if (bindsEverything && current.Fingerprint != approved.Fingerprint && changes.Count == 0)
        {
            changes.Add($"{name} has changed.");
        }

        if (current.Effect != approved.Effect)
        {
            changes.Add($"The action now has another effect on {name}.");
        }

        var added = current.Dependents.ExceptBy(approved.Dependents.Select(d => d.Target), d => d.Target);
        var removed = approved.Dependents.ExceptBy(current.Dependents.Select(d => d.Target), d => d.Target);
        return
        [
            .. changes,
            .. added.Select(d => DescribeAdded(d.Name)),
            .. removed.Select(d => DescribeRemoved(d.Name)),
        ];
    }

    private static string DescribeAdded(string name) => $"The action now also affects {name}.";

    private static string DescribeRemoved(string name) => $"The action no longer affects {name}.";
}
