using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Automation.Schedules;

public sealed record ScheduleList(IReadOnlyList<ScheduleView> Items);

/// <summary>A tool call that runs once or repeatedly under a standing approval.</summary>
public sealed record ScheduleView
{
    public required string Id { get; init; }
    public required string Tool { get; init; }
    public required JsonElement Args { get; init; }

    /// <summary>Cron expressions, separated by semicolons, or the time of the single run.</summary>
    public required string Schedule { get; init; }
    public required string TimeZone { get; init; }

    /// <summary>Null while the schedule is paused, and after its last run.</summary>
    public required DateTimeOffset? NextRunAt { get; init; }
    public required ScheduleRunView? LastRun { get; init; }

    /// <summary>The timing in words, such as "every day at 02:00".</summary>
    public required string Description { get; init; }

    /// <summary>The next runs, at most five.</summary>
    public required IReadOnlyList<DateTimeOffset> Upcoming { get; init; }
    public required string Cluster { get; init; }

    /// <summary>The names of the targets. Those of a selector are as of the last run.</summary>
    public required string Targets { get; init; }

    /// <summary>The guests, nodes and storages that the schedule acts on, such as <c>guest/100</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Resources { get; init; }
    public required bool Paused { get; init; }

    /// <summary>Why the schedule is paused and cannot be resumed, such as a deleted account. Otherwise null.</summary>
    public required string? PausedReason { get; init; }

    /// <summary>Whether the caller's account created the schedule.</summary>
    public required bool IsOwn { get; init; }
    public required string CreatedBy { get; init; }
    public required string ApprovedBy { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }
}

/// <summary>How a time or schedule was read.</summary>
/// <param name="Schedule">Text that is read as the same timing. For a backup job, the Proxmox calendar event.</param>
/// <param name="Description">The timing in words.</param>
/// <param name="TimeZone">The time zone of the description.</param>
/// <param name="Upcoming">The next runs, at most five.</param>
public sealed record SchedulePreview(
    string Schedule,
    string Description,
    string TimeZone,
    IReadOnlyList<DateTimeOffset> Upcoming
);

public sealed record ScheduleRunList(IReadOnlyList<ScheduleRunView> Items);

public sealed record ScheduleRunView(
    [Unit(UnitKind.Identifier)] long Id,
    string ScheduleId,
    string Cluster,
    string Tool,
    string Targets,
    DateTimeOffset DueAt,
    DateTimeOffset? FinishedAt,
    ScheduleRunStatus Status,
    string? Message,
    string? AuditId
)
{
    /// <summary>Set while a run with the status running has not started: the time at which it gives up.</summary>
    public required DateTimeOffset? WaitingUntil { get; init; }

    /// <summary>Names the guests that the run left out. The message includes it.</summary>
    public required string? Warning { get; init; }
}

[JsonConverter(typeof(CamelCaseEnumConverter<ScheduleRunStatus>))]
public enum ScheduleRunStatus
{
    Running,
    Succeeded,
    Failed,
    Refused,
    Missed,
    Unknown,
    PartlyDone,
    NothingToDo,
}

public sealed record ScheduleUpdateRequest([property: JsonRequired] bool Paused);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(StoredSchedule))]
internal sealed partial class SchedulesJson : JsonSerializerContext;
