using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Selects the errors and warnings of a journal that a user should see, whether or not a rule knows them.</summary>
internal static class UnusualLines
{
    [Limit("Unusual log lines that a diagnosis without a cause quotes")]
    private const int MaxLines = 5;
    private const int MaxTaskLines = 2;
    private const int MaxScannedMessages = 1_000;
    private const int MaxLineLength = 400;
    private const int MinRepetitions = 3;

    /// <summary>From this count, even a line that is harmless by itself is worth a mention.</summary>
    private const int MinFlood = 10;

    private static readonly TimeSpan BootDuration = TimeSpan.FromSeconds(90);

    /// <summary>Returns the latest line of each message, the most telling first, without the messages in the evidence.</summary>
    public static IReadOnlyList<DiagnosisEvidence> Quote(FaultCase fault, IReadOnlyList<DiagnosisEvidence> evidence)
    {
        if (fault.Subject is not FaultSubject.Anything || fault.Failure is not null)
        {
            return [];
        }

        var vmid = fault.Guest?.Vmid;
        var quoted = evidence.Select(line => JournalFilter.GetShape(line.Text, vmid)).ToHashSet();
        var messages = ListCandidates(fault)
            .GroupBy(entry => JournalFilter.GetShape(entry.Text, vmid))
            .Where(same => !quoted.Contains(same.Key))
            .Select(same => (Entry: same.Last(), Count: same.Count()))
            .Where(message => !message.Entry.HasRemoteText)
            .OrderByDescending(message => message.Entry.At)
            .Take(MaxScannedMessages)
            .ToList();
        var texts = messages.ConvertAll(message => message.Entry.Text);
        var notNoise = fault.Catalog.RemoveNoise(texts).ToHashSet();
        var journal =
            from line in messages.Zip(fault.Catalog.FindErrorLines(texts))
            let entry = line.First.Entry
            let count = line.First.Count
            let score = Score(fault, entry, count, isError: line.Second, isNoise: !notNoise.Contains(entry.Text))
            where score is not null
            orderby score descending
            let latest = RuleMatch.Quote(entry)
            select count == 1 ? latest : latest with { Source = $"{latest.Source}, {count} times" };
        return [.. TaskLogRule.QuoteWarnings(fault).Except(evidence).Take(MaxTaskLines).Concat(journal).Take(MaxLines)];
    }

    public static string Describe(DiagnosisEvidence line) =>
        $"“{PlainText.Shown(line.Text, MaxLineLength)}” ({line.Source})";

    /// <summary>Returns null for a line that is not unusual.</summary>
    private static int? Score(FaultCase fault, JournalEntry entry, int count, bool isError, bool isNoise)
    {
        var isOwn = fault.Guest is { } guest && fault.Names(entry, guest.Vmid);
        var isKernel = entry.Program is "kernel";
        var isBoot = isKernel && (entry.At - fault.Node?.BootedAt)?.Duration() <= BootDuration;
        var isSuspicious = isError || LogWords.IsSuspicious(entry.Message);
        var isUnusual = entry switch
        {
            _ when LogWords.IsRoutine(entry.Message) => isOwn && isSuspicious && count >= MinFlood,
            _ when isNoise => isSuspicious && (isOwn || (count >= MinFlood && !isBoot)),
            _ => isSuspicious || entry.Program is "QEMU" || (isKernel && !isBoot && count >= MinRepetitions),
        };
        (bool Applies, int Points)[] criteria =
        [
            (isOwn, 6),
            (NamesOwnStorage(fault, entry), 3),
            (entry.At >= fault.From, 3),
            (isError, 2),
            (isKernel || entry.Program is "QEMU", 2),
            (count >= MinRepetitions, 2),
            (isBoot, -3),
            (isNoise, -5),
        ];
        return isUnusual ? criteria.Where(criterion => criterion.Applies).Sum(criterion => criterion.Points) : null;
    }

    private static bool NamesOwnStorage(FaultCase fault, JournalEntry entry) =>
        fault is not { Guest: null, StorageName: null }
        && fault.RelatedStorages.Any(storage => StorageErrorRule.Names(entry.Message, storage));

    /// <summary>A guest gets its own lines and those of its node. A kill within a cgroup is about one container.</summary>
    private static IEnumerable<JournalEntry> ListCandidates(FaultCase fault) =>
        (fault is { Symptom: Symptom.Stopped, Guest.Status: "stopped" } ? fault.PossibleCauses : fault.History).Where(
            entry =>
                !entry.IsBootSeparator
                && (
                    fault.Guest is not { } guest
                    || fault.Names(entry, guest.Vmid)
                    || !(entry.NamesAnyGuest || entry.Has(LogTag.MemoryLimitReached))
                )
        );
}
