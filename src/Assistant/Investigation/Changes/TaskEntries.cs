using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Converts tasks, and the migrations and restarts that the poller observed, to timeline entries.</summary>
internal static class TaskEntries
{
    public const string MigratedEvent = "guest.migrated";
    public const string RestartedEvent = "guest.restarted";

    /// <summary>How long after the end of a task the poller may observe its effect.</summary>
    private static readonly TimeSpan MaxObservationDelay = TimeSpan.FromMinutes(2);

    public static TaskView ToView(ClusterTask task, string node) =>
        new(
            task.Upid,
            task.Node ?? node,
            task.Type ?? "task",
            task.Id ?? "",
            task.StartedBy ?? "",
            FromUnixTime(task.StartTime ?? 0),
            task.EndTime is { } end ? FromUnixTime(end) : null,
            GetState(task),
            task.Status
        );

    /// <summary>Returns an entry for each task, and for each event that no task explains.</summary>
    public static IEnumerable<ChangeEntry> Create(IEnumerable<TaskView> tasks, IEnumerable<EventRow> events)
    {
        var distinct = tasks.Where(task => !TaskNames.IsGuestConsole(task.Type)).DistinctBy(task => task.Upid).ToList();
        var entries = distinct.ToDictionary(task => task.Upid, CreateForTask, StringComparer.Ordinal);
        var tasksByTarget = distinct.ToLookup(task => task.Target, StringComparer.Ordinal);
        foreach (var row in events)
        {
            var observed = CreateForEvent(row);
            var resource = ResourceRef.Parse(row.Event.Target);
            var cause = tasksByTarget[resource.Id ?? ""]
                .Where(task => resource.Kind is ResourceKind.Guest && Explains(task, row))
                .MaxBy(task => task.StartedAt);
            if (cause is null)
            {
                entries[observed.Id] = observed;
            }
            else if (observed.Kind is ChangeEntryKind.Migration)
            {
                // Only the event names the target node.
                entries[cause.Upid] = entries[cause.Upid] with { Summary = observed.Summary, NamesGuest = true };
            }
        }

        return entries.Values;
    }

    private static ChangeEntry CreateForTask(TaskView task)
    {
        // The ID of a Ceph task is the number of an OSD.
        var vmid = task.Type.StartsWith("ceph", StringComparison.Ordinal) ? null : ParseVmid(task.Target);
        var name = TaskNames.Describe(task.Type, vmid is null ? task.Target : "");
        var summary = task.State switch
        {
            TaskState.Running => $"{name} (running)",
            TaskState.Ok or TaskState.Warning => TaskNames.FindResult(task.Type) ?? name,
            _ => name,
        };
        return new(task.Upid, GetKind(task.Type), task.StartedAt, summary)
        {
            Node = task.Node,
            Vmid = vmid,
            User = task.User.Length > 0 ? task.User : null,
            Upid = task.Upid,
            TaskType = task.Type,
            Error = task.State is TaskState.Failed or TaskState.Unknown
                ? SecretRedactor.Default.Redact(task.ExitStatus ?? "no exit status")
                : null,
        };
    }

    private static ChangeEntry CreateForEvent(EventRow row) =>
        new(
            string.Create(CultureInfo.InvariantCulture, $"event/{row.Id}"),
            row.Event.Type == MigratedEvent ? ChangeEntryKind.Migration : ChangeEntryKind.Reboot,
            row.At,
            row.Event.Summary.TrimEnd('.')
        )
        {
            Node = row.Event.Node,
            Vmid = ResourceRef.Parse(row.Event.Target).Vmid,
            NamesGuest = true,
        };

    private static bool Explains(TaskView task, EventRow row)
    {
        var kind = GetKind(task.Type);
        var restartsGuest = kind is ChangeEntryKind.Reboot || task.Type is "qmstart" or "vzstart";
        return (kind is ChangeEntryKind.Migration || (restartsGuest && row.Event.Type == RestartedEvent))
            && task.State is not TaskState.Failed
            && task.StartedAt <= row.At
            && row.At <= (task.EndedAt ?? row.At) + MaxObservationDelay;
    }

    private static ChangeEntryKind GetKind(string taskType) =>
        taskType switch
        {
            "qmigrate" or "vzmigrate" or "hamigrate" or "migrateall" => ChangeEntryKind.Migration,
            "qmreboot" or "vzreboot" or "qmreset" => ChangeEntryKind.Reboot,
            _ => ChangeEntryKind.Task,
        };

    private static TaskState GetState(ClusterTask task) =>
        TaskResult.OutcomeOf(task.Status) switch
        {
            _ when task.IsRunning => TaskState.Running,
            TaskOutcome.Ok => TaskState.Ok,
            TaskOutcome.Warnings => TaskState.Warning,
            _ => TaskState.Failed,
        };

    private static int? ParseVmid(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;

    private static DateTimeOffset FromUnixTime(long seconds) =>
        DateTimeOffset.FromUnixTimeSeconds(Math.Clamp(seconds, 0, TimestampLimits.MaxUnixSeconds));
}
