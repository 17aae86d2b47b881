using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>The sentences of a diagnosis that do not come from a rule.</summary>
internal static class FaultText
{
    public const string Uncertain = "This may not be the cause.";
    private const string NoCause = "No cause found.";

    /// <summary>Returns the explanation if the symptom is the normal effect of a task.</summary>
    public static string? ExplainWithoutFault(FaultCase fault)
    {
        if (fault.Guest is not { } guest)
        {
            return null;
        }

        var reason = fault.Symptom switch
        {
            Symptom.Locked when StaleLockRule.FindHolder(fault) is { } holder =>
                $"the running task “{TaskNames.Describe(holder.Type, "")}” of {holder.User} holds the lock",
            Symptom.Rebooted when FaultLocator.FindGuestReboot(fault) is { } reboot =>
                $"{reboot.User} requested the reboot of {guest}",
            Symptom.Stopped when FindRequestedStop(fault, guest) is { } stop =>
                $"{stop.User} requested the stop of {guest}",
            _ => null,
        };
        return reason is null ? null : $"No fault was found: {reason}.";
    }

    public static string? DescribeFailure(FaultCase fault)
    {
        if (fault.Failure is not { Task: var task } failure)
        {
            return fault switch
            {
                { Guest: not null, Node.Online: false } => $"{fault.Node.Name}, the node of {fault.Guest}, is offline.",
                _ when AppRule.Describe(fault) is { } app => app,
                { Symptom: Symptom.ServiceDown, Guest.Status: "running" } when fault.Facts.Problems.Count > 0 =>
                    $"{fault.Guest} is running, but a service check fails.",
                _ => null,
            };
        }

        var guest = failure.Vmid is { } vmid ? fault.DescribeGuest(vmid) : null;
        return (fault.Symptom, guest) switch
        {
            (Symptom.BackupFailed, null) when fault.Guest is not null =>
                $"The backup job on {task.Node}, the node of {fault.Guest}, failed.",
            (Symptom.BackupFailed, null) => $"The backup job on {task.Node} failed.",
            (Symptom.StartFailed, not null) => $"{guest} failed to start.",
            (Symptom.ReplicationFailed, not null) => $"The replication of {guest} is failing.",
            (Symptom.UpdateFailed, null) => $"The update on {task.Node} failed.",
            (Symptom.BackupFailed or Symptom.UpdateFailed, _) => $"The {GetNoun(fault.Symptom)} of {guest} failed.",
            (_, null) => $"{TaskNames.Describe(task.Type, "")} failed on {task.Node}.",
            _ => $"{TaskNames.Describe(task.Type, guest)} failed.",
        };
    }

    public static string DescribeMissingCause(FaultCase fault)
    {
        if (fault is { Symptom: Symptom.Rebooted or Symptom.NodeDown, Guest: null, Node.Online: true })
        {
            return fault.FindReboot() is { Kind: RebootKind.Unknown } reboot ? $"{reboot.Summary} {NoCause}" : NoCause;
        }

        return fault is { Symptom: Symptom.Stopped, Guest.Status: "stopped" }
            ? $"{fault.Guest} is stopped. {NoCause}"
            : DescribeMissingTask(fault) ?? NoCause;
    }

    /// <summary>Returns null unless the symptom is a failed task that was not found.</summary>
    public static string? DescribeMissingTask(FaultCase fault)
    {
        if (fault.Failure is not null || !fault.Symptom.IsTaskFailure())
        {
            return null;
        }

        var noun = GetNoun(fault.Symptom);
        if (HasUnreadTasks(fault))
        {
            return $"No failed {noun} was found, but some tasks or their logs could not be read.";
        }

        return fault.Symptom switch
        {
            Symptom.ReplicationFailed => "No replication job is failing.",
            Symptom.StartFailed => "No failed start was found in the last 7 days, or a later start succeeded.",
            _ => $"No failed {noun} was found in the last 7 days.",
        };
    }

    /// <summary>Names a later attempt that succeeded, and the other guests that failed in the same backup job.</summary>
    public static string? DescribeOtherAttempts(FaultCase fault, string target)
    {
        if (fault.Failure is not { } failure)
        {
            return null;
        }

        var others = TaskFailure
            .FromTask(failure.Task)
            .Where(other => other.Vmid is not null && other.Vmid != failure.Vmid)
            .Select(other =>
                other.Error == failure.Error
                    ? fault.DescribeGuest(other.Vmid!.Value)
                    : $"{fault.DescribeGuest(other.Vmid!.Value)} with \"{PlainText.Shown(other.Error, 80)}\""
            )
            .ToList();
        if (others.Count > 0 && ResourceRef.Parse(target).Kind is not ResourceKind.Guest)
        {
            return $"Also failed in this job: {string.Join("; ", others)}.";
        }

        // A forced stop after a failed shutdown, or a job for other guests, is not another attempt.
        var isComparable = failure is not ({ Task.Type: "vzdump", Vmid: null } or { Task.IsStop: true });
        return isComparable && FaultLocator.HasSucceededSince(fault, failure) ? "A later attempt succeeded." : null;
    }

    /// <summary>Says where to look when no cause was found. Empty if there is no such place.</summary>
    public static string SuggestNextStep(FaultCase fault) =>
        fault switch
        {
            { Node.Online: false } => $"Check the power, network and console of {fault.Node.Name}.",
            { Failure: not null } => "Read the task's log in the list of tasks.",
            _ when fault.Symptom.IsTaskFailure() => "",
            _ when fault.Measurements.FindMatch("node.slow-io:high") is not null =>
                $"Find the slow disk or the busy process on {fault.Node?.Name} with iostat -x and iotop.",
            { Symptom: Symptom.Slow, Guest: { Type: not "ct", Status: "running" } vm }
                when vm.VmMemory?.UsedPercent is null =>
                $"Check the memory and the logs inside {vm}: its memory usage is not reported.",
            { Guest.Status: "stopped" } => $"Start {fault.Guest}. If it stops again, read the logs inside it.",
            { Guest: not null } => $"Read the logs of the apps and services inside {fault.Guest}.",
            _ => "Read the node's journal around that time.",
        };

    private static TaskFacts? FindRequestedStop(FaultCase fault, GuestFacts guest)
    {
        var last = fault
            .Facts.Tasks.Where(task => task.Vmid == guest.Vmid && !task.HasFailed && task.StartedAt <= fault.At)
            .Where(task => task.IsStop || task.IsStart)
            .MaxBy(task => task.StartedAt);
        if (last is not { IsStop: true })
        {
            return null;
        }

        // An old stop request does not explain anything if the guest has run since, for example on another node.
        var hasRunSince = fault.FindLastStop()?.At > (last.EndedAt ?? last.StartedAt) + FaultLocator.ClockTolerance;
        return !hasRunSince && (last.StartedAt >= fault.From || guest.Status is "stopped") ? last : null;
    }

    private static bool HasUnreadTasks(FaultCase fault) =>
        !fault.Facts.HasAllTasks
        || fault.Symptom is Symptom.BackupFailed
            && fault.Facts.Tasks.Any(task =>
                task is { Type: "vzdump", Vmid: null, HasFailed: true, Log.Count: 0 } && task.Node == fault.Node?.Name
            );

    private static string GetNoun(Symptom symptom) =>
        symptom switch
        {
            Symptom.BackupFailed => "backup",
            Symptom.StartFailed => "start",
            Symptom.StopFailed => "stop or shutdown",
            Symptom.MigrationFailed => "migration",
            Symptom.ReplicationFailed => "replication",
            Symptom.UpdateFailed => "update",
            _ => "task",
        };
}
