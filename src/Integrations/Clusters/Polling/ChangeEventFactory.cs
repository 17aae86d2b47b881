using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Converts a change of cluster state to events. Changes in metrics go to the metric history instead.
/// </summary>
internal static class ChangeEventFactory
{
    private const int MaxNames = 8;

    /// <summary>Proxmox updates uptimes every ten seconds, so a start time that is derived from one can be late.</summary>
    private static readonly TimeSpan MaxUptimeLag = TimeSpan.FromSeconds(15);

    public static IEnumerable<NewEvent> Create(ClusterChange change)
    {
        var before = change.Before.View;
        var after = change.After.View;
        var events =
            before.Header.ObservedAt is null && after.Header.ObservedAt is not null
                ? InitialEvents(after)
                : HeaderEvents(before.Header, after.Header)
                    .Concat(NodeEvents(change))
                    .Concat(GuestEvents(change))
                    .Concat(StorageEvents(change))
                    .Concat(TaskEvents(change));
        return events.Select(e => e with { Cluster = change.Cluster.Key });
    }

    /// <summary>
    /// The first poll establishes the baseline, so its nodes, guests and storages are not reported as added.
    /// </summary>
    private static IEnumerable<NewEvent> InitialEvents(ClusterView view) =>
        HeaderEvents(view.Header with { Quorate = true, UnreachableSince = null }, view.Header)
            .Prepend(
                CreateEvent(
                    "cluster.observed",
                    Severity.Info,
                    $"Monitoring {view.Header.Name}: {Plural.Format(view.Nodes.Count, "node")}, "
                        + $"{Plural.Format(view.Guests.Count(g => !g.Template), "guest")}, "
                        + $"{Plural.Format(view.Storages.Count, "storage")}."
                ) with
                {
                    Data = StateBaseline.Serialize(view),
                }
            );

    private static IEnumerable<NewEvent> HeaderEvents(ClusterHeader before, ClusterHeader after)
    {
        if (before.UnreachableSince is null && after.UnreachableSince is not null)
        {
            yield return CreateEvent(
                "cluster.blind",
                Severity.Critical,
                $"{after.Name} is unreachable: {after.ErrorDescription ?? "no response"}"
            ) with
            {
                Data = new StateChangeData("unreachable") { DownSince = after.UnreachableSince }.ToData(),
            };
        }
        else if (before.UnreachableSince is { } since && after.UnreachableSince is null)
        {
            yield return CreateEvent(
                "cluster.sighted",
                Severity.Info,
                $"{after.Name} is reachable again. It had been unreachable since {Timestamps.Format(since)}."
            );
        }

        if (before.Quorate is not false && after.Quorate is false)
        {
            yield return CreateEvent(
                "quorum.lost",
                Severity.Critical,
                $"{after.Name} has lost quorum. Nothing can be started or changed until quorum is restored."
            );
        }
        else if (before.Quorate is false && after.Quorate is true)
        {
            yield return CreateEvent("quorum.regained", Severity.Info, $"{after.Name} is quorate again.");
        }

        if (before.Access is not null && after.Access is { } access && !ReferenceEquals(before.Access, access))
        {
            yield return CreateEvent(
                "access.changed",
                access.Missing.Count > 0 ? Severity.Warning : Severity.Info,
                access.Missing.Count > 0
                    ? $"The API token lacks privileges that monitoring needs: {string.Join(", ", access.Missing)}."
                    : "The API token has all privileges that monitoring needs."
            );
        }
    }

    private static IEnumerable<NewEvent> NodeEvents(ClusterChange change)
    {
        foreach (var name in change.Delta.RemovedNodes ?? [])
        {
            var guests = change
                .Before.View.Guests.Where(guest => guest.Node == name && change.After.Guest(guest.Vmid) is null)
                .ToList();
            var remains =
                guests.Count == 0
                    ? ""
                    : $" Jarvis no longer shows {NameList.Format(guests.ConvertAll(guest => guest.DisplayName), MaxNames)}, which it held.";
            yield return CreateEvent(
                "node.removed",
                Severity.Info,
                $"Node {name} was removed from the cluster.{remains}"
            ) with
            {
                Node = name,
                Target = ResourceRef.Node(name),
            };
        }

        foreach (var node in change.Delta.Nodes ?? [])
        {
            var old = change.Before.Node(node.Name);
            var newEvent = (old, node) switch
            {
                (null, _) => CreateEvent("node.added", Severity.Info, $"Node {node.Name} joined."),
                ({ Missing: false }, { Missing: true }) => CreateEvent(
                    "node.missing",
                    Severity.Error,
                    $"Node {node.Name} is no longer listed."
                ),
                ({ Missing: true }, { Missing: false }) => CreateEvent(
                    "node.returned",
                    Severity.Info,
                    $"Node {node.Name} is listed again."
                ),
                ({ Status: not NodeStatus.Offline }, { Status: NodeStatus.Offline }) => CreateEvent(
                    "node.offline",
                    Severity.Critical,
                    $"Node {node.Name} is offline."
                ),
                ({ Status: not NodeStatus.Online }, { Status: NodeStatus.Online }) => CreateEvent(
                    "node.online",
                    Severity.Info,
                    $"Node {node.Name} is online."
                ),
                ({ Status: not NodeStatus.Unknown }, { Status: NodeStatus.Unknown }) => CreateEvent(
                    "node.unknown",
                    Severity.Warning,
                    node.StaleSince is null
                        ? $"Proxmox reports the status of node {node.Name} as unknown."
                        : $"The statistics of node {node.Name} are stale."
                ),
                _ when node.Restarts > old.Restarts => CreateEvent(
                    "node.rebooted",
                    Severity.Warning,
                    $"Node {node.Name} was rebooted."
                ),
                _ when old.Version is { } previous && node.Version is { } current && previous != current => CreateEvent(
                    "node.upgraded",
                    Severity.Info,
                    $"Node {node.Name} changed from Proxmox VE {previous} to {current}."
                ),
                _ => null,
            };
            if (newEvent is not null)
            {
                var lastSeenAt = old?.StaleSince ?? change.Before.View.Header.ObservedAt;
                var data = new StateChangeData(StateBaseline.FormatStatus(node.Status, node.Missing))
                {
                    DownSince = node.Status is NodeStatus.Offline ? lastSeenAt : null,
                    StartedAt = node.Status is NodeStatus.Online ? node.StartedAt : null,
                };
                yield return newEvent with
                {
                    Node = node.Name,
                    Target = node.Ref,
                    Data = data.ToData(),
                };
            }
        }
    }

    private static IEnumerable<NewEvent> GuestEvents(ClusterChange change)
    {
        foreach (var guest in change.Delta.Guests ?? [])
        {
            var old = change.Before.Guest(guest.Vmid);
            var isSuccessor =
                old is not null && change.Cluster.Ledger.Find(guest.Vmid)?.IsNameOfEarlierGuest(old.Name) is true;
            var events = EventsForGuest(old, guest, change.After)
                .Where(e => !isSuccessor || e.Type is not "guest.renamed");
            foreach (var newEvent in events)
            {
                yield return newEvent with
                {
                    Node = guest.Node,
                    Target = guest.Ref,
                    Data = new StateChangeData(StateBaseline.FormatStatus(guest), guest.Node, guest.Name).ToData(),
                };
            }
        }

        foreach (var vmid in change.Delta.RemovedGuests ?? [])
        {
            if (
                change.Before.Guest(vmid) is { } removed
                && change.Delta.RemovedNodes?.Contains(removed.Node) is not true
            )
            {
                yield return CreateEvent(
                    "guest.destroyed",
                    Severity.Warning,
                    $"{FormatGuest(removed)} was destroyed."
                ) with
                {
                    Node = removed.Node,
                    Target = ResourceRef.Guest(vmid),
                    Data = new StateChangeData("gone", Name: removed.Name).ToData(),
                };
            }
        }
    }

    private static IEnumerable<NewEvent> EventsForGuest(GuestView? old, GuestView guest, ClusterSnapshot after)
    {
        if (old is null)
        {
            yield return CreateEvent("guest.added", Severity.Info, $"{FormatGuest(guest)} appeared on {guest.Node}.");
            yield break;
        }

        // Proxmox lists a new guest before it reports the guest's name, size and status. Learning them is not a change.
        var isNew = !HasName(old) || old.Lock is "create";

        if (old.Missing != guest.Missing)
        {
            yield return guest.Missing
                ? CreateEvent(
                    "guest.missing",
                    Severity.Warning,
                    $"{FormatGuest(guest)} is no longer listed, and no task destroyed it."
                )
                : CreateEvent("guest.returned", Severity.Info, $"{FormatGuest(guest)} is listed again.");
        }
        else if (old.Status != guest.Status && !StaysOff(old, guest))
        {
            yield return guest.Status switch
            {
                GuestStatus.Running => CreateEvent("guest.started", Severity.Info, $"{FormatGuest(guest)} is running."),
                GuestStatus.Stopped when old.Status is GuestStatus.Unknown && (isNew || old.LastKnownStatus is null) =>
                    CreateEvent(
                        "guest.changed",
                        Severity.Info,
                        $"{FormatGuest(guest)} is on {guest.Node} and is not running."
                    ),
                GuestStatus.Stopped => CreateEvent(
                    "guest.stopped",
                    Severity.Warning,
                    $"{FormatGuest(guest)} has stopped."
                ),
                GuestStatus.Unknown => CreateEvent(
                    "guest.unknown",
                    after.Node(guest.Node)?.Status is NodeStatus.Online ? Severity.Warning : Severity.Info,
                    $"The state of {FormatGuest(guest)} is unknown."
                ),
                _ => PausedEvent(guest),
            };
        }
        else if (guest.Halt is not null && old.Halt != guest.Halt)
        {
            yield return PausedEvent(guest);
        }
        else if (guest.Restarts > old.Restarts && !WasLiveMigrated(old, guest, after))
        {
            yield return CreateEvent("guest.restarted", Severity.Info, $"{FormatGuest(guest)} was rebooted.");
        }

        if (old.Node != guest.Node)
        {
            yield return CreateEvent(
                "guest.migrated",
                Severity.Info,
                $"{FormatGuest(guest)} moved from {old.Node} to {guest.Node}."
            );
        }

        if (old.Name != guest.Name && !isNew)
        {
            yield return CreateEvent(
                "guest.renamed",
                Severity.Info,
                $"{FormatGuest(guest)} was renamed from {old.Name}."
            );
        }

        if (old.Lock != guest.Lock)
        {
            yield return CreateEvent(
                "guest.lock",
                Severity.Info,
                guest.Lock is null
                    ? $"{FormatGuest(guest)} is no longer locked."
                    : $"{FormatGuest(guest)} is locked ({guest.Lock})."
            );
        }

        if (old.HaState != guest.HaState)
        {
            yield return CreateEvent(
                "guest.ha",
                guest.HaState is "error" or "fence" or "recovery" ? Severity.Error : Severity.Info,
                $"High availability of {FormatGuest(guest)}: {guest.HaState ?? "not managed"}."
            );
        }

        if (!isNew && !HasSameConfiguration(old, guest))
        {
            yield return CreateEvent(
                "guest.changed",
                Severity.Info,
                $"The configuration of {FormatGuest(guest)} changed."
            );
        }
    }

    /// <summary>A guest that is off does not change when its node stops or resumes reporting.</summary>
    private static bool StaysOff(GuestView old, GuestView guest) =>
        old.WasLastSeenOff() && (old.LastKnownStatus ?? old.Status) == (guest.LastKnownStatus ?? guest.Status);

    private static bool HasSameConfiguration(GuestView old, GuestView guest) =>
        (old.MaxCpu, old.MaxMemory, old.DiskResizes, old.Pool, old.Template)
            == (guest.MaxCpu, guest.MaxMemory, guest.DiskResizes, guest.Pool, guest.Template)
        && old.Tags.SequenceEqual(guest.Tags);

    /// <summary>Until Proxmox has reported a guest's status once, its VMID stands in for its name.</summary>
    private static bool HasName(GuestView guest) =>
        guest.MaxMemory is not null || guest.Name != guest.Vmid.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// A VM's uptime is that of its QEMU process, which a live migration replaces. The new uptime can arrive one poll
    /// before or after the new node. Containers really restart when they migrate.
    /// </summary>
    private static bool WasLiveMigrated(GuestView old, GuestView guest, ClusterSnapshot after) =>
        guest.Type is GuestType.Vm
        && (
            old.Node != guest.Node
            || old.Lock is "migrate"
            || guest.Lock is "migrate"
            || after.View.Tasks.Any(task =>
                task is { Type: "qmigrate", State: not TaskState.Failed }
                && task.Target == guest.Vmid.ToString(CultureInfo.InvariantCulture)
                && !(guest.StartedAt > task.EndedAt + MaxUptimeLag)
            )
        );

    private static NewEvent PausedEvent(GuestView guest) =>
        CreateEvent(
            "guest.paused",
            HaltReasons.IsFault(guest.Halt) ? Severity.Error : Severity.Warning,
            $"{FormatGuest(guest)} is {(guest.Status is GuestStatus.Paused ? HaltReasons.Describe(guest.Halt) : "suspended")}."
        );

    private static IEnumerable<NewEvent> StorageEvents(ClusterChange change)
    {
        foreach (var storage in change.Delta.Storages ?? [])
        {
            var old = change.Before.Storage(storage.Id);
            var newEvent = (old, storage) switch
            {
                (null, _) => CreateEvent("storage.added", Severity.Info, $"Storage {storage.Id} appeared."),
                ({ Missing: false }, { Missing: true }) => CreateEvent(
                    "storage.missing",
                    Severity.Warning,
                    $"Storage {storage.Id} is no longer listed."
                ),
                ({ Status: not StorageStatus.Available }, { Status: StorageStatus.Available }) => CreateEvent(
                    "storage.available",
                    Severity.Info,
                    $"Storage {storage.Id} is available."
                ),
                ({ Status: StorageStatus.Available }, { Status: StorageStatus.Unavailable }) => CreateEvent(
                    "storage.unavailable",
                    Severity.Error,
                    $"Storage {storage.Id} is not available."
                ),
                ({ Status: StorageStatus.Available }, { Status: StorageStatus.Unknown }) => CreateEvent(
                    "storage.unknown",
                    Severity.Warning,
                    $"The state of storage {storage.Id} is unknown."
                ),
                _ when old.Total != storage.Total => CreateEvent(
                    "storage.resized",
                    Severity.Info,
                    $"The size of storage {storage.Id} changed from {Sizes.FormatExact(old.Total)} to {Sizes.FormatExact(storage.Total)}."
                ),
                _ => null,
            };
            if (newEvent is not null)
            {
                yield return newEvent with
                {
                    Node = storage.Node,
                    Target = storage.Ref,
                    Data = new StateChangeData(StateBaseline.FormatStatus(storage.Status, storage.Missing)).ToData(),
                };
            }
        }
    }

    private static IEnumerable<NewEvent> TaskEvents(ClusterChange change)
    {
        var previousTasks = change.Before.View.Tasks.ToDictionary(t => t.Upid, StringComparer.Ordinal);
        foreach (var task in change.Delta.Tasks ?? [])
        {
            var old = previousTasks.GetValueOrDefault(task.Upid);
            if (old?.State == task.State)
            {
                continue;
            }

            var guestName = FindGuestName(change, task);
            var taskName = TaskNames.Describe(task.Type, guestName ?? task.Target);
            var wasAlreadyRunning = task.ExitStatus?.EndsWith(" already running", StringComparison.Ordinal) is true;
            var data = new TaskEventData(taskName, guestName, wasAlreadyRunning);
            var finished = TaskNames.DescribeState(task.Type, taskName, task.Node, "finished");
            var failed = TaskNames.DescribeState(task.Type, taskName, task.Node, "failed");
            var newEvent = task.State switch
            {
                TaskState.Running => CreateEvent(
                    "task.started",
                    Severity.Info,
                    data.DescribeStart(task.Type, task.Node, task.User)
                ),
                TaskState.Ok => CreateEvent("task.finished", Severity.Info, $"{finished}."),
                TaskState.Warning => CreateEvent(
                    "task.finished",
                    Severity.Warning,
                    $"{finished} with {task.ExitStatus}."
                ),
                _ => CreateEvent("task.failed", Severity.Error, $"{failed}: {task.ExitStatus ?? "no exit status"}"),
            };
            yield return newEvent with
            {
                Node = task.Node,
                Target = $"task/{task.Upid}",
                Actor = task.User,
                Data = data.ToData(),
                Correlation = task.Upid,
            };
        }
    }

    /// <summary>Names the guest of a task. The numeric target of a Ceph task is an OSD, not a guest.</summary>
    private static string? FindGuestName(ClusterChange change, TaskView task)
    {
        if (
            task.Type.StartsWith("ceph", StringComparison.Ordinal)
            || !int.TryParse(task.Target, CultureInfo.InvariantCulture, out var vmid)
            || change.Before.Guest(vmid) is not { Missing: false } guest
        )
        {
            return null;
        }

        // The list can still have the earlier guest's name when a successor's first tasks appear.
        var record = change.Cluster.Ledger.Find(vmid);
        var isOfSuccessor = !change.Cluster.IsTaskOfEarlierGuest(task.Upid);
        return isOfSuccessor && record?.IsNameOfEarlierGuest(guest.Name) is true ? null : FormatGuest(guest);
    }

    private static NewEvent CreateEvent(string type, Severity severity, string summary) =>
        new()
        {
            Type = type,
            Severity = severity,
            Source = Source.Monitor,
            Summary = summary,
        };

    private static string FormatGuest(GuestView guest) =>
        (guest.Type, HasName(guest)) switch
        {
            (_, true) => guest.DisplayName,
            (GuestType.Vm, false) => $"VM {guest.Vmid}",
            (_, false) => $"Container {guest.Vmid}",
        };
}
