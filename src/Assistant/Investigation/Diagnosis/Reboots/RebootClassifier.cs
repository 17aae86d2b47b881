using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Decides how a node's previous boot ended. Diagnoses, events and the change timeline all use this result.</summary>
internal static class RebootClassifier
{
    /// <summary>A few lines can come between the separator of two boots and the kernel's first message.</summary>
    private const int MaxLinesBeforeKernel = 20;

    /// <summary>Guests can take this long to shut down.</summary>
    private static readonly TimeSpan MaxShutdownTime = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan CrashPeriod = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan WatchdogPeriod = TimeSpan.FromMinutes(2);

    /// <summary>A boot time is derived from the uptime, and differs from the journal's.</summary>
    private static readonly TimeSpan BootTimeError = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxTimeToFirstLine = TimeSpan.FromMinutes(5);

    /// <summary>Classifies the latest boot. Returns null if the journal has none and no boot time is given.</summary>
    /// <param name="node">The node's name.</param>
    /// <param name="journal">The node's journal, oldest first.</param>
    /// <param name="bootedAt">The boot time that the node reports, if it is within the journal's period.</param>
    /// <param name="requests">The reboots of the node that Jarvis requested.</param>
    public static NodeReboot? Classify(
        string node,
        List<JournalEntry> journal,
        DateTimeOffset? bootedAt,
        IEnumerable<RebootRequest> requests
    )
    {
        var start = FindBootStart(journal);
        var at = start < 0 ? null : journal.Skip(start).FirstOrDefault(entry => !entry.IsBootSeparator)?.At;
        if (bootedAt is { } reported && !(at >= reported - MaxTimeToFirstLine))
        {
            start = journal.FindLastIndex(entry => entry.At < reported - BootTimeError) + 1;
            at = reported;
        }

        if (at is not { } bootTime)
        {
            return null;
        }

        var previous = journal[..start];
        var previousStart = FindBootStart(previous);
        previous = previous[Math.Max(0, previousStart)..].FindAll(entry => !entry.IsBootSeparator);
        var notBefore = (previous.LastOrDefault()?.At ?? bootTime) - MaxShutdownTime;
        if (previousStart >= 0 && previous.Count > 0 && previous[0].At > notBefore)
        {
            notBefore = previous[0].At;
        }

        var request = requests.Where(r => r.At >= notBefore && r.At <= bootTime + BootTimeError).MaxBy(r => r.At);
        var current = journal[start..];
        return FindRequest(node, bootTime, previous, request)
            ?? FindFencing(node, bootTime, previous)
            ?? FindCrash(node, bootTime, previous, current)
            ?? DescribeAbruptEnd(node, bootTime, previous, current);
    }

    /// <summary>Returns the index of the latest boot's first entry, or -1.</summary>
    private static int FindBootStart(List<JournalEntry> journal)
    {
        var separator = journal.FindLastIndex(entry => entry.IsBootSeparator);
        var kernel = journal.FindLastIndex(entry => entry.Has(LogTag.KernelStarted));
        return separator >= 0 && kernel - separator <= MaxLinesBeforeKernel ? separator : kernel;
    }

    private static NodeReboot? FindRequest(
        string node,
        DateTimeOffset bootedAt,
        List<JournalEntry> previous,
        RebootRequest? request
    )
    {
        var lastLines = GetLast(previous, MaxShutdownTime);
        // An upgrade restarts journald, so its last message counts only at the very end.
        var shutdown = lastLines.FindAll(IsShutdown);
        shutdown.AddRange(lastLines.TakeLast(2).Where(entry => entry.Has(LogTag.JournalStopped)));
        if (request is null && shutdown.Count == 0)
        {
            return null;
        }

        var endedAt = request?.At ?? shutdown[0].At;
        var (requester, line) = request is null
            ? RebootRequesters.Find(previous, endedAt)
            : (RebootRequesters.Describe(request), null);
        var action = shutdown.Exists(entry => entry.Has(LogTag.PowerOff)) ? "was shut down cleanly" : "was rebooted";
        var summary = requester is null
            ? $"{node} {action} on request. Its journal does not say by whom."
            : $"{node} {action} at the request of {requester}.";
        return new(RebootKind.Requested, bootedAt, summary)
        {
            EndedAt = endedAt,
            RequestedBy = requester,
            Evidence = line is null ? shutdown : [line, .. shutdown],
        };
    }

    /// <summary>The watchdog's last message often does not reach the disk, so a lost HA lock before a hard reset counts too.</summary>
    private static NodeReboot? FindFencing(string node, DateTimeOffset bootedAt, List<JournalEntry> previous)
    {
        var watchdog = GetLast(previous, WatchdogPeriod)
            .FindAll(entry => entry.Program is "pve-ha-lrm" or "pve-ha-crm" or "watchdog-mux");
        var recovery = watchdog.FindLastIndex(entry => entry.Has(LogTag.HaLockRegained));
        var proof = watchdog[(recovery + 1)..].FindAll(entry => entry.Has(LogTag.HaLockLost));
        if (proof.Count == 0)
        {
            return null;
        }

        var linkLoss = GetLast(previous, CrashPeriod).Find(entry => entry.Has(LogTag.ClusterLinkLost));
        var reason = linkLoss is null
            ? "because its HA services stopped responding"
            : "after it lost its connection to the cluster";
        return new(RebootKind.Fenced, bootedAt, $"{node} was fenced: its HA watchdog reset it {reason}.")
        {
            EndedAt = previous[^1].At,
            Evidence = linkLoss is null ? proof : [linkLoss, proof[^1]],
        };
    }

    /// <summary>A panic rarely reaches the disk, but the next boot may find its report in the firmware's storage.</summary>
    private static NodeReboot? FindCrash(
        string node,
        DateTimeOffset bootedAt,
        List<JournalEntry> previous,
        List<JournalEntry> current
    )
    {
        List<JournalEntry> proof =
        [
            .. GetLast(previous, CrashPeriod).Where(e => e.Program is "kernel" && e.Has(LogTag.KernelCrash)),
            .. current.Where(e => e.Program is "systemd-pstore" or "kdump-tools" && e.Has(LogTag.CrashDump)),
        ];
        return proof.Count == 0
            ? null
            : new(RebootKind.KernelCrash, bootedAt, $"{node} went down because its kernel crashed or locked up.")
            {
                EndedAt = previous.LastOrDefault()?.At,
                Evidence = proof,
            };
    }

    private static NodeReboot DescribeAbruptEnd(
        string node,
        DateTimeOffset bootedAt,
        List<JournalEntry> previous,
        List<JournalEntry> current
    )
    {
        List<JournalEntry> proof =
        [
            .. previous.TakeLast(1),
            .. current.Where(e => e.Program is "kernel" or "systemd-journald" && e.Has(LogTag.UncleanBoot)),
        ];
        if (proof.Count == 0)
        {
            return new(RebootKind.Unknown, bootedAt, $"{node} booted, but no journal from before the boot was found.");
        }

        var summary = $"{node} went down without a shutdown, as after a power loss, a reset or a hardware freeze.";
        return new(RebootKind.AbruptEnd, bootedAt, summary)
        {
            EndedAt = previous.LastOrDefault()?.At,
            Evidence = proof,
        };
    }

    private static List<JournalEntry> GetLast(List<JournalEntry> journal, TimeSpan period) =>
        journal.FindAll(entry => journal[^1].At - entry.At <= period);

    /// <summary>Each user session has a systemd of its own, which reaches its shutdown target at every logout.</summary>
    private static bool IsShutdown(JournalEntry entry) =>
        entry.Has(LogTag.Shutdown) || (entry.IsFromInit && entry.Has(LogTag.ShutdownTarget));
}
