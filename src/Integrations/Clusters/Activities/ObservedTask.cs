using Jarvis.Platform.Events;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>A Proxmox task, as far as the event log has seen it.</summary>
internal sealed class ObservedTask(string cluster, Upid upid, IReadOnlyList<EventRow> rows, bool isRunning)
{
    /// <summary>Proxmox refreshes its guest list every 10 seconds, and the poller reads that list as often.</summary>
    [Limit("Time after a task's end in which a state change is attributed to it")]
    public static readonly TimeSpan MaxObservationDelay = TimeSpan.FromSeconds(30);

    /// <summary>A poll can show a task's effect before the task.</summary>
    private static readonly TimeSpan MaxLead = TimeSpan.FromSeconds(5);

    private readonly HashSet<(string? Target, string Type)> _explained = [];
    private int? _newGuest;

    public string Cluster => cluster;

    public Upid Upid => upid;

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<EventRow> Rows => rows;

    public DateTimeOffset StartedAt => upid.StartTime < rows[0].At ? upid.StartTime : rows[0].At;

    /// <summary>The name that the guest had at the time.</summary>
    public string? GuestName => TaskEventData.Read(rows[^1].Event)?.GuestName;

    public ActivityStatus Status =>
        rows[^1].Event.Type switch
        {
            "task.finished" => ActivityStatus.Done,
            "task.failed" => ActivityStatus.Failed,
            _ => isRunning ? ActivityStatus.Running : ActivityStatus.Unknown,
        };

    /// <summary>Whether the task can have caused a guest's state change. Pass the events oldest first.</summary>
    public bool Explains(EventRow row)
    {
        var change = row.Event;
        var isInPeriod = row.At >= StartedAt - MaxLead && (isRunning || row.At <= rows[^1].At + MaxObservationDelay);
        if (
            !isInPeriod
            || change.Cluster != cluster
            || change.Severity > Severity.Warning
            || _explained.Contains((change.Target, change.Type))
            || !TaskPhrases.Explains(upid.Type, change.Type)
        )
        {
            return false;
        }

        var vmid = ResourceRef.Parse(change.Target).Vmid;
        var isBackupJob = upid is { Type: "vzdump", Id: "" } && change.Node == upid.Node;
        var isClone = TaskNames.GetVerb(upid.Type) is "clone";
        return vmid == TaskPhrases.GetVmid(upid)
            || (isBackupJob && change.Type is "guest.lock")
            || (isClone && (vmid == _newGuest || (_newGuest is null && change.Type is "guest.added")));
    }

    /// <summary>A task starts or stops a guest once, so a second such change has another cause, such as a crash.</summary>
    public void Add(EventRow row)
    {
        if (row.Event.Type is "guest.started" or "guest.stopped")
        {
            _explained.Add((row.Event.Target, row.Event.Type));
        }
        else if (row.Event.Type is "guest.added")
        {
            _newGuest = ResourceRef.Parse(row.Event.Target).Vmid;
        }
    }
}
