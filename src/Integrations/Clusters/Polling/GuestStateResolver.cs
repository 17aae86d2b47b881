using System.Globalization;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Maps the status in /cluster/resources, which for a VM is QEMU's run state, to a status and a halt reason.
/// Stateful: use one instance per cluster.</summary>
internal sealed class GuestStateResolver
{
    /// <summary><c>/cluster/resources</c> is up to 10 s old, so a brief state can appear in several polls.</summary>
    private static readonly TimeSpan MaxTransition = TimeSpan.FromSeconds(30);

    /// <summary>How long a finished pause or resume task overrides the list.</summary>
    private static readonly TimeSpan MaxListLag = TimeSpan.FromSeconds(15);

    private readonly Dictionary<int, DateTimeOffset> _inTransitionSince = [];
    private readonly Dictionary<int, (string? Halt, DateTimeOffset At)> _taskResults = [];

    /// <summary>Notes pause and resume tasks that finished between two readings.</summary>
    public void ObserveTasks(IReadOnlyList<TaskView> before, IReadOnlyList<TaskView> tasks, DateTimeOffset at)
    {
        var finished = before.Where(t => t.State is not TaskState.Running).Select(t => t.Upid).ToHashSet();
        foreach (var task in tasks.Where(t => !finished.Contains(t.Upid)).OrderBy(t => t.StartedAt))
        {
            if (
                task is { Type: "qmpause" or "qmresume", State: TaskState.Ok or TaskState.Warning }
                && int.TryParse(task.Target, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            )
            {
                _taskResults[vmid] = (task.Type is "qmpause" ? HaltReasons.Paused : null, at);
            }
        }
    }

    public (GuestStatus Status, string? Halt) Resolve(
        int vmid,
        ClusterResource row,
        GuestView? previous,
        DateTimeOffset at
    )
    {
        var state = FromList(vmid, row, previous, at);
        if (!_taskResults.TryGetValue(vmid, out var task))
        {
            return state;
        }

        if ((at - task.At).Duration() > MaxListLag || state.Status is not (GuestStatus.Running or GuestStatus.Paused))
        {
            _taskResults.Remove(vmid);
            return state;
        }

        return RunningOrPaused(task.Halt);
    }

    public void Remove(int vmid)
    {
        _inTransitionSince.Remove(vmid);
        _taskResults.Remove(vmid);
    }

    private (GuestStatus Status, string? Halt) FromList(
        int vmid,
        ClusterResource row,
        GuestView? previous,
        DateTimeOffset at
    )
    {
        if (row is { Status: "prelaunch" or "postmigrate" or "shutdown" or "debug", Lock: null })
        {
            return InTransition(vmid, row.Status, previous, at);
        }

        _inTransitionSince.Remove(vmid);
        return row switch
        {
            { Status: null or "unknown" } => (GuestStatus.Unknown, null),
            { Lock: "suspended" } => (GuestStatus.Suspended, null),
            { Status: "stopped" or "shutdown" } => (GuestStatus.Stopped, null),
            { Lock: "suspending" } => (GuestStatus.Suspended, null),
            { Status: "running" } => RunningOrPaused(null),
            _ when HaltReasons.IsHalt(row.Status) => RunningOrPaused(row.Status),
            // To back up a stopped VM, Proxmox starts QEMU without letting the guest boot.
            { Status: "prelaunch", Lock: "backup" } => (GuestStatus.Stopped, null),
            // A migration or snapshot does not change whether the VM was paused.
            { Status: "prelaunch" or "inmigrate" or "finish-migrate" or "postmigrate" or "save-vm" or "restore-vm" } =>
                RunningOrPaused(previous?.Halt),
            _ => (GuestStatus.Unknown, null),
        };
    }

    /// <summary>These states normally last a moment. A VM that stays in one is not running.</summary>
    private (GuestStatus Status, string? Halt) InTransition(
        int vmid,
        string status,
        GuestView? previous,
        DateTimeOffset at
    )
    {
        _inTransitionSince.TryAdd(vmid, at);
        if (at - _inTransitionSince[vmid] <= MaxTransition)
        {
            return previous is null ? (GuestStatus.Unknown, null) : (previous.Status, previous.Halt);
        }

        return status is "shutdown" ? (GuestStatus.Stopped, null) : RunningOrPaused(HaltReasons.Paused);
    }

    private static (GuestStatus Status, string? Halt) RunningOrPaused(string? halt) =>
        (halt is null ? GuestStatus.Running : GuestStatus.Paused, halt);
}
