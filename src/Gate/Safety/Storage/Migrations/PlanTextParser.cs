using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>
/// Recovers the facts of an approval from the texts that an earlier release stored. The wording here must not follow
/// later changes of those texts.
/// </summary>
internal static partial class PlanTextParser
{
    private const string WithdrawnReason = "the request was withdrawn";

    /// <summary>The row that names a backup job by its comment.</summary>
    private const string JobLabel = "backup job";

    /// <summary>The rows of a guest's notes and a backup job's comment.</summary>
    private static readonly string[] FreeTextLabels = ["description", "comment"];

    [GeneratedRegex(@"^This action requires approval(?:: |\.$)")]
    private static partial Regex ReasonPrefix { get; }

    [GeneratedRegex("backup job [\"“](?<name>[^\"”]+)[\"”]")]
    private static partial Regex JobName { get; }

    [GeneratedRegex(@"(?<name>[\w.-]+) \((?<vmid>[0-9]{1,9})\)")]
    private static partial Regex GuestName { get; }

    public static StoredPlan Complete(StoredPlan stored, string why, string reason)
    {
        var plan = stored.Plan;
        plan = plan with
        {
            HasOwnSummary = !plan.Summary.StartsWith($"{plan.Tool}: ", StringComparison.Ordinal),
            Subject = FindSubject(plan),
            Changes = [.. plan.Changes.Select(Complete)],
            Targets = [.. plan.Targets.Select(Complete)],
        };
        return new(plan, ReasonPrefix.Replace(why, ""), stored.IsWithdrawn || reason == WithdrawnReason);
    }

    private static Change Complete(Change change)
    {
        var namesJob = change.What == JobLabel;
        var quotesFreeText =
            change.Before is not null && FreeTextLabels.Contains(change.What, StringComparer.OrdinalIgnoreCase);
        // The plan of a guest's deletion has the comment of each affected job in the label.
        var quotesJob = change.What.StartsWith("Backup job “", StringComparison.Ordinal);
        return change with { IsUntrusted = namesJob || quotesFreeText || quotesJob, NamesSubject = namesJob };
    }

    private static ShownTarget Complete(ShownTarget target) =>
        target with
        {
            Target = TargetLabelParser.Parse(target.Text),
            Dependents = TargetLabelParser.ParseAll(target.Holds),
        };

    private static PlanSubject? FindSubject(ShownPlan plan)
    {
        if (plan.Changes.FirstOrDefault(change => change.What == JobLabel)?.After is { } comment)
        {
            return new(comment);
        }

        if (JobName.Match(plan.Summary) is { Success: true } job)
        {
            return new(job.Groups["name"].Value);
        }

        var guest = GuestName.Match(plan.Summary);
        return guest.Success
            ? new(guest.Groups["name"].Value, int.Parse(guest.Groups["vmid"].Value, CultureInfo.InvariantCulture))
            : null;
    }
}
