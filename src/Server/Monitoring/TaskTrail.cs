using System.Globalization;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Monitoring;

/// <summary>The tasks of a cluster that run, or ended a moment ago, and what they explain. Moments are those of seeing, by a clock that never jumps:
/// what a node calls the time is its own affair.</summary>
internal sealed class TaskTrail
{
    /// <summary>Proxmox tells of a guest up to ten seconds late, and is asked every ten.</summary>
    private static readonly TimeSpan Echo = TimeSpan.FromSeconds(45);

    /// <summary>A node that was told to go down empties itself first.</summary>
    private static readonly TimeSpan GoingDown = TimeSpan.FromMinutes(10);
    private readonly Dictionary<string, (TaskView Task, TimeSpan? Ended)> _known = new(StringComparer.Ordinal);
    private IReadOnlyList<TaskView>? _last;

    public void Take(IReadOnlyList<TaskView> tasks, TimeSpan at)
    {
        if (ReferenceEquals(tasks, _last))
        {
            return;
        }

        var isFirst = _last is null;
        _last = tasks;
        var listed = new HashSet<string>(StringComparer.Ordinal);
        foreach (var task in tasks)
        {
            listed.Add(task.Upid);
            var ended =
                task.State is TaskState.Running ? (TimeSpan?)null
                : _known.TryGetValue(task.Upid, out var old) && old.Ended is { } then ? then
                : isFirst ? TimeSpan.MinValue
                : at;
            _known[task.Upid] = (task, ended);
        }

        foreach (var gone in _known.Keys.Where(k => !listed.Contains(k)).ToList())
        {
            _known.Remove(gone);
        }
    }

    /// <summary>Why a guest does not run, as far as tasks tell; with the task in words.</summary>
    public (Reason Reason, string? InWords) Of(GuestView guest, string? lockBefore, TimeSpan at)
    {
        var number = guest.Vmid.ToString(CultureInfo.InvariantCulture);
        var (best, reason) = ((TaskView?)null, Reason.None);
        TaskView? reboot = null;
        foreach (var (task, ended) in _known.Values)
        {
            if (ended is { } end && (end == TimeSpan.MinValue || at - end > Echo))
            {
                continue;
            }

            if (task is { Type: "qmreboot", State: not TaskState.Failed } && task.Target == number)
            {
                reboot = task;
            }

            var says =
                task.Target == number
                    ? IsOfNode(task)
                        ? Reason.WithNode
                        : OfGuest(task.Type)
                    : task.Target.Length == 0 && task.Node == guest.Node
                        ? OfNode(task.Type, guest.Lock ?? lockBefore)
                        : null;
            // The newest counts: who starts it again does not want it off.
            if (says is { } told && (best is null || task.StartedAt >= best.StartedAt))
            {
                (best, reason) = (task, told);
            }
        }

        // Proxmox reboots a VM with two tasks: qmreboot shuts it down, then a separate qmstart starts it.
        if (reboot is not null && best is { Type: "qmstart", State: not TaskState.Failed })
        {
            (best, reason) = (reboot, Reason.Passing);
        }

        return (reason, best is null ? null : $"{TaskNames.Of(best.Type, best.Target)} by {best.User}");
    }

    /// <summary>A node that goes down has each of its guests shut down by a task of its own.</summary>
    private bool IsOfNode(TaskView task) =>
        task.Type is "qmshutdown" or "vzshutdown"
        && _known.Values.Any(t =>
            t.Task.Type == "stopall"
            && t.Task.Node == task.Node
            && t.Task.StartedAt <= task.StartedAt
            && !(t.Task.EndedAt < task.StartedAt)
        );

    /// <summary>The task by which somebody had a node go down; null when there is none.</summary>
    public string? NodeGoesDown(string node, TimeSpan at) =>
        _known
            .Values.Where(t =>
                t.Task.Node == node
                && t.Task.Type is "stopall" or "startall"
                && (t.Ended is not { } end || end != TimeSpan.MinValue && at - end <= GoingDown)
            )
            .Select(t => t.Task)
            .MaxBy(t => t.StartedAt)
            is { Type: "stopall" } task
            ? $"{TaskNames.Of(task.Type, task.Target)} by {task.User}"
            : null;

    /// <summary>Tasks that load a target while they run, as people would say it; null when there is none.</summary>
    public static string? LoadOn(ClusterView view, string node, int? vmid)
    {
        foreach (var task in view.Tasks)
        {
            if (task.State is not TaskState.Running || !IsHeavy(task.Type))
            {
                continue;
            }

            if (vmid is { } one ? task.Target == one.ToString(CultureInfo.InvariantCulture) : task.Node == node)
            {
                return TaskNames.Of(task.Type, task.Target);
            }
        }

        return null;
    }

    private static bool IsHeavy(string type) =>
        type
            is "vzdump"
                or "qmigrate"
                or "vzmigrate"
                or "qmclone"
                or "vzclone"
                or "qmrestore"
                or "vzrestore"
                or "qmmove"
                or "move_volume"
                or "imgcopy"
                or "download"
                or "aptupdate"
                or "migrateall"
                or "startall"
                or "zfsscrub";

    private static Reason? OfGuest(string type) =>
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
            or "vztemplate" => Reason.Asked,
            "qmreboot"
            or "vzreboot"
            or "qmreset"
            or "qmigrate"
            or "vzmigrate"
            or "hamigrate"
            or "vzdump"
            or "qmsnapshot"
            or "vzsnapshot" => Reason.Passing,
            "qmstart" or "vzstart" or "hastart" or "qmresume" or "vzresume" => Reason.None,
            _ => null,
        };

    private static Reason? OfNode(string type, string? held) =>
        type switch
        {
            "stopall" => Reason.WithNode,
            "suspendall" => Reason.Asked,
            "migrateall" or "startall" => Reason.Passing,
            // A job of many guests holds one at a time.
            "vzdump" when held is "backup" => Reason.Passing,
            _ => null,
        };
}
