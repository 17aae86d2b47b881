using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

[JsonConverter(typeof(CamelCaseEnumConverter<ActivityStatus>))]
internal enum ActivityStatus
{
    Running,
    Done,
    Failed,
    Cancelled,
    Unknown,
    AwaitingApproval,
    Denied,
    Expired,
    PartlyDone,
    NothingToDo,

    /// <summary>The action failed and was rolled back.</summary>
    Undone,

    /// <summary>The requester took the approval request back.</summary>
    Withdrawn,
}

/// <summary>One action with all of its events, or one event that no action explains.</summary>
internal sealed record ActivityRow
{
    /// <summary>A row whose events span two pages is on both, with the same ID.</summary>
    public required string Id { get; init; }
    public required DateTimeOffset At { get; init; }
    public required Severity Severity { get; init; }

    /// <summary>A sentence such as "admin started immich (111)."</summary>
    public required string Text { get; init; }

    /// <summary>Null unless the row is an action, a request or a task.</summary>
    public ActivityStatus? Status { get; init; }

    /// <summary>The approver, the error or a warning.</summary>
    public string? Note { get; init; }

    /// <summary>The Jarvis user, or the Proxmox user of a task that Jarvis did not start.</summary>
    public string? User { get; init; }
    public string? Cluster { get; init; }
    public string? AuditId { get; init; }

    /// <summary>The ID of the job that the row is about. Null for other rows.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Job { get; init; }

    /// <summary>The UPIDs of the Proxmox tasks.</summary>
    public IReadOnlyList<string> Tasks { get; init; } = [];

    /// <summary>The title of each task by its UPID, such as "Start of immich (111) on pve1". Null unless there are several.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? TaskTitles { get; init; }

    /// <summary>The row's events on this page, oldest first.</summary>
    public IReadOnlyList<ActivityEvent> Events { get; init; } = [];

    /// <inheritdoc cref="EventRow.IsRedacted"/>
    internal bool IsRedacted { get; init; }
}

internal sealed record ActivityEvent(long Id, DateTimeOffset At, string Type, string Summary);

/// <summary>A page of rows, newest first. Pass <c>next</c> as <c>before</c> to get the next page.</summary>
internal sealed record ActivityPage(IReadOnlyList<ActivityRow> Items, long? Next);

/// <summary>The user, schedule, key or automatic fix for which Jarvis started a Proxmox task.</summary>
internal sealed record TaskActor(string Cluster, string Upid, string Actor);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(ActionRecord))]
[JsonSerializable(typeof(ApprovalEventData))]
internal sealed partial class ActivityJson : JsonSerializerContext;
