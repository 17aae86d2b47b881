using Jarvis.Server.Investigation.Diagnosis.Facts;
using Jarvis.Server.Investigation.Diagnosis.Rules;

namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>Selects the log lines that a user should see when no rule has found a cause.</summary>
internal static class UnusualLines
{
    [Limit("Unusual log lines that a diagnosis without a cause quotes")]
    private const int MaxLines = 3;
    private const int MaxScannedLines = 500;

    /// <summary>Returns the errors and warnings about the target and of its node's kernel, the most frequent first.</summary>
    public static IReadOnlyList<DiagnosisEvidence> Quote(Fault fault)
    {
        if (fault.Subject is not FaultSubject.Anything || fault.Failure is not null)
        {
            return [];
        }

        var entries = ListCandidates(fault).Where(entry => !entry.HasRemoteText).TakeLast(MaxScannedLines).ToList();
        var errors = entries
            .Zip(fault.Catalog.FindErrorLines(entries.ConvertAll(entry => entry.Text)))
            .Where(line => line.Second);
        var journal =
            from line in errors
            group line.First by JournalFilter.GetShape(line.First.Text, null) into same
            let latest = RuleMatch.Quote(same.Last())
            orderby same.Count() descending, latest.At descending
            select same.Count() == 1 ? latest : latest with { Source = $"{latest.Source}, {same.Count()} times" };
        return [.. TaskLogRule.QuoteWarnings(fault).Take(MaxLines - 1).Concat(journal).Take(MaxLines)];
    }

    /// <summary>A kill within a cgroup is about one container, even if the line does not name it.</summary>
    private static bool IsAboutWholeNode(JournalEntry entry) =>
        entry.Program is "kernel"
        && !GuestMentions.NamesAny(entry.Message)
        && !entry.Message.Contains("cgroup", StringComparison.Ordinal);

    private static IEnumerable<JournalEntry> ListCandidates(Fault fault) =>
        fault switch
        {
            { Guest: { } guest } => fault.PossibleCauses.Where(entry =>
                fault.Names(entry, guest.Vmid)
                || (fault.IsAboutPresent && entry.At >= fault.From && IsAboutWholeNode(entry))
            ),
            { StorageName: { } name } => fault.Journal.Where(entry =>
                entry.Message.Contains(name, StringComparison.Ordinal)
            ),
            _ => fault.Journal.Where(entry => !GuestMentions.NamesAny(entry.Message)),
        };
}
