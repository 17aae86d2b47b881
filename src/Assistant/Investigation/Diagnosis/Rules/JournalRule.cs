using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Selects the journal lines that can explain the symptom, and looks them up in the catalog.</summary>
internal static class JournalRule
{
    private static readonly TimeSpan TaskMargin = TimeSpan.FromSeconds(5);

    /// <summary>Overload fills the journal with errors, so the load rules come first for the symptoms that it causes.</summary>
    public static RuleMatch? MatchUnlessLoadIsLikely(FaultCase fault) =>
        fault is { Failure: null, Symptom: not (Symptom.Slow or Symptom.Frozen) } ? Match(fault) : null;

    public static RuleMatch? Match(FaultCase fault)
    {
        if (fault.Failure is { } failure)
        {
            return FindDuringTask(fault, failure)?.ToMatch(TaskErrorRule.GetCause(fault));
        }

        if (fault.StorageName is not null || fault.Symptom.IsTaskFailure() || fault.Symptom is Symptom.Locked)
        {
            return null;
        }

        var error = fault.Guest is { } guest ? FindForGuest(fault, guest) : FindForNode(fault);
        if (error is not null)
        {
            return error.ToMatch(Causes.KnownError);
        }

        return FindHint(fault)?.ToMatch(Causes.KnownError) is { } hint ? hint with { IsUncertain = true } : null;
    }

    public static bool IsAboutNetwork(JournalEntry entry) =>
        !entry.NamesAnyGuest && LogSubjects.NamesNetworkDevice(entry.Message);

    public static bool CanCauseOutage(JournalError error) =>
        error.Explanation.Severity is ErrorSeverity.Critical || IsAboutNetwork(error.Entry);

    /// <summary>The log of a failed start often says only that it failed, and the kernel or LXC says why.</summary>
    private static JournalError? FindDuringTask(FaultCase fault, TaskFailure failure)
    {
        var entries = fault.Journal.Where(entry =>
            entry.At >= failure.Task.StartedAt - TaskMargin
            && entry.At <= fault.At + TaskMargin
            && (
                failure.Vmid is { } vmid && entry.NamesGuest(vmid)
                || fault.Symptom is Symptom.StartFailed && entry.Program is "kernel" && !entry.NamesAnyGuest
            )
        );
        return JournalError.Find(fault, entries).FirstOrDefault(error => error.IsRootCause);
    }

    private static JournalError? FindForGuest(FaultCase fault, GuestFacts guest)
    {
        var own = fault.PossibleCauses.Where(entry => fault.Names(entry, guest.Vmid)).ToList();
        var ofNode = fault.Journal.Where(entry =>
            fault.IsJustBefore(entry)
            && (
                fault.Symptom is Symptom.Unreachable or Symptom.ServiceDown && IsAboutNetwork(entry)
                || guest.Status is "io-error" && IsAboutDisks(entry) && !DiskScope.For(fault).Excludes(entry)
            )
        );
        return JournalError.Find(fault, own).FirstOrDefault(error => error.IsRootCause)
            ?? JournalError.FindTaskError(fault, own)
            ?? JournalError.Find(fault, ofNode).FirstOrDefault(error => error.IsRootCause && error.IsFrequent);
    }

    private static bool IsAboutDisks(JournalEntry entry) =>
        entry.Program is "kernel" or "zed" or "zpool" or "lvm" or "multipathd"
        && LogSubjects.NamesBlockDevice(entry.Text);

    /// <summary>Returns a root cause: a recent one before an older one, and a serious one before another.</summary>
    private static JournalError? FindForNode(FaultCase fault)
    {
        var recent = FindRootCauses(fault.Journal);
        if (fault.Symptom is Symptom.Slow or Symptom.StorageError or Symptom.Rebooted)
        {
            return recent.FirstOrDefault(error => error.IsSerious);
        }

        var isOpen = fault.Symptom is Symptom.Unspecified;
        return recent.FirstOrDefault()
            ?? FindRootCauses(fault.History)
                .FirstOrDefault(error => error.IsSerious && (isOpen || CanCauseOutage(error)))
            ?? FindRootCauses(isOpen ? fault.SinceBoot : []).FirstOrDefault();

        IEnumerable<JournalError> FindRootCauses(IEnumerable<JournalEntry> entries) =>
            JournalError
                .Find(fault, entries.Where(entry => CanExplainNode(fault, entry)))
                .Where(error => error is { IsRootCause: true, IsFrequent: true, IsEffect: false })
                .Where(error => error.IsSerious || !error.Entry.NamesAnyGuest)
                .OrderByDescending(error => error.IsSerious);
    }

    /// <summary>Returns a recent error that is less specific than a root cause or, for a guest, a serious one of its node.</summary>
    private static JournalError? FindHint(FaultCase fault)
    {
        if (fault.Guest is not { } guest)
        {
            return Find(fault.Journal.Where(entry => CanExplainNode(fault, entry) && !entry.NamesAnyGuest))
                .FirstOrDefault(error => error.IsSerious || error.Explanation.IsSpecific());
        }

        var disks = DiskScope.For(fault);
        var ofNode = fault.Journal.Where(entry =>
            fault is { Complaint: not null, Symptom: Symptom.Unspecified }
            && !entry.NamesAnyGuest
            && !disks.Excludes(entry)
        );
        return Find(fault.PossibleCauses.Where(entry => fault.Names(entry, guest.Vmid)))
            .FirstOrDefault(error => error.Explanation.IsSpecific())
            ?? Find(ofNode).FirstOrDefault(error => error is { IsSerious: true, IsRootCause: true });

        IEnumerable<JournalError> Find(IEnumerable<JournalEntry> entries) =>
            JournalError.Find(fault, entries).Where(error => error is { IsFrequent: true, IsEffect: false });
    }

    private static bool CanExplainNode(FaultCase fault, JournalEntry entry) =>
        fault.Symptom switch
        {
            Symptom.Unspecified => true,
            Symptom.Slow => entry.Program is "kernel" && !entry.NamesAnyGuest,
            Symptom.StorageError => IsAboutDisks(entry),
            Symptom.Rebooted => false,
            _ => IsAboutNetwork(entry) || LogSubjects.NamesNodeService(entry.Text) && entry.Program is not "pvestatd",
        };
}
