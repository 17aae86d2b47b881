using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>The cause that the events of one row share. With neither an action nor a task, it is an event or a request.</summary>
internal sealed record ActivityCause(string Id, ActionRecord? Action = null, ObservedTask? Task = null);

/// <summary>Finds the action or the Proxmox task that each event belongs to.</summary>
/// <param name="actions">The actions that the reader may see.</param>
/// <param name="tasks">The tasks that the reader may see.</param>
/// <param name="findAction">Finds the action that started a task, even if the reader may not see that action.</param>
internal sealed class ActivityGrouper(
    IReadOnlyList<ActionRecord> actions,
    IReadOnlyList<ObservedTask> tasks,
    Func<string, Upid, ActionRecord?> findAction
)
{
    /// <summary>Features store their own events shortly before or after the run.</summary>
    private static readonly TimeSpan FeatureDelay = TimeSpan.FromSeconds(10);

    private static readonly string[] EditEvents = ["guest.changed", "guest.renamed", "guest.lock"];

    private static readonly string[] NodeRestartEvents =
    [
        "guest.ha",
        "guest.restarted",
        "guest.started",
        "guest.stopped",
        "guest.unknown",
        "node.offline",
        "node.online",
        "node.reboot-classified",
        "node.rebooted",
        "node.unknown",
        "node.upgraded",
        "storage.available",
        "storage.unknown",
    ];

    private readonly Dictionary<string, ActionRecord> _byAuditId = actions.ToDictionary(
        action => action.AuditId,
        StringComparer.Ordinal
    );

    private readonly ILookup<(string?, string?), ObservedTask> _byUpid = tasks.ToLookup(task =>
        ((string?)task.Cluster, task.Rows[0].Event.Correlation)
    );

    /// <summary>Returns the cause of an action's row. The steps of a job share the row of the job.</summary>
    public ActivityCause ForAction(ActionRecord action)
    {
        if (action.Job is { } id && _byAuditId.TryGetValue(id, out var job))
        {
            action = job with
            {
                Tasks = [.. actions.Where(step => step.Job == id).Reverse().SelectMany(step => step.Tasks)],
            };
        }

        return new($"action/{action.AuditId}", action);
    }

    /// <summary>Pass the events oldest first.</summary>
    public ActivityCause FindCause(EventRow row)
    {
        var correlation = row.Event.Correlation;
        if (correlation is not null && _byAuditId.TryGetValue(correlation, out var own))
        {
            return ForAction(own);
        }

        if (correlation is not null && row.Event.Type.StartsWith("approval.", StringComparison.Ordinal))
        {
            var hash = ActionRecordReader.HashApprovalId(correlation);
            return actions.FirstOrDefault(action => action.ApprovalHash == hash) is { } approved
                ? ForAction(approved)
                : new($"request/{hash}");
        }

        if (FindTask(row) is { } task)
        {
            var starter = findAction(task.Cluster, task.Upid);
            return starter is not null && _byAuditId.ContainsKey(starter.AuditId)
                ? ForAction(starter)
                : new($"task/{task.Cluster}/{task.Upid}", starter, task);
        }

        var cause = actions
            .Where(action => Explains(action, row))
            .MinBy(action => (GetTime(row) - (action.EndedAt ?? GetTime(row))).Duration());
        return cause is null ? new(FormattableString.Invariant($"event/{row.Id}")) : ForAction(cause);
    }

    private ObservedTask? FindTask(EventRow row)
    {
        if (!row.Event.Type.StartsWith("guest.", StringComparison.Ordinal))
        {
            return _byUpid[(row.Event.Cluster, row.Event.Correlation)].FirstOrDefault();
        }

        // An edit has no task, so a task from shortly before must not claim its effect.
        var task = tasks.Where(candidate => candidate.Explains(row)).MaxBy(c => (c.StartedAt <= row.At, c.StartedAt));
        if (task is null || actions.Any(action => action.StartedAt > task.Rows[^1].At && IsEdit(action, row)))
        {
            return null;
        }

        task.Add(row);
        return task;
    }

    private static DateTimeOffset GetTime(EventRow row) => BootEventData.ReadTime(row.Event.Data) ?? row.At;

    private static bool Declares(ActionRecord action, EventRow row) =>
        ToolFacts.Get(action.Tool).CausedEvents.Contains(row.Event.Type);

    private static bool IsEdit(ActionRecord action, EventRow row) =>
        action is { Tasks.Count: 0, IsJob: false }
        && action.Status is not ActivityStatus.Failed
        && action.Cluster == row.Event.Cluster
        && row.Event.Severity is Severity.Info
        && (EditEvents.Contains(row.Event.Type) || (row.Event.Type is "guest.ha" && Declares(action, row)))
        && action.Affects(row.Event.Target)
        && action.WasRunningAt(row.At, TimeSpan.Zero, ObservedTask.MaxObservationDelay);

    /// <summary>Decides for an event that names neither a run nor a task.</summary>
    private static bool Explains(ActionRecord action, EventRow row)
    {
        var change = row.Event;
        if (IsEdit(action, row))
        {
            return true;
        }

        if (NodeRestartEvents.Contains(change.Type))
        {
            return action.MayBeIn(change.Cluster)
                && action.WasRunningAt(GetTime(row), TimeSpan.Zero, ObservedTask.MaxObservationDelay)
                && ActionHistory.RestartsNode(action, change.Node);
        }

        if (!action.WasRunningAt(row.At, FeatureDelay, FeatureDelay))
        {
            return false;
        }

        var isByUser = change.Actor is not null && (change.Actor == action.User || change.Actor == action.Actor);
        return change.Type switch
        {
            "schedule.succeeded" or "schedule.failed" or "schedule.unknown" => action.Actor
                == $"schedule:{change.Correlation}",
            "incident.acting" or "incident.verifying" => action.Actor.StartsWith("runbook:", StringComparison.Ordinal)
                && action.Actor.EndsWith($":{change.Correlation}", StringComparison.Ordinal),
            "home.lock" => row.At >= action.StartedAt && Declares(action, row),
            _ => isByUser && Declares(action, row),
        };
    }
}
