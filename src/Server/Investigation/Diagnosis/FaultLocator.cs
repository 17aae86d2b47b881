using Jarvis.Server.Clusters.State;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>Finds the guest, node, failed task and time of the fault that a request refers to.</summary>
internal static class FaultLocator
{
    /// <summary>A task that starts this long after the fault was noticed still belongs to it.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(2);

    public static Fault Locate(FaultFacts facts, string target, Symptom symptom, DateTimeOffset at)
    {
        var fault = ResolveTarget(new(facts, symptom, at), target);
        if (symptom is Symptom.Unspecified)
        {
            fault = fault with { Symptom = InferSymptom(fault) };
        }

        var failure = fault.Symptom switch
        {
            Symptom.BackupFailed => FindFailedBackup(fault),
            Symptom.StartFailed => FindFailedStart(fault),
            _ => null,
        };
        if (failure is null)
        {
            return fault with { Node = fault.Node ?? SelectNode(fault) };
        }

        return fault with
        {
            Failure = failure,
            At = failure.Task.EndedAt ?? at,
            Guest = fault.Guest ?? facts.Guests.FirstOrDefault(guest => guest.Vmid == failure.Vmid),
            Node = FindNode(facts, failure.Task.Node),
        };
    }

    public static bool IsStart(TaskFacts task) => task.Type is "qmstart" or "vzstart";

    private static Fault ResolveTarget(Fault fault, string target)
    {
        var resource = ResourceRef.Parse(target);
        if (resource.Kind is ResourceKind.Guest)
        {
            var guest = fault.Facts.Guests.FirstOrDefault(g => g.Vmid == resource.Vmid);
            return fault with { Guest = guest, Node = FindNode(fault.Facts, guest?.Node) };
        }

        if (resource.StorageParts is { } storage)
        {
            fault = fault with { StorageName = storage.Name };
        }

        var node = resource.NodeName ?? resource.StorageParts?.Node;
        return node is null ? fault : fault with { Node = FindNode(fault.Facts, node) };
    }

    private static Symptom InferSymptom(Fault fault)
    {
        var lastDay = fault.At.AddDays(-1);
        return fault switch
        {
            { StorageName: not null } => Symptom.StorageError,
            { Node.Online: false } => Symptom.NodeDown,
            { Node: null } when fault.Facts.Nodes.Any(node => !node.Online) => Symptom.NodeDown,
            { Guest.Status: "io-error" or "internal-error" or "paused" } => Symptom.Frozen,
            { Guest.Status: "stopped" } when FindFailedStart(fault)?.Task.StartedAt > lastDay => Symptom.StartFailed,
            { Guest.Lock: not (null or "suspended") } => Symptom.Locked,
            { Guest.Status: "stopped" } => Symptom.Stopped,
            _ when FindFailedBackup(fault)?.Task.EndedAt > fault.From => Symptom.BackupFailed,
            _ => Symptom.Unspecified,
        };
    }

    private static TaskFailure? FindFailedBackup(Fault fault) =>
        GetEarlierTasks(fault)
            .Where(task => task is { Type: "vzdump", HasFailed: true })
            .SelectMany(TaskFailure.FromTask)
            .FirstOrDefault(failure =>
                fault.Guest is { } guest
                    ? failure.Vmid == guest.Vmid || MayInclude(failure, guest)
                    : fault.Node is null || failure.Task.Node == fault.Node.Name
            );

    /// <summary>A job that failed as a whole concerns each guest of its node that it had not backed up yet.</summary>
    private static bool MayInclude(TaskFailure failure, GuestFacts guest) =>
        failure is { Vmid: null, Error: not "job errors" }
        && failure.Task.Node == guest.Node
        && !failure.Task.Log.Any(line =>
            line.StartsWith($"INFO: Finished Backup of VM {guest.Vmid} ", StringComparison.Ordinal)
        );

    /// <summary>A failure that a successful start has followed is no longer of interest.</summary>
    private static TaskFailure? FindFailedStart(Fault fault) =>
        GetEarlierTasks(fault).FirstOrDefault(task => IsStart(task) && task.Vmid == fault.Guest?.Vmid)
            is { HasFailed: true } start
            ? TaskFailure.FromTask(start)[0]
            : null;

    private static IEnumerable<TaskFacts> GetEarlierTasks(Fault fault) =>
        fault
            .Facts.Tasks.Where(task =>
                task.StartedAt <= fault.At + ClockTolerance && task.StartedAt >= fault.At - FaultFactsQuery.TaskHistory
            )
            .OrderByDescending(task => task.StartedAt);

    /// <summary>For a cluster or a shared storage, selects the node that is most likely to show the cause.</summary>
    private static NodeFacts? SelectNode(Fault fault) =>
        fault.Symptom is Symptom.NodeDown
            ? fault.Facts.Nodes.FirstOrDefault(node => !node.Online)
            : fault
                .Facts.Nodes.Where(node => node.Online)
                .MaxBy(node => (node.CpuPercent ?? 0) + (3 * (node.IoWaitPercent ?? 0)));

    private static NodeFacts? FindNode(FaultFacts facts, string? name) =>
        facts.Nodes.FirstOrDefault(node => node.Name == name);
}
