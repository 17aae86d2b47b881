using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Explains the outage of a node, or the stop of a guest, with the node's reboot.</summary>
internal static class RebootRule
{
    private static readonly TimeSpan LastMinutes = TimeSpan.FromMinutes(5);

    public static RuleMatch? MatchNode(FaultCase fault)
    {
        if (
            fault is not { Guest: null, Node.Online: true }
            || fault.Symptom is not (Symptom.Rebooted or Symptom.NodeDown or Symptom.Unreachable)
            || fault.FindReboot() is not { Kind: not RebootKind.Unknown } reboot
        )
        {
            return null;
        }

        // A node reports its status within minutes of its boot.
        var from = fault.Node.IsReporting ? fault.From : fault.At - LastMinutes;
        var match = fault.Symptom is Symptom.Rebooted || reboot.BootedAt >= from ? Describe(fault, reboot) : null;
        var isOver = fault.Symptom is Symptom.Unreachable || fault.Complaint is Symptom.Frozen;
        return isOver && match?.IsOrdinary is true ? null : match;
    }

    public static RuleMatch? MatchGuest(FaultCase fault)
    {
        if (
            fault is not { Symptom: Symptom.Stopped, Guest: { } guest }
            || fault.FindReboot() is not { Kind: not RebootKind.Unknown } reboot
            || !WasStoppedBy(fault, guest, reboot)
            || ProcessRules.MatchOutOfMemory(fault)?.At > reboot.BootedAt
        )
        {
            return null;
        }

        var match = Describe(fault, reboot);
        var start = guest.Status switch
        {
            _ when fault.IsLeftStopped =>
                $"Start {guest}. The log of the node's last bulk start shows why it was skipped.",
            "stopped" => $"Start {guest}, and enable “Start at boot” if it should start with its node.",
            _ => null,
        };
        var missedStart = fault.IsLeftStopped ? " The guest is set to start at boot, but has not started." : "";
        var hasOwnStep = reboot.Kind is not RebootKind.Requested || start is null;
        return match with
        {
            Summary = $"{guest} stopped together with its node. {match.Summary}{missedStart}",
            NextStep = $"{start} {(hasOwnStep ? match.NextStep : "")}".Trim(),
        };
    }

    /// <summary>Whether the guest ran until the node went down, and has not been stopped since.</summary>
    private static bool WasStoppedBy(FaultCase fault, GuestFacts guest, NodeReboot reboot)
    {
        var shutdownFrom = (reboot.EndedAt ?? reboot.BootedAt) - TimeSpan.FromMinutes(1);
        var tasks = fault.Facts.Tasks.Where(task => task.Vmid == guest.Vmid && !task.HasFailed).ToList();
        if (guest.Status is "stopped" && tasks.Exists(task => task.IsStart && task.StartedAt > reboot.BootedAt))
        {
            return false;
        }

        var lastStart = tasks
            .Where(task => task.IsStart && task.StartedAt < shutdownFrom)
            .Max(task => (DateTimeOffset?)task.StartedAt);
        var lastStop = tasks
            .Where(task => task.IsStop && task.StartedAt <= fault.At)
            .Select(task => (DateTimeOffset?)task.StartedAt)
            .Append(fault.FindLastStop()?.At)
            .Max();
        if (lastStop is null)
        {
            return lastStart is not null || guest.Status is "running" || fault.Facts.Problems.Count > 0;
        }

        return lastStop <= reboot.BootedAt && (lastStop >= shutdownFrom || lastStart > lastStop);
    }

    private static RuleMatch Describe(FaultCase fault, NodeReboot reboot)
    {
        if (HardwareRules.MatchAbruptEnd(fault, reboot) is { } hardware)
        {
            return hardware;
        }

        var node = fault.Node!.Name;
        var (cause, nextStep) = reboot.Kind switch
        {
            RebootKind.Requested => (Causes.RequestedReboot, "No action is needed if that was intended."),
            RebootKind.Fenced => (Causes.NodeFenced, FencingRule.GetNextStep(node)),
            RebootKind.KernelCrash => (
                Causes.KernelCrash,
                $"Read the kernel's report on {node} (journalctl -k -b -1 -e, /var/lib/systemd/pstore). "
                    + "Update the kernel, microcode and firmware, or boot the previous kernel, and test the memory."
            ),
            _ => (
                Causes.AbruptEnd,
                $"Check the power supply and UPS of {node}, and the event log of its mainboard (IPMI). "
                    + "If it happens again, test the memory and update the firmware."
            ),
        };
        List<DiagnosisEvidence> evidence = [.. RuleMatch.Quote(reboot.Evidence)];
        if (evidence.Count == 0)
        {
            evidence.Add(new("event log", $"Reboot requested by {reboot.RequestedBy}.", reboot.EndedAt));
        }

        var match = new RuleMatch(cause, reboot.Summary, nextStep, evidence)
        {
            Node = node,
            At = reboot.BootedAt,
            IsOrdinary = reboot.Kind is RebootKind.Requested,
        };
        if (FindErrorBefore(fault, reboot) is { } before)
        {
            return AddError(match, before, $"{before.Explanation.Cause} Then {reboot.Summary}");
        }

        if (FindErrorAfter(fault, reboot) is not { } after)
        {
            return match;
        }

        var summary =
            match.IsOrdinary && fault.Symptom is not Symptom.Rebooted
                ? $"{after.Explanation.Cause} The error appeared after {reboot.Summary}"
                : $"{reboot.Summary} After the boot, it logged an error: {after.Explanation.Cause}";
        return AddError(match, after, summary);
    }

    private static RuleMatch AddError(RuleMatch match, JournalError error, string summary) =>
        match with
        {
            Summary = summary,
            IsOrdinary = false,
            NextStep = error.Explanation.NextStep ?? match.NextStep,
            Evidence = [RuleMatch.Quote(error.Entry), .. match.Evidence],
        };

    /// <summary>Only the kernel's errors count: the cluster's services report the consequences of an outage.</summary>
    private static JournalError? FindErrorBefore(FaultCase fault, NodeReboot reboot)
    {
        var entries = fault.History.Where(entry =>
            entry.At <= reboot.EndedAt
            && entry.Program is "kernel"
            && !entry.Has(LogTag.KernelWatchdog)
            && !entry.NamesAnyGuest
            && !(reboot.Kind is RebootKind.KernelCrash && reboot.Evidence.Contains(entry))
        );
        return JournalError
            .Find(fault, entries)
            .FirstOrDefault(error =>
                error is { IsSerious: true, IsRootCause: true }
                && reboot.EndedAt - error.Entry.At <= LastMinutes
                && JournalRule.CanCauseOutage(error)
            );
    }

    /// <summary>A node stays unreachable if its network fails at the boot. The firmware reports a hardware error then.</summary>
    private static JournalError? FindErrorAfter(FaultCase fault, NodeReboot reboot)
    {
        var entries = fault.History.Where(entry =>
            entry.At >= reboot.BootedAt
            && entry.At <= reboot.BootedAt + LastMinutes
            && (JournalRule.IsAboutNetwork(entry) || entry.Has(LogTag.HardwareError))
        );
        return JournalError.Find(fault, entries).FirstOrDefault(error => error.IsRootCause && error.IsFrequent);
    }
}
