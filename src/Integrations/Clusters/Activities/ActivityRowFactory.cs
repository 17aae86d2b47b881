using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Words the row for a cause and its events.</summary>
internal sealed class ActivityRowFactory(
    ActionRecordReader reader,
    ActionHistory history,
    LiveClusters clusters,
    TimeProvider time
)
{
    private const int MaxNoteLength = 500;

    /// <summary>These events only repeat the state or the result that the row's sentence has.</summary>
    private static readonly string[] RoutineFamilies = ["approval", "guest", "node", "run", "storage"];

    /// <param name="cause">What the events have in common.</param>
    /// <param name="rows">The events, oldest first. An action can have none.</param>
    /// <param name="audience">The reader.</param>
    public ActivityRow Create(ActivityCause cause, IReadOnlyList<EventRow> rows, EventAudience audience)
    {
        var row = cause switch
        {
            { Task: { } task } => CreateForTask(cause, task, audience),
            { Action: { } action } => CreateForAction(cause.Id, action, rows, audience),
            _ => CreateForEvents(cause.Id, rows),
        };
        return row with
        {
            Text = HideInternalNames(row.Text),
            Note = row.Note is null ? null : PlainText.Shown(HideInternalNames(row.Note), MaxNoteLength),
            Events = [.. rows.Select(e => new ActivityEvent(e.Id, e.At, e.Event.Type, Describe(e.Event)))],
            TaskTitles =
                row.Tasks.Count > 1
                    ? row.Tasks.Distinct().ToDictionary(upid => upid, upid => GetTaskTitle(row.Cluster, upid, rows))
                    : null,
        };

        // The row names the user behind the API token.
        string Describe(NewEvent part) =>
            HideInternalNames(cause.Action is null ? GetSummary(part) : DescribeWithoutToken(part));
    }

    /// <summary>The names of keys are for operators who see the requests of all users.</summary>
    public static bool ShowsKeyNames(EventAudience audience) => audience.IsOperator && AmbientScope.Current is null;

    public static Severity GetSeverity(ActivityStatus status) =>
        status switch
        {
            ActivityStatus.Failed or ActivityStatus.PartlyDone or ActivityStatus.Undone => Severity.Error,
            ActivityStatus.Unknown => Severity.Warning,
            _ => Severity.Info,
        };

    private ActivityRow CreateForAction(
        string id,
        ActionRecord action,
        IReadOnlyList<EventRow> rows,
        EventAudience audience
    )
    {
        var hasError =
            action.Status is not (ActivityStatus.Done or ActivityStatus.NothingToDo or ActivityStatus.Running);
        var error = hasError && ShowsKeyNames(audience) ? reader.ReadError(action.AuditId) : null;
        var warning = rows.Select(row => row.Event)
            .Where(e => e.Severity > Severity.Info && !RoutineFamilies.Contains(e.Type.Split('.')[0]))
            .MaxBy(e => e.Severity);
        if (action.Status is ActivityStatus.Cancelled)
        {
            // Proxmox reports a task that was stopped as failed.
            warning = null;
        }

        var isOwnApproval = action.Actor == $"person:{action.ApprovedBy}";
        string?[] notes =
        [
            action.ApprovedBy is null || isOwnApproval ? null : $"Approved by {action.ApprovedBy}.",
            error ?? (warning is null ? null : GetSummary(warning)),
        ];
        var note = string.Join(' ', notes.OfType<string>());
        var severity = GetSeverity(action.Status);
        var cluster = action.Cluster is null ? null : clusters.Find(action.Cluster);
        return new()
        {
            Id = id,
            At = action.StartedAt,
            Severity = warning?.Severity > severity ? warning.Severity : severity,
            Text = action.Describe(ShowsKeyNames(audience)),
            Status = action.Status,
            Note = note.Length == 0 ? null : note,
            User = action.User,
            Cluster = action.Cluster,
            AuditId = action.AuditId,
            Job = action.Job,
            Tasks = [.. action.Tasks.Where(task => cluster?.CanSeeTask(task) is true)],
        };
    }

    private ActivityRow CreateForTask(ActivityCause cause, ObservedTask task, EventAudience audience)
    {
        var last = task.Rows[^1].Event;
        var guest = TaskPhrases.GetVmid(task.Upid) is { } vmid
            ? task.GuestName ?? clusters.Find(task.Cluster)?.Current.Guest(vmid)?.DisplayName ?? $"guest {task.Upid.Id}"
            : null;
        var phrase = TaskPhrases.Create(task.Upid, guest);
        var (subject, place) = cause.Action switch
        {
            { } action => (action.DescribeActor(ShowsKeyNames(audience)), ""),
            // A script can use the same token.
            _ when history.IsOwnToken(task.Cluster, task.Upid.User) => ("The API token of Jarvis", ""),
            _ => (task.Upid.User, " in Proxmox"),
        };
        return new()
        {
            Id = cause.Id,
            At = task.Rows[0].At,
            Severity = last.Severity,
            Text = ActionPhrases.CreateSentence(subject, phrase + place, task.Status),
            Status = task.Status,
            Note = last.Severity > Severity.Info ? GetSummary(last) : null,
            User = cause.Action is null ? task.Upid.User : cause.Action.User,
            Cluster = task.Cluster,
            Tasks = [task.Upid.ToString()],
        };
    }

    /// <summary>A task's event has the name that its guest had at the time, but can be on another page.</summary>
    private string GetTaskTitle(string? clusterKey, string upid, IReadOnlyList<EventRow> rows)
    {
        if (!Upid.TryParse(upid, out var task))
        {
            return "Task";
        }

        var guest = rows.Where(row => row.Event.Correlation == upid)
            .Select(row => TaskEventData.Read(row.Event)?.GuestName)
            .FirstOrDefault(name => name is not null);
        if (guest is null && TaskPhrases.GetVmid(task) is { } vmid)
        {
            var cluster = clusterKey is null ? null : clusters.Find(clusterKey);
            var current = cluster?.IsTaskOfEarlierGuest(upid) is false ? cluster.Current.Guest(vmid) : null;
            guest = current?.DisplayName ?? $"guest {task.Id}";
        }

        var place = TaskNames.IsMigration(task.Type) ? "from" : "on";
        return $"{TaskNames.Describe(task.Type, guest ?? task.Id)} {place} {task.Node}";
    }

    private ActivityRow CreateForEvents(string id, IReadOnlyList<EventRow> rows)
    {
        var first = rows[0].Event;
        var row = new ActivityRow
        {
            Id = id,
            At = rows[0].At,
            Severity = first.Severity,
            Text = GetSummary(first),
            Note = FindProblemSummary(first),
            User = first.Actor,
            Cluster = first.Cluster,
            IsRedacted = rows[0].IsRedacted,
        };
        if (first.Type is not "approval.asked")
        {
            return row;
        }

        // Viewers do not get the data.
        var request = first.Data?.Deserialize(ActivityJson.Default.ApprovalEventData);
        var approval = FindApproval(first.Correlation);
        var requester = approval is null
            ? request?.Requester
            : ActorNames.Describe(approval.Actor, approval.Person, request is not null);
        var decision = rows.LastOrDefault(e => e.Event.Type is "approval.decided")?.Event;
        var isOpen = (approval?.ExpiresAt ?? request?.ExpiresAt) > time.GetUtcNow();
        var action = ApprovalEventData.ReadAction(rows[0]);
        return row with
        {
            Text = requester is null || action is null ? row.Text : $"{requester} requested approval: {action}",
            Status = approval?.State switch
            {
                ApprovalState.Denied => approval.IsWithdrawn ? ActivityStatus.Withdrawn : ActivityStatus.Denied,
                ApprovalState.Requested when isOpen => ActivityStatus.AwaitingApproval,
                ApprovalState.Requested or ApprovalState.Expired => ActivityStatus.Expired,
                _ => null,
            },
            Note = decision is null ? null : GetSummary(decision),
            User = approval?.Person,
            Cluster = request?.Cluster,
        };
    }

    /// <summary>"admin acknowledged the problem" is written for the problem's own history, and does not say which.</summary>
    private static string? FindProblemSummary(NewEvent change) =>
        change is { Type: "incident.changed" or "alert.changed", Actor: not null, Data.ValueKind: JsonValueKind.Object }
        && change.Data.Value.TryGetProperty("summary", out var summary)
        && summary.GetString() != change.Summary
            ? summary.GetString()
            : null;

    private Approval? FindApproval(string? id)
    {
        try
        {
            return id is null ? null : reader.Kernel.Approvals.Find(id);
        }
        catch (StoreUnavailableException)
        {
            return null;
        }
    }

    private static string DescribeWithoutToken(NewEvent part)
    {
        if (TaskEventData.Read(part) is not { } task)
        {
            return GetSummary(part);
        }

        var isStartedByToken = part.Type is "task.started" && part.Actor?.Contains('!') is true;
        var type = Upid.TryParse(part.Correlation, out var upid) ? upid.Type : "";
        return isStartedByToken ? task.DescribeStart(type, part.Node ?? "", user: null) : part.Summary;
    }

    private static string GetSummary(NewEvent part) => NoticeEventData.Read(part)?.FullSummary ?? part.Summary;

    private static string HideInternalNames(string text) =>
        InternalNames.ReplaceToolNames(InternalNames.ReplaceTaskIds(text));
}
