using System.Text.RegularExpressions;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Finds out-of-memory kills and crashes of a guest's process.</summary>
internal static partial class ProcessRules
{
    private const string FreeHostMemory =
        "Reduce the memory of the node's guests, migrate a guest to another node, or lower the ZFS cache limit (zfs_arc_max).";

    /// <summary>Tracing a kill that names no guest searches the whole journal, so only the latest are traced.</summary>
    private const int MaxKillsTraced = 200;

    /// <summary>The maximum time between the end of a process and the cleanup of its guest.</summary>
    private static readonly TimeSpan CleanupDelay = TimeSpan.FromSeconds(10);

    public static RuleMatch? MatchOutOfMemory(Fault fault)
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
        var kills = journal.FindAll(entry => OomKill().IsMatch(entry.Message));
        var last = kills
            .Where((kill, index) => kills.Count - index <= MaxKillsTraced || GuestReference().IsMatch(kill.Message))
            .LastOrDefault(kill => IsRelevantKill(fault, kill, journal));
        if (last is null)
        {
            return null;
        }

        var report = kills.FindAll(kill => (kill.At - last.At).Duration() <= TimeSpan.FromSeconds(2));
        var process = report.Select(kill => KilledProcess().Match(kill.Message)).LastOrDefault(match => match.Success);
        var victim = process is null ? "a process" : $"the process {process.Groups["name"].Value}";
        var isLimit = fault.Guest?.Type is "ct" && report.Exists(kill => CgroupLimit().IsMatch(kill.Message));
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
        };
    }

    public static RuleMatch? MatchCrash(Fault fault)
    {
        var isPossible =
            fault.Symptom is Symptom.Stopped or Symptom.Frozen or Symptom.Unspecified or Symptom.BackupFailed;
        if (!isPossible || fault.Guest is not { } guest)
        {
            return null;
        }

        var journal = GetSystemEntries(fault);
        var crashes = journal.FindAll(entry =>
            Crash().IsMatch(entry.Message)
            && (
                BelongsTo(guest, entry, journal)
                // A KVM error halts the VM without ending its process, so no later line names the VM.
                || guest.Status is "internal-error" && entry.Message.StartsWith("KVM", StringComparison.Ordinal)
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

    public static bool IsContainerLimit(RuleMatch match) => match.Evidence.Any(e => CgroupLimit().IsMatch(e.Text));

    /// <summary>Other programs, such as sshd, log text that a remote client controls.</summary>
    private static List<JournalEntry> GetSystemEntries(Fault fault) =>
        [
            .. fault.PossibleCauses.Where(entry =>
                entry.Program is "kernel" or "systemd" or "QEMU" or "kvm" or "qmeventd" or "systemd-coredump"
            ),
        ];

    private static bool IsRelevantKill(Fault fault, JournalEntry kill, List<JournalEntry> journal)
    {
        if (fault.Symptom is Symptom.BackupFailed)
        {
            // A process that is killed inside a container does not affect the container's backup.
            return BackupProcess().IsMatch(kill.Message)
                || fault.Guest is { Type: "vm" } vm && BelongsTo(vm, kill, journal);
        }

        return fault.Guest is { } guest
            ? BelongsTo(guest, kill, journal)
            : kill.Message.StartsWith("Out of memory", StringComparison.Ordinal);
    }

    /// <summary>
    /// A line that names no guest belongs to the guest whose cgroup the kernel reports for the same process, or else to
    /// the first guest that is cleaned up afterwards.
    /// </summary>
    private static bool BelongsTo(GuestFacts guest, JournalEntry entry, List<JournalEntry> journal)
    {
        var vmid = $"{guest.Vmid}";
        if (GuestReference().Match(entry.Message) is { Success: true } named)
        {
            return named.Groups["vmid"].Value == vmid;
        }

        if (KilledProcess().Match(entry.Message) is { Success: true } process)
        {
            var pid = $",pid={process.Groups["pid"].Value},";
            if (journal.Find(other => other.Message.Contains(pid, StringComparison.Ordinal)) is { } report)
            {
                return GuestReference().Match(report.Message).Groups["vmid"].Value == vmid;
            }
        }

        if (entry.Program is not ("QEMU" or "kvm") && !GuestProcess().IsMatch(entry.Message))
        {
            return false;
        }

        return journal
                .Where(other => other.At >= entry.At && other.At - entry.At <= CleanupDelay)
                .Select(other => GuestReference().Match(other.Message))
                .FirstOrDefault(match => match.Success)
                ?.Groups["vmid"]
                .Value == vmid;
    }

    [GeneratedRegex(
        @"^oom-kill:|[Oo]ut of memory: Kill(?:ed)? process|killed by the OOM killer|result 'oom-kill'|^Task in \S+ killed"
    )]
    private static partial Regex OomKill();

    [GeneratedRegex(@"Kill(?:ed)? process (?<pid>\d+) \((?<name>[^)]{1,32})\)")]
    private static partial Regex KilledProcess();

    [GeneratedRegex(@"CONSTRAINT_MEMCG|Memory cgroup out of memory|as a result of limit")]
    private static partial Regex CgroupLimit();

    [GeneratedRegex(
        @"(?<!cgroup out of memory: )Killed process \d+ \((?:zstd|vma|vzdump|proxmox-backup|task UPID|pigz|lzop|tar\))"
    )]
    private static partial Regex BackupProcess();

    [GeneratedRegex(
        @"\((?:kvm|qemu[\w-]*|systemd|init|lxc-start)\)|(?:kvm|KVM|qemu[\w-]*|lxc-start)\[\d+\]| in qemu-system"
    )]
    private static partial Regex GuestProcess();

    [GeneratedRegex(
        @"(?:task_memcg=|Task in )/(?:qemu\.slice|lxc|lxc\.monitor)/(?<vmid>\d+)|^(?<vmid>\d+)\.scope: "
            + @"|^pve-container@(?<vmid>\d+)\.service: |container (?<vmid>\d+) died|\b(?:tap|veth)(?<vmid>\d+)i\d+"
            + @"|cleanup for (?<vmid>\d+)"
    )]
    private static partial Regex GuestReference();

    [GeneratedRegex(
        @"\]: segfault at|^traps: |[Aa]ssertion .* failed|^KVM(?::| internal error)(?: entry failed|\.)|died with signal"
            + @"|dumped core|result 'core-dump'|code=dumped"
    )]
    private static partial Regex Crash();
}
