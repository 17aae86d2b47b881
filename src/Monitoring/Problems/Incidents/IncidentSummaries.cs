using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The summaries of incident events that mention a fix. They say that a fix ran only if its call completed.</summary>
internal static class IncidentSummaries
{
    /// <summary>Names the target before a sentence, unless the sentence starts with it.</summary>
    public static string About(string name, string sentence) =>
        sentence.StartsWith(name, StringComparison.Ordinal) ? sentence : $"{name}: {sentence}";

    public static string Verifying(string name, string tool, string outcome) =>
        outcome switch
        {
            RemediationAttempt.Completed =>
                $"{name}: ran “{ToolTitles.Describe(tool)}”; checking whether it fixed the problem.",
            RemediationAttempt.NothingToDo =>
                $"{name}: “{ToolTitles.Describe(tool)}” had nothing to do; checking whether the problem persists.",
            _ =>
                $"{name}: it is unknown whether “{ToolTitles.Describe(tool)}” took effect; checking whether the problem persists.",
        };

    /// <param name="name">The name of the incident's target.</param>
    /// <param name="resolution">How the incident ended, such as "Recovered".</param>
    /// <param name="lastAttempt">The last fix attempt, or null if there was none.</param>
    /// <param name="stillAffected">The names of dependent resources that have not recovered.</param>
    public static string Resolved(
        string name,
        string resolution,
        RemediationAttempt? lastAttempt,
        IReadOnlyList<string> stillAffected
    )
    {
        var fix = lastAttempt switch
        {
            null => "",
            { Outcome: RemediationAttempt.Completed } => $" after {ToolTitles.QuoteRunbook(lastAttempt.Runbook)}",
            _ => $" after attempting {ToolTitles.QuoteRunbook(lastAttempt.Runbook)}",
        };
        var exceptions = stillAffected.Count == 0 ? "" : $", except for {string.Join(", ", stillAffected)}";
        return $"{name}: {resolution}{fix}{exceptions}.";
    }
}
