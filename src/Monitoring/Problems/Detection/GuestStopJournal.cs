using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds in a node's journal how a guest's process ended.</summary>
internal static class GuestStopJournal
{
    public const int LinesBeforeStop = 30;
    private const int LinesAfterStop = 5;
    private static readonly TimeSpan MaxCrashTimeGap = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Finds the line where the guest's systemd scope ended, and looks for signs of a crash near it. Without them, the
    /// guest shut itself down.
    /// </summary>
    public static (GuestStopCause Cause, string? Evidence) Analyze(IReadOnlyList<JournalEntry> journal, int vmid)
    {
        var index = FindLastStartOrStop(journal, vmid);
        if (index < 0 || !journal[index].Has(LogTag.GuestStopped))
        {
            return (GuestStopCause.Unknown, null);
        }

        var stop = journal[index];
        var crash = journal
            .Take(Math.Max(0, index - LinesBeforeStop)..(index + LinesAfterStop))
            .FirstOrDefault(entry => IsCrash(entry, vmid) && (entry.At - stop.At).Duration() <= MaxCrashTimeGap);
        return crash is null ? (GuestStopCause.ShutDownFromInside, stop.Text) : (GuestStopCause.Crashed, crash.Text);
    }

    /// <summary>Returns the index of the entry, or -1.</summary>
    public static int FindLastStartOrStop(IReadOnlyList<JournalEntry> journal, int vmid)
    {
        for (var i = journal.Count - 1; i >= 0; i--)
        {
            if (IsStartOrStop(journal[i]) && journal[i].Tags.Vmid == vmid)
            {
                return i;
            }
        }

        return -1;
    }

    /// <summary>Drops the entries that no analysis reads, so that the result can be cached for the node's other guests.</summary>
    public static List<JournalEntry> KeepNearStartsAndStops(IReadOnlyList<JournalEntry> journal)
    {
        List<JournalEntry> kept = [];
        var next = 0;
        for (var i = 0; i < journal.Count; i++)
        {
            if (!IsStartOrStop(journal[i]))
            {
                continue;
            }

            var end = Math.Min(journal.Count, i + LinesAfterStop);
            for (next = Math.Max(next, i - LinesBeforeStop); next < end; next++)
            {
                kept.Add(journal[next]);
            }
        }

        return kept;
    }

    /// <summary>Testing the program first saves tagging the other lines of a long journal.</summary>
    private static bool IsStartOrStop(JournalEntry entry) =>
        entry.Program is "systemd" && entry.Tags.HasAny(LogTag.GuestStarted, LogTag.GuestStopped);

    /// <summary>A line that names no guest counts if it is about the kind of process that runs one.</summary>
    private static bool IsCrash(JournalEntry entry, int vmid) =>
        entry.Tags.HasAny(LogTag.OutOfMemoryKill, LogTag.ProcessCrash, LogTag.AbnormalExit)
        && (entry.Tags.Vmid is { } owner ? owner == vmid : entry.Has(LogTag.GuestProcess));
}
