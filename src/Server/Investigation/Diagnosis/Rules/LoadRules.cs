using System.Globalization;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Finds a guest that starves the others, and I/O delay and busy CPUs that no single guest causes.</summary>
internal static class LoadRules
{
    private const double BusyCpuPercent = 85;
    public const double IoWaitPercent = 12;
    private const double TimeoutIoWaitPercent = 30;
    private const double SaturatedCpuPercent = 90;
    private const double CpuStallPercent = 40;
    private const double IoStallPercent = 40;
    private const double MinCpuShare = 0.5;
    private const double MinDiskShare = 0.6;
    private const double MinDiskMbps = 30;

    public static RuleMatch? MatchNoisyNeighbor(Fault fault)
    {
        if (!IsAffected(fault) || fault.Node is not { } node)
        {
            return null;
        }

        var guests = fault.Facts.Guests.Where(guest => guest.Node == node.Name).ToList();
        if (node.CpuPercent >= BusyCpuPercent && guests.MaxBy(guest => guest.CpuPercent * guest.Cores) is { } busiest)
        {
            var cores = busiest.CpuPercent * busiest.Cores / 100;
            if (busiest != fault.Guest && cores >= MinCpuShare * node.Cores * node.CpuPercent / 100)
            {
                return new(
                    Causes.NoisyNeighbor,
                    $"{busiest} takes most of the CPU of {node.Name}.",
                    $"Check what runs in {busiest}. Set a CPU limit on it, or migrate it to another node.",
                    [
                        Measure(fault, $"CPU usage of {node.Name}: {node.CpuPercent:0}%."),
                        Measure(fault, $"{busiest} uses {cores:0.#} of {node.Cores:0} cores."),
                    ]
                );
            }
        }

        var total = guests.Sum(guest => guest.DiskMbps);
        if (
            node.IoWaitPercent >= IoWaitPercent
            && guests.MaxBy(guest => guest.DiskMbps) is { DiskMbps: >= MinDiskMbps } writer
            && writer != fault.Guest
            && writer.DiskMbps >= MinDiskShare * total
            && MayShareStorage(writer, fault.Guest)
            && !GetHeavyTasks(fault).Any(task => task.Vmid == writer.Vmid)
        )
        {
            return new(
                Causes.NoisyNeighbor,
                $"{writer} takes most of the disk throughput of {node.Name}.",
                $"Check what runs in {writer}. Set a bandwidth limit on its disks, or move them to another storage.",
                [
                    Measure(fault, $"I/O delay of {node.Name}: {node.IoWaitPercent:0}%."),
                    Measure(fault, $"{writer} reads and writes {writer.DiskMbps:0} of the guests' {total:0} MB/s."),
                ]
            );
        }

        return null;
    }

    public static RuleMatch? MatchIoDelay(Fault fault)
    {
        var hasTimedOut =
            fault.Failure is { IsIoError: true } failure && failure.Error.Contains("timeout", StringComparison.Ordinal);
        if (
            !(IsAffected(fault) || hasTimedOut)
            || fault.Node is not { } node
            || !(
                node.IoWaitPercent >= (hasTimedOut ? TimeoutIoWaitPercent : IoWaitPercent)
                || node.Pressure.Io >= IoStallPercent
            )
        )
        {
            return null;
        }

        List<DiagnosisEvidence> evidence = [Measure(fault, $"I/O delay of {node.Name}: {node.IoWaitPercent:0}%.")];
        var scan = fault.Journal.LastOrDefault(entry =>
            entry.Program is "zed" && (Reports(entry, "scrub") || Reports(entry, "resilver"))
        );
        var reason = "";
        var nextStep = "Find the busy disk with iostat -x, and move busy guests to a faster storage or another node.";
        if (scan?.Message.Contains("_start", StringComparison.Ordinal) is true)
        {
            reason = $" during a ZFS {(Reports(scan, "scrub") ? "scrub" : "resilver")}";
            nextStep = "Wait for it to finish (zpool status). You can pause a scrub with zpool scrub -p.";
            evidence.Add(RuleMatch.Quote(scan));
        }
        else if (GetHeavyTasks(fault).FirstOrDefault() is { } task)
        {
            var name = TaskNames.Describe(task.Type, "");
            reason = task.Type is "vzdump" ? " during a backup" : $" during the task “{name}”";
            nextStep =
                "Wait for the task to finish. Set a bandwidth limit for such tasks, or run them at a quieter time.";
            evidence.Add(new($"tasks of {node.Name}", $"{name} started by {task.User}", task.StartedAt));
        }

        return new(Causes.IoDelay, $"The disks of {node.Name} are overloaded{reason}.", nextStep, evidence);
    }

    /// <summary>Busy CPUs are normal for some guests, so they are a cause only if something is slow or hangs.</summary>
    public static RuleMatch? MatchCpu(Fault fault)
    {
        if (!IsAffected(fault) || fault.Symptom is Symptom.Unspecified || fault.Node is not { } node)
        {
            return null;
        }

        if (fault.Guest is { } guest && MatchGuestCpu(fault, guest) is { } own)
        {
            return own;
        }

        return
            node.CpuPercent >= SaturatedCpuPercent
            || (node.CpuPercent >= BusyCpuPercent && node.Pressure.Cpu >= CpuStallPercent)
            ? new(
                Causes.CpuSaturated,
                $"All CPUs of {node.Name} are busy.",
                "Give the busiest guests fewer cores or a CPU limit. In a cluster, you can also migrate one.",
                [Measure(fault, $"CPU usage of {node.Name}: {node.CpuPercent:0}%.")]
            )
            : null;
    }

    private static RuleMatch? MatchGuestCpu(Fault fault, GuestFacts guest)
    {
        var usage = Measure(fault, $"CPU usage of {guest}: {guest.CpuPercent:0}% of {guest.Cores:0.#} cores.");
        var hasLimit = double.TryParse(
            guest.Config.GetValueOrDefault("cpulimit"),
            CultureInfo.InvariantCulture,
            out var limit
        );
        if (
            hasLimit
            && limit > 0
            && limit < guest.Cores
            && guest.CpuPercent * guest.Cores >= SaturatedCpuPercent * limit
        )
        {
            return new(
                Causes.CpuSaturated,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{guest} is held back by its CPU limit of {limit:0.##} cores."
                ),
                $"Raise or remove the CPU limit of {guest}.",
                [usage]
            );
        }

        return guest.CpuPercent >= SaturatedCpuPercent
            ? new(
                Causes.CpuSaturated,
                $"{guest} uses all of its CPU cores.",
                $"Check what runs in {guest}, or give it more cores.",
                [usage]
            )
            : null;
    }

    private static bool Reports(JournalEntry entry, string scan) =>
        entry.Message.Contains($"class={scan}_", StringComparison.Ordinal);

    /// <summary>Load slows a guest down, but does not pause it.</summary>
    public static bool IsAffected(Fault fault) =>
        fault
            is { Symptom: Symptom.Slow or Symptom.Frozen or Symptom.Unspecified, Guest: null or { Status: "running" } };

    private static bool MayShareStorage(GuestFacts neighbor, GuestFacts? guest) =>
        guest is null
        || guest.Storages.Count == 0
        || neighbor.Storages.Count == 0
        || guest.Storages.Intersect(neighbor.Storages).Any();

    private static IEnumerable<TaskFacts> GetHeavyTasks(Fault fault) =>
        fault.Facts.Tasks.Where(task =>
            task.Node == fault.Node?.Name
            && task != fault.Failure?.Task
            && task.Type is "vzdump" or "qmrestore" or "vzrestore" or "qmclone" or "vzclone" or "qmmove" or "qmigrate"
            && task.StartedAt <= fault.At
            && (task.IsRunning || task.EndedAt >= fault.At - FaultFactsQuery.AveragingPeriod)
        );

    private static DiagnosisEvidence Measure(Fault fault, FormattableString text) =>
        new("metrics", text.ToString(CultureInfo.InvariantCulture), fault.At);
}
