using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds a guest's lock that no running task holds.</summary>
internal static class StaleLockRule
{
    public static RuleMatch? Match(FaultCase fault)
    {
        // A hibernated VM keeps its lock on purpose.
        if (fault.Guest is not { Lock: not (null or "suspended") } guest || !fault.Facts.HasAllTasks)
        {
            return null;
        }

        var refusal = fault.Failure?.Lines.FirstOrDefault(line => line.Contains("is locked", StringComparison.Ordinal));
        // Proxmox refuses to start, stop or migrate a locked guest before it creates a task.
        var isAffected =
            refusal is not null
            || fault
                is {
                    Symptom: Symptom.Locked or Symptom.StartFailed or Symptom.StopFailed or Symptom.MigrationFailed,
                    Failure: null
                };
        if (!isAffected || FindHolder(fault) is not null)
        {
            return null;
        }

        List<DiagnosisEvidence> evidence =
        [
            RuleMatch.State($"{guest} has the lock '{guest.Lock}' and no running task."),
        ];
        if (refusal is not null)
        {
            evidence.Add(fault.Failure!.Quote(refusal));
        }

        var interrupted = fault
            .Facts.Tasks.Where(task => task.HasFailed && task != fault.Failure?.Task && MayHoldLock(task, guest))
            .Where(task => task.Status?.Contains("is locked", StringComparison.Ordinal) is not true)
            .MaxBy(task => task.StartedAt);
        if (interrupted is not null)
        {
            evidence.Add(
                new(
                    $"tasks of {interrupted.Node}",
                    $"{TaskNames.Describe(interrupted.Type, "")}: {interrupted.Status}",
                    interrupted.EndedAt
                )
            );
        }

        // The task that left the lock would fail again for the same reason.
        var origin = interrupted is null
            ? null
            : fault.Catalog.ExplainTask(interrupted.Type, [.. interrupted.Log, $"TASK ERROR: {interrupted.Status}"]);
        var reason = origin?.Cause is { } cause ? $" An earlier task failed, which can leave a lock. {cause}" : "";
        return new(
            Causes.StaleLock,
            $"{guest} has a stale '{guest.Lock}' lock: no running task holds it.{reason}",
            $"Run {(guest.Type is "vm" ? "qm" : "pct")} unlock {guest.Vmid} as root on {guest.Node}. Jarvis can do this "
                + $"only if SSH is set up for the node. {origin?.NextStep ?? "Then check for a leftover snapshot."}",
            evidence
        );
    }

    public static TaskFacts? FindHolder(FaultCase fault) =>
        fault.Guest is { Lock: not null } guest
            ? fault.Facts.Tasks.FirstOrDefault(task => task.IsRunning && MayHoldLock(task, guest))
            : null;

    private static bool MayHoldLock(TaskFacts task, GuestFacts guest)
    {
        var target = task.Vmid?.ToString(CultureInfo.InvariantCulture);
        var guestLock = new GuestLock(guest.Vmid, guest.Node, guest.Lock!);
        return guestLock.MayBeHeldBy(task.Type, target, task.Node) && !guestLock.IsJobElsewhere(task.Log);
    }
}
