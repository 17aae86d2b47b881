using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>An error of the catalog in a journal, with its latest line.</summary>
internal sealed record JournalError(ErrorExplanation Explanation, JournalEntry Entry)
{
    private const int MaxTaskLines = 200;

    /// <summary>Whether the error is serious and frequent enough to be reported without a question.</summary>
    public bool IsSerious => Explanation.Severity is not null && IsFrequent;

    public bool IsFrequent => Explanation.Count >= Explanation.MinCount;

    public bool IsRootCause => Explanation.IsRootCause();

    /// <summary>Whether the error only follows from another fault, like a blocked process or a service that has failed.</summary>
    public bool IsEffect => MeasurementKind.All["node.effects"].Errors.Contains(Explanation.Id);

    /// <summary>Returns the errors in the entries, the most specific first, without those that a measurement contradicts.</summary>
    public static IEnumerable<JournalError> Find(FaultCase fault, IEnumerable<JournalEntry> entries)
    {
        var trusted = entries.Where(entry => !entry.HasRemoteText).ToList();
        return fault
            .Catalog.ScanJournal(trusted.Select(entry => entry.Text))
            .Where(explanation => !(fault.IsAboutPresent && fault.Measurements.Contradicts(explanation.Id)))
            .Select(explanation => new JournalError(explanation, trusted[explanation.LastLineIndex]));
    }

    /// <summary>Proxmox's daemons also log the errors of their tasks, even of those that end well.</summary>
    public static JournalError? FindTaskError(FaultCase fault, IEnumerable<JournalEntry> entries)
    {
        var lines = entries
            .Where(entry =>
                entry.Program is "pvedaemon" or "pvescheduler" or "pve-ha-lrm" or "vzdump" && !entry.HasRemoteText
            )
            // A failed task is explained from its own log, and only until a later one succeeds.
            .Where(entry => !fault.Facts.Tasks.Any(task => task.HasFailed && IsDuring(entry, task)))
            .TakeLast(MaxTaskLines)
            .ToList();
        var error =
            lines.Count == 0 ? null : fault.Catalog.ExplainTask("vzdump", lines.ConvertAll(entry => entry.Message));
        return error.IsSpecific() && !(lines[error!.LastLineIndex].At < fault.Guest?.StartedAt)
            ? new(error, lines[error.LastLineIndex])
            : null;
    }

    private static bool IsDuring(JournalEntry entry, TaskFacts task) =>
        entry.At >= task.StartedAt - FaultLocator.ClockTolerance
        && entry.At <= task.EndedAt + FaultLocator.ClockTolerance;

    public RuleMatch ToMatch(string cause) =>
        new(cause, Explanation.Cause!, Explanation.NextStep ?? "", [RuleMatch.Quote(Entry)])
        {
            Error = Explanation.Id,
            At = Entry.At,
        };
}

internal static class ErrorExplanations
{
    private const int MinRootCauseSpecificity = 60;
    private const int MinSpecificity = 50;

    /// <summary>A less specific entry only says that something failed.</summary>
    public static bool IsSpecific(this ErrorExplanation? explanation) => explanation?.Specificity >= MinSpecificity;

    /// <summary>A less specific entry describes a symptom, for which the cluster's state may have a better explanation.</summary>
    public static bool IsRootCause(this ErrorExplanation? explanation) =>
        explanation?.Specificity >= MinRootCauseSpecificity;
}
