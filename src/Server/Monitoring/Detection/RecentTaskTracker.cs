using System.Globalization;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>
/// Tracks a cluster's running and recently finished tasks, to explain why a guest or node is down. Times are local
/// monotonic observation times, because node clocks may be wrong.
/// </summary>
internal sealed class RecentTaskTracker
{
    /// <summary>Proxmox reports a guest's status up to ten seconds late, and is polled every ten seconds.</summary>
    private static readonly TimeSpan StatusLag = TimeSpan.FromSeconds(45);

    /// <summary>A node that is shutting down stops its guests first.</summary>
    private static readonly TimeSpan NodeShutdownTime = TimeSpan.FromMinutes(10);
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
            _tasks[task.Upid] = (task, GetEndTime(task, isFirst, at));
        }

        foreach (var upid in _tasks.Keys.Where(k => !listed.Contains(k)).ToList())
        {
            _tasks.Remove(upid);
        }
    }

    /// <summary>Returns why a guest is not running according to recent tasks, with a description of the task.</summary>
    public DowntimeExplanation ExplainStop(GuestView guest, string? previousLock, TimeSpan at)
    {
        var vmidText = guest.Vmid.ToString(CultureInfo.InvariantCulture);
        TaskView? newest = null;
        var reason = DowntimeReason.None;
        TaskView? reboot = null;
        foreach (var (task, ended) in _tasks.Values)
        {
            if (ended is { } end && (end == TimeSpan.MinValue || at - end > StatusLag))
            {
                continue;
            }

            if (task is { Type: "qmreboot", State: not TaskState.Failed } && task.Target == vmidText)
            {
                reboot = task;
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

            // The newest task wins: a later start cancels an earlier stop request.
            if (candidate is { } taskReason && (newest is null || task.StartedAt >= newest.StartedAt))
            {
                newest = task;
                reason = taskReason;
            }
        }

        // Proxmox reboots a VM with two tasks: qmreboot shuts it down, then a separate qmstart starts it.
        if (reboot is not null && newest is { Type: "qmstart", State: not TaskState.Failed })
        {
            newest = reboot;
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
