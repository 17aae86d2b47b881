using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Tracks a cluster's running and recently finished tasks, to explain why a guest or node is down. Times are local
/// monotonic observation times, because node clocks may be wrong.
/// </summary>
internal sealed class RecentTaskTracker
{
    /// <summary>Proxmox reports a guest's status up to ten seconds late, and is polled every ten seconds.</summary>
    private static readonly TimeSpan StatusLag = TimeSpan.FromSeconds(45);

    /// <summary>The time for one update by pvestatd and one poll.</summary>
    private static readonly TimeSpan StatusUpdateTime = TimeSpan.FromSeconds(25);

    /// <summary>A node that is shutting down stops its guests first.</summary>
    private static readonly TimeSpan NodeShutdownTime = TimeSpan.FromMinutes(10);

    /// <summary>A container's first mount after a rollback waits about 45 s for ext4's multi-mount protection.</summary>
    [Limit("Time for which a starting container delays the alert for a node without statistics")]
    private static readonly TimeSpan MaxContainerStartTime = TimeSpan.FromMinutes(3);

    /// <summary>How long a task counts as the reason for failing services. A backup may not interrupt them at all.</summary>
    [Limit("Time for which a task that interrupts a guest suppresses its service alerts")]
    private static readonly TimeSpan MaxInterruption = TimeSpan.FromMinutes(10);

    /// <summary>Proxmox ends these tasks, and starts the guest in a separate one.</summary>
    private static readonly string[] RestartingTaskTypes =
    [
        "qmreboot",
        "vzreboot",
        "qmrollback",
        "vzrollback",
        "qmrestore",
        "vzrestore",
    ];

    /// <summary>These tasks can interrupt a running guest, but leave a stopped guest stopped.</summary>
    private static readonly string[] StatePreservingTaskTypes =
    [
        "qmsnapshot",
        "vzsnapshot",
        "vzdump",
        "qmigrate",
        "vzmigrate",
        "hamigrate",
        "migrateall",
    ];
    private static readonly string[] HeavyTaskTypes =
    [
        "vzdump",
        "qmigrate",
        "vzmigrate",
        "qmclone",
        "vzclone",
        "qmrestore",
        "vzrestore",
        "qmmove",
        "move_volume",
        "imgcopy",
        "download",
        "aptupdate",
        "migrateall",
        "startall",
        "zfsscrub",
    ];
    private readonly Dictionary<string, (TaskView Task, TimeSpan? Ended)> _tasks = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan> _firstSeenAt = new(StringComparer.Ordinal);
    private IReadOnlyList<TaskView>? _lastList;

    public void Update(IReadOnlyList<TaskView> tasks, TimeSpan at)
    {
        if (ReferenceEquals(tasks, _lastList))
        {
            return;
        }

        var isFirst = _lastList is null;
        _lastList = tasks;
        var listed = new HashSet<string>(StringComparer.Ordinal);
        foreach (var task in tasks)
        {
            listed.Add(task.Upid);
            _firstSeenAt.TryAdd(task.Upid, at);
            _tasks[task.Upid] = (task, GetEndTime(task, isFirst, at));
        }

        foreach (var upid in _tasks.Keys.Where(k => !listed.Contains(k)).ToList())
        {
            _tasks.Remove(upid);
            _firstSeenAt.Remove(upid);
        }
    }

    /// <summary>Returns why a guest is not running according to recent tasks, with a description of the task.</summary>
    public DowntimeExplanation ExplainStop(GuestView guest, string? previousLock, TimeSpan at)
    {
        var vmidText = guest.Vmid.ToString(CultureInfo.InvariantCulture);
        TaskView? newest = null;
        var reason = DowntimeReason.None;
        TaskView? restart = null;
        (TaskView Task, DowntimeReason Reason)? powerChange = null;
        foreach (var (task, ended) in _tasks.Values)
        {
            if (!IsRecent(ended, at))
            {
                continue;
            }

            if (
                task.Target == vmidText
                && task.State is not TaskState.Failed
                && RestartingTaskTypes.Contains(task.Type)
            )
            {
                restart = task;
            }

            DowntimeReason? candidate = null;
            if (task.Target == vmidText)
            {
                candidate = IsPartOfNodeShutdown(task) ? DowntimeReason.NodeShutdown : GetGuestTaskReason(task.Type);
            }
            else if (task.Target.Length == 0 && task.Node == guest.Node)
            {
                candidate = GetNodeTaskReason(task.Type, guest.Lock ?? previousLock);
            }

            if (candidate is not { } taskReason)
            {
                continue;
            }

            // The newest task wins: a later start cancels an earlier stop request.
            if (newest is null || task.StartedAt >= newest.StartedAt)
            {
                newest = task;
                reason = taskReason;
            }

            if (
                task.State is not TaskState.Failed
                && !StatePreservingTaskTypes.Contains(task.Type)
                && (powerChange is null || task.StartedAt >= powerChange.Value.Task.StartedAt)
            )
            {
                powerChange = (task, taskReason);
            }
        }

        // A later snapshot, backup or migration does not cancel a stop request.
        if (
            powerChange is { Reason: DowntimeReason.Requested or DowntimeReason.NodeShutdown } stop
            && stop.Task.StartedAt < newest?.StartedAt
            && StatePreservingTaskTypes.Contains(newest.Type)
        )
        {
            (newest, reason) = stop;
        }

        // A guest is listed as stopped while it starts, and for a moment after the start that completes a restart.
        if (
            newest is { Type: "qmstart" or "vzstart", State: not TaskState.Failed }
            && (restart is not null || newest.State is TaskState.Running)
        )
        {
            newest = restart ?? newest;
            reason = DowntimeReason.Temporary;
        }

        if (newest is null)
        {
            return DowntimeExplanation.None;
        }

        return new(
            reason,
            $"{TaskNames.Describe(newest.Type, newest.Target)} by {newest.User}",
            IsNodeBoot: newest.Type is "startall"
        );
    }

    /// <summary>
    /// Whether a container on the node is starting or being rolled back, or just was. pvestatd waits for the container.
    /// </summary>
    public bool IsBlockingStatistics(string node, TimeSpan at) =>
        _tasks.Values.Any(t =>
            t.Task.Node == node
            && t.Task.Type is "vzstart" or "vzrollback" or "vzreboot"
            && t.Ended != TimeSpan.MinValue
            && (
                t.Ended is { } end
                    ? at - end <= StatusUpdateTime
                    : at - _firstSeenAt[t.Task.Upid] <= MaxContainerStartTime
            )
        );

    /// <summary>Whether the last activity of the node was to stop all its guests, however long ago.</summary>
    public bool EndsWithShutdown(string node)
    {
        var tasks = _tasks.Values.Select(t => t.Task).Where(t => t.Node == node).ToList();
        return tasks.Exists(stop => stop.Type is "stopall" && !tasks.Exists(t => t.StartedAt > stop.EndedAt));
    }

    /// <summary>Whether a task is taking the guest's services down, or has just done so.</summary>
    public static bool IsInterrupting(ClusterView view, GuestView guest, DateTimeOffset now)
    {
        var vmidText = guest.Vmid.ToString(CultureInfo.InvariantCulture);
        return view.Tasks.Any(task =>
            (
                task.Target == vmidText
                    ? InterruptsServices(task.Type)
                    : task.Type is "stopall" && task.Node == guest.Node
            )
            && (
                task.EndedAt is { } end
                    ? task.State is not TaskState.Failed && (now - end).Duration() <= StatusLag
                    : (now - task.StartedAt).Duration() <= MaxInterruption
            )
        );
    }

    /// <summary>Whether a task of this type can decide if its guest is running afterwards.</summary>
    public static bool ChangesPowerState(string? type) =>
        type is not null && GetGuestTaskReason(type) is not null && !StatePreservingTaskTypes.Contains(type);

    private static bool InterruptsServices(string type) =>
        GetGuestTaskReason(type) is not null && type is not ("qmigrate" or "qmsnapshot" or "vzsnapshot");

    private static bool IsRecent(TimeSpan? ended, TimeSpan at) =>
        ended is not { } end || (end != TimeSpan.MinValue && at - end <= StatusLag);

    /// <summary>Returns when the task was first seen finished, or null while it runs.</summary>
    private TimeSpan? GetEndTime(TaskView task, bool isFirstList, TimeSpan at)
    {
        if (task.State is TaskState.Running)
        {
            return null;
        }

        if (_tasks.TryGetValue(task.Upid, out var known) && known.Ended is { } endedAt)
        {
            return endedAt;
        }

        // A task in the first list may have ended long ago.
        return isFirstList ? TimeSpan.MinValue : at;
    }

    /// <summary>A node that shuts down starts a separate shutdown task for each guest.</summary>
    private bool IsPartOfNodeShutdown(TaskView task) =>
        task.Type is "qmshutdown" or "vzshutdown"
        && _tasks.Values.Any(t =>
            t.Task.Type == "stopall"
            && t.Task.Node == task.Node
            && t.Task.StartedAt <= task.StartedAt
            && !(t.Task.EndedAt < task.StartedAt)
        );

    /// <summary>
    /// Describes the task that indicates a requested node shutdown, or returns null if there is none.
    /// </summary>
    public string? FindNodeShutdown(string node, TimeSpan at) =>
        _tasks
            .Values.Where(t =>
                t.Task.Node == node
                && t.Task.Type is "stopall" or "startall"
                && (t.Ended is not { } end || end != TimeSpan.MinValue && at - end <= NodeShutdownTime)
            )
            .Select(t => t.Task)
            .MaxBy(t => t.StartedAt)
            is { Type: "stopall" } task
            ? $"{TaskNames.Describe(task.Type, task.Target)} by {task.User}"
            : null;

    /// <summary>Describes a running task that puts load on the target, or returns null if there is none.</summary>
    public static string? FindHeavyTask(ClusterView view, string node, int? vmid)
    {
        foreach (var task in view.Tasks)
        {
            if (task.State is not TaskState.Running || !HeavyTaskTypes.Contains(task.Type))
            {
                continue;
            }

            if (vmid is { } id ? task.Target == id.ToString(CultureInfo.InvariantCulture) : task.Node == node)
            {
                return TaskNames.Describe(task.Type, task.Target);
            }
        }

        return null;
    }

    private static DowntimeReason? GetGuestTaskReason(string type) =>
        type switch
        {
            "qmstop"
            or "vzstop"
            or "qmshutdown"
            or "vzshutdown"
            or "hastop"
            or "qmsuspend"
            or "vzsuspend"
            or "qmpause"
            or "qmdestroy"
            or "vzdestroy"
            or "qmrollback"
            or "vzrollback"
            or "qmrestore"
            or "vzrestore"
            or "qmtemplate"
            or "vztemplate" => DowntimeReason.Requested,
            "qmreboot"
            or "vzreboot"
            or "qmreset"
            or "qmigrate"
            or "vzmigrate"
            or "hamigrate"
            or "vzdump"
            or "qmsnapshot"
            or "vzsnapshot" => DowntimeReason.Temporary,
            "qmstart" or "vzstart" or "hastart" or "qmresume" or "vzresume" => DowntimeReason.None,
            _ => null,
        };

    private static DowntimeReason? GetNodeTaskReason(string type, string? lockName) =>
        type switch
        {
            "stopall" => DowntimeReason.NodeShutdown,
            "suspendall" => DowntimeReason.Requested,
            "migrateall" or "startall" => DowntimeReason.Temporary,
            // A job with several guests locks one at a time.
            "vzdump" when lockName is "backup" => DowntimeReason.Temporary,
            _ => null,
        };
}
