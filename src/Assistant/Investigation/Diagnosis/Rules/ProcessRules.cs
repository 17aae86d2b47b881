using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds out-of-memory kills and crashes of a guest's process.</summary>
internal static class ProcessRules
{
    private const string FreeHostMemory =
        "Reduce the memory of the node's guests, migrate a guest to another node, or lower the ZFS cache limit (zfs_arc_max).";

    /// <summary>Tracing a kill that names no guest searches the whole journal, so only the latest are traced.</summary>
    private const int MaxKillsTraced = 200;

    /// <summary>The maximum time between the end of a process and the cleanup of its guest.</summary>
    private static readonly TimeSpan CleanupDelay = TimeSpan.FromSeconds(10);

    private static readonly string[] BackupProcessPrefixes =
    [
        "zstd",
        "vma",
        "vzdump",
        "proxmox-backup",
        "task UPID",
        "pigz",
        "lzop",
    ];

    public static RuleMatch? MatchOutOfMemory(FaultCase fault)
    {
        var isUnrelatedTask =
            fault.Symptom.IsTaskFailure() && fault.Symptom is not (Symptom.BackupFailed or Symptom.StartFailed);
        if (
            isUnrelatedTask
            || fault.Symptom is Symptom.Locked or Symptom.StorageError or Symptom.NodeDown or Symptom.Rebooted
        )
        {
            return null;
        }

        var journal = GetSystemEntries(fault);
        var kills = journal.FindAll(entry => entry.Has(LogTag.OutOfMemoryKill));
        var last = kills
            .Where((kill, index) => kills.Count - index <= MaxKillsTraced || kill.Has(LogTag.GuestResource))
            .LastOrDefault(kill => IsRelevantKill(fault, kill, journal));
        if (last is null)
        {
            return null;
        }

        var report = kills.FindAll(kill => (kill.At - last.At).Duration() <= TimeSpan.FromSeconds(2));
        var process = report.Select(kill => kill.Tags.Process).LastOrDefault(name => name is not null);
        var victim = process is null ? "a process" : $"the process {process}";
        var isInCgroup = report.Exists(kill => kill.Has(LogTag.MemoryLimitReached));
        var isLimit = fault.Guest?.Type is "ct" && isInCgroup;
        // A killed backup process is not one of the guest's processes.
        var owner = fault is { Guest: { } guest, Symptom: not Symptom.BackupFailed } ? $" of {guest}" : "";
        return new(
            Causes.OutOfMemory,
            isLimit
                ? $"{fault.Guest} reached its memory limit, and the kernel killed {victim}."
                : $"{last.Node} ran out of memory, and the kernel killed {victim}{owner}.",
            isLimit ? $"Increase the memory of {fault.Guest}, or find out why its usage grows." : FreeHostMemory,
            [.. RuleMatch.Quote(report)]
        )
        {
            At = last.At,
            IsMemoryLimit = isInCgroup,
        };
    }

    public static RuleMatch? MatchCrash(FaultCase fault)
    {
        var isPossible =
            fault.Symptom is Symptom.Stopped or Symptom.Frozen or Symptom.Unspecified or Symptom.BackupFailed;
        if (!isPossible || fault.Guest is not { } guest)
        {
            return null;
        }

        var journal = GetSystemEntries(fault);
        var crashes = journal.FindAll(entry =>
            entry.Has(LogTag.ProcessCrash)
            && (
                BelongsTo(guest, entry, journal)
                // A KVM error halts the VM without ending its process, so no later line names the VM.
                || guest.Status is "internal-error" && entry.Has(LogTag.KvmError)
            )
        );
        return crashes.Count == 0
            ? null
            : new(
                Causes.ProcessCrash,
                $"The {(guest.Type is "vm" ? "QEMU" : "LXC")} process of {guest} crashed.",
                "Start the guest again. If the crash repeats, update the packages, CPU microcode and firmware of "
                    + $"{guest.Node}, and test its memory.",
                [.. RuleMatch.Quote(crashes)]
            )
            {
                At = crashes[^1].At,
            };
    }

    /// <summary>Other programs, such as sshd, log text that a remote client controls.</summary>
    private static List<JournalEntry> GetSystemEntries(FaultCase fault) =>
        [
            .. fault.PossibleCauses.Where(entry =>
                entry.Program is "kernel" or "systemd" or "QEMU" or "kvm" or "qmeventd" or "systemd-coredump"
            ),
        ];

    private static bool IsRelevantKill(FaultCase fault, JournalEntry kill, List<JournalEntry> journal)
    {
        if (fault.Symptom is Symptom.BackupFailed)
        {
            // A process that is killed inside a container does not affect the container's backup.
            return kill.Has(LogTag.NodeOutOfMemory) && IsBackupProcess(kill.Tags.Process!)
                || fault.Guest is { Type: "vm" } vm && BelongsTo(vm, kill, journal);
        }

        return fault.Guest is { } guest ? BelongsTo(guest, kill, journal) : kill.Has(LogTag.NodeOutOfMemory);
    }

    private static bool IsBackupProcess(string name) =>
        name is "tar" || BackupProcessPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>
    /// A line that names no guest belongs to the guest whose cgroup the kernel reports for the same process, or else to
    /// the first guest that is cleaned up afterwards.
    /// </summary>
    private static bool BelongsTo(GuestFacts guest, JournalEntry entry, List<JournalEntry> journal)
    {
        if (entry.Has(LogTag.GuestResource))
        {
            return entry.Tags.Vmid == guest.Vmid;
        }

        if (entry.Tags is { Process: not null, ProcessId: { } pid })
        {
            var report = journal.Find(other => other.Tags.Process is null && other.Tags.ProcessId == pid);
            if (report is not null)
            {
                return report.Tags.Vmid == guest.Vmid;
            }
        }

        if (!entry.Has(LogTag.GuestProcess))
        {
            return false;
        }

        var cleanup = journal.Find(other =>
            other.At >= entry.At && other.At - entry.At <= CleanupDelay && other.Has(LogTag.GuestResource)
        );
        return cleanup?.Tags.Vmid == guest.Vmid;
    }
}
