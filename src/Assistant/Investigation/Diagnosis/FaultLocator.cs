using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds the guest, node, failed task and time of the fault that a request refers to.</summary>
internal static class FaultLocator
{
    private const int MaxChainLength = 10;

    /// <summary>A task that starts this long after the fault was noticed still belongs to it.</summary>
    public static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(2);

    /// <summary>A VM's reboot task ends with the VM off, and a start task follows within this time.</summary>
    private static readonly TimeSpan RebootDuration = TimeSpan.FromMinutes(5);

    public static FaultCase Locate(
        FaultFacts facts,
        ErrorCatalog catalog,
        string target,
        Symptom symptom,
        DateTimeOffset at
    )
    {
        var fault = ResolveTarget(new(facts, catalog, symptom, at), target);
        if (symptom is Symptom.StorageFull)
        {
            var subject = fault.StorageName is null ? FaultSubject.Anything : FaultSubject.Space;
            fault = fault with { Symptom = Symptom.StorageError, Subject = subject };
        }

        fault = fault with { Symptom = InferSymptom(fault), IsOpenQuestion = symptom is Symptom.Unspecified };
        if (fault.Symptom is Symptom.ServiceDown && FindFailingService(fault)?.Since is { } since && since < at)
        {
            fault = fault with { At = since };
        }

        var failure = fault.Symptom.IsTaskFailure() ? FindFailure(fault, fault.Symptom) : null;
        return failure is null ? fault with { Node = fault.Node ?? SelectNode(fault) } : Focus(fault, failure);
    }

    /// <summary>
    /// Returns a complaint as a question without a symptom, so that a wrong symptom hides no finding. For a storage, that
    /// is a question about its node. Returns null if it would be the same question.
    /// </summary>
    public static FaultCase? Broaden(FaultCase fault, string target)
    {
        var isCluster = ResourceRef.Parse(target).Kind is ResourceKind.Cluster;
        if (
            isCluster
            || fault is not { Complaint: not null, Failure: null, Subject: FaultSubject.Anything, Node: not null }
        )
        {
            return null;
        }

        var subject = fault.StorageName is null ? target : ResourceRef.Node(fault.Node.Name).ToString();
        var open = Locate(fault.Facts, fault.Catalog, subject, Symptom.Unspecified, fault.At);
        // A broken app can be the consequence of a fault of its guest, which only the open question looks for.
        if (open.Symptom is Symptom.ServiceDown && fault.Symptom is Symptom.ServiceDown)
        {
            open = open with { Symptom = Symptom.Unspecified };
        }

        return open.Symptom == fault.Symptom ? null : open with { Complaint = Symptom.Unspecified };
    }

    /// <summary>
    /// For a question without a symptom, returns what else went wrong with the target within a day: its latest failed
    /// task, a failing replication job and an unexpected reboot.
    /// </summary>
    public static IEnumerable<FaultCase> FindOthers(FaultCase fault, string target)
    {
        if (!fault.IsOpenQuestion || fault.StorageName is not null)
        {
            yield break;
        }

        var subject = ResolveTarget(new(fault.Facts, fault.Catalog, Symptom.Unspecified, fault.At), target);
        var failures = FindFailures(subject, Symptom.TaskFailed, DateTimeOffset.MaxValue)
            .Where(failure => failure.Task.IsReplication || failure.Task.EndedAt >= fault.At - JournalQuery.History)
            .Where(failure => !HasSucceededSince(subject, failure))
            .DistinctBy(failure => failure.Task.IsReplication)
            .Where(failure => failure.Task != fault.Failure?.Task);
        foreach (var failure in failures)
        {
            yield return Focus(subject, failure);
        }

        var isNode = subject is { Guest: null, Node: not null } && fault.Symptom is Symptom.Unspecified;
        if (isNode && subject.FindReboot() is { Kind: not RebootKind.Requested })
        {
            yield return subject with
            {
                Symptom = Symptom.Rebooted,
            };
        }
    }

    /// <summary>Whether the same kind of task has since succeeded. A backup job may cover other guests, so it does not count.</summary>
    public static bool HasSucceededSince(FaultCase fault, TaskFailure failure) =>
        fault.Facts.Tasks.Any(task =>
            task is { IsRunning: false, HasFailed: false }
            && task.StartedAt > failure.Task.StartedAt
            && IsSameKind(task, failure.Task)
            && task.Vmid == failure.Vmid
            && (task.Vmid is not null || task.Node == failure.Task.Node)
        );

    /// <summary>Returns the task that rebooted the guest, unless the guest has been started again since.</summary>
    public static TaskFacts? FindGuestReboot(FaultCase fault)
    {
        var tasks = GetTasks(fault, fault.At).Where(task => task.Vmid == fault.Guest?.Vmid && !task.HasFailed).ToList();
        var reboot = tasks.Find(task => task.Type is "qmreboot" or "vzreboot" or "qmreset");
        var endedAt = reboot?.EndedAt ?? reboot?.StartedAt;
        return tasks.Exists(task => task.IsStart && task.StartedAt > endedAt + RebootDuration) ? null : reboot;
    }

    /// <summary>An HA task only hands a request over, so its success proves nothing.</summary>
    private static bool IsSameKind(TaskFacts later, TaskFacts failed) =>
        later.Type == failed.Type
        || (later.IsStart || later.IsStop) && Symptoms.FromTaskType(later.Type) == Symptoms.FromTaskType(failed.Type);

    private static FaultCase ResolveTarget(FaultCase fault, string target)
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

    /// <summary>Replaces a symptom that is missing, or that is another name for the target's state.</summary>
    private static Symptom InferSymptom(FaultCase fault)
    {
        var isServiceDown =
            fault.Guest?.Status is "running" && (fault.Facts.Apps.Count > 0 || FindFailingService(fault) is not null);
        return fault switch
        {
            { Symptom: Symptom.Stopped or Symptom.Frozen, Guest: null, StorageName: null } => Symptom.NodeDown,
            { Symptom: Symptom.Rebooted, Guest: not null } when FindGuestReboot(fault) is null => Symptom.Stopped,
            { Symptom: Symptom.Stopped, Guest.Status: "stopped" } when HasFailedToStart(fault, fault.At) =>
                Symptom.StartFailed,
            { Symptom: Symptom.Unreachable } when isServiceDown => Symptom.ServiceDown,
            { Symptom: not Symptom.Unspecified } => fault.Symptom,
            { StorageName: not null } => Symptom.StorageError,
            { Node.Online: false } => Symptom.NodeDown,
            { Node: null } when fault.Facts.Nodes.Any(node => !node.Online) => Symptom.NodeDown,
            { Guest.Status: "io-error" or "internal-error" or "paused" } => Symptom.Frozen,
            { Guest.Status: "stopped" } when HasFailedToStart(fault, fault.At + ClockTolerance) => Symptom.StartFailed,
            { Guest.Lock: not (null or "suspended") } when StaleLockRule.FindHolder(fault) is null => Symptom.Locked,
            { Guest.Status: "stopped" } => Symptom.Stopped,
            _ => isServiceDown ? Symptom.ServiceDown : Symptom.Unspecified,
        };
    }

    private static bool HasFailedToStart(FaultCase fault, DateTimeOffset until) =>
        FindFailure(fault, Symptom.StartFailed)?.Task.StartedAt is { } at
        && at > fault.At - JournalQuery.History
        && at <= until;

    private static ProblemFacts? FindFailingService(FaultCase fault) =>
        fault.Facts.Problems.FirstOrDefault(problem => Symptoms.FromAlertKind(problem.Kind) is Symptom.ServiceDown);

    /// <summary>A failed start that a successful one has followed is no longer of interest.</summary>
    private static TaskFailure? FindFailure(FaultCase fault, Symptom symptom) =>
        FindFailures(fault, symptom, fault.At)
            .OrderBy(failure => HidesFailedBackup(fault, failure))
            .FirstOrDefault(failure => symptom is not Symptom.StartFailed || !HasSucceededSince(fault, failure));

    /// <summary>A cancelled backup is never a problem, so an open problem is about an earlier attempt.</summary>
    private static bool HidesFailedBackup(FaultCase fault, TaskFailure failure) =>
        failure.Task.Type is "vzdump"
        && fault.Facts.Problems.Any(problem => problem.Kind is AlertKinds.BackupFailed)
        && ErrorCatalog.Categorize("vzdump", [failure.Error]).Any(match => match.Category is ErrorCategory.Cancelled);

    private static IEnumerable<TaskFailure> FindFailures(FaultCase fault, Symptom symptom, DateTimeOffset until) =>
        GetTasks(fault, until)
            .Where(task => task.HasFailed && symptom.Includes(task.Type))
            .SelectMany(TaskFailure.FromTask)
            .Where(failure =>
                fault.Guest is { } guest
                    ? failure.Vmid == guest.Vmid || MayInclude(failure, guest)
                    : fault.Node is null || failure.Task.Node == fault.Node.Name
            );

    /// <summary>A backup job that failed as a whole concerns each guest of its node that it had not backed up yet.</summary>
    private static bool MayInclude(TaskFailure failure, GuestFacts guest) =>
        failure is { Task.Type: "vzdump", Vmid: null, Error: not "job errors" }
        && failure.Task.Node == guest.Node
        && !failure.Task.Log.Any(line =>
            line.StartsWith($"INFO: Finished Backup of VM {guest.Vmid} ", StringComparison.Ordinal)
        );

    /// <summary>Follows an error that only results from an earlier failure of the guest to that failure.</summary>
    private static FaultCase Focus(FaultCase fault, TaskFailure latest)
    {
        var failure = Explain(fault, latest);
        if (failure is { Explanation.IsConsequence: true, Vmid: not null })
        {
            var origin = FindFailures(fault, Symptom.TaskFailed, failure.Task.StartedAt)
                .Where(earlier => earlier.Vmid == failure.Vmid && earlier.Task.StartedAt < failure.Task.StartedAt)
                .Where(earlier => !HasSucceededSince(fault, earlier))
                .OrderByDescending(earlier =>
                    Symptoms.FromTaskType(earlier.Task.Type) == Symptoms.FromTaskType(failure.Task.Type)
                )
                .Take(MaxChainLength)
                .Select(earlier => Explain(fault, earlier))
                .FirstOrDefault(earlier => earlier.Explanation is { IsConsequence: false });
            failure = origin is null ? failure : origin with { Consequence = failure.Explanation };
        }

        return FocusOn(fault, failure);
    }

    private static TaskFailure Explain(FaultCase fault, TaskFailure failure) =>
        failure with
        {
            Explanation = fault.Catalog.ExplainTask(failure.Task.Type, failure.Log),
        };

    private static FaultCase FocusOn(FaultCase fault, TaskFailure failure) =>
        fault with
        {
            Symptom = Symptoms.FromTaskType(failure.Task.Type),
            Failure = failure,
            At = failure.Task.EndedAt ?? fault.At,
            Guest = fault.Guest ?? fault.Facts.Guests.FirstOrDefault(guest => guest.Vmid == failure.Vmid),
            Node = FindNode(fault.Facts, failure.Task.Node),
        };

    /// <summary>Returns the tasks, newest first. A replication job keeps failing, however old its last run is.</summary>
    private static IEnumerable<TaskFacts> GetTasks(FaultCase fault, DateTimeOffset until) =>
        fault
            .Facts.Tasks.Where(task =>
                task.IsReplication
                || task.StartedAt - ClockTolerance <= until && task.StartedAt >= fault.At - TaskFactsQuery.History
            )
            .OrderByDescending(task => task.StartedAt);

    /// <summary>For a cluster or a shared storage, selects the node that is most likely to show the cause.</summary>
    private static NodeFacts? SelectNode(FaultCase fault)
    {
        var online = fault.Facts.Nodes.Where(node => node.Online);
        return fault.Symptom switch
        {
            Symptom.NodeDown => fault.Facts.Nodes.FirstOrDefault(node => !node.Online),
            Symptom.Rebooted => online.MaxBy(node => node.BootedAt),
            _ => online.MaxBy(node => (node.CpuPercent ?? 0) + (3 * (node.IoWaitPercent ?? 0))),
        };
    }

    private static NodeFacts? FindNode(FaultFacts facts, string? name) =>
        facts.Nodes.FirstOrDefault(node => node.Name == name);
}
