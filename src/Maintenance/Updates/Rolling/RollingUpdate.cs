using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The progress of a rolling update. It is saved before every step, so that another run can continue it.</summary>
public sealed record RollingUpdate : IRunRecord
{
    internal const string StartTool = "rolling_update";
    internal const string ResumeTool = "resume_rolling_update";

    public required Guid Id { get; init; }
    public required string Cluster { get; init; }
    public required RollingUpdateState State { get; init; }

    /// <summary>The user who requested the latest run.</summary>
    public required string? RequestedBy { get; init; }

    /// <summary>The ID of that user's account. Null in the records of earlier releases.</summary>
    public Guid? RequesterId { get; init; }
    public required DateTimeOffset StartedAt { get; init; }
    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The audit IDs of the first run and of each run that resumed it.</summary>
    public required IReadOnlyList<string> AuditIds { get; init; }
    public required RollingUpdateChoices Choices { get; init; }

    /// <summary>The nodes in the order in which they are updated.</summary>
    public required IReadOnlyList<RollingUpdateNode> Nodes { get; init; }

    /// <summary>Why the update is not running, and the state in which it left the cluster.</summary>
    public string? Message { get; init; }

    internal RollingUpdateNode? FindCurrentNode() =>
        Nodes.FirstOrDefault(n => n.State is RollingUpdateNodeState.InProgress);
}

/// <summary>The arguments of <c>rolling_update</c> that also apply when it is resumed.</summary>
public sealed record RollingUpdateChoices(
    bool Upgrade,
    bool OnlyIfNeeded,
    bool AllowShutdown,
    bool Reboot = true,
    bool SecurityOnly = false,
    bool SkipFailedRepositories = false
)
{
    internal UpgradeOptions GetUpgradeOptions() => new(SecurityOnly, SkipFailedRepositories) { Refresh = true };
}

/// <summary>One node of a rolling update.</summary>
public sealed record RollingUpdateNode
{
    public required string Name { get; init; }
    public required RollingUpdateNodeState State { get; init; }

    /// <summary>The step that was started last.</summary>
    public RollingUpdateStep? Step { get; init; }

    /// <summary>The VMIDs of the guests that are migrated away and back.</summary>
    [Unit(UnitKind.GuestId)]
    public IReadOnlyList<int> MigratedGuests { get; init; } = [];

    /// <summary>The VMIDs of the guests that cannot migrate and shut down with the node.</summary>
    [Unit(UnitKind.GuestId)]
    public IReadOnlyList<int> ShutDownGuests { get; init; } = [];
    public bool UpgradeStarted { get; init; }

    /// <summary>Whether the node may lack updates of Proxmox VE because of its repositories. The notes say why.</summary>
    public bool Incomplete { get; init; }

    /// <summary>Whether the node, or its upgrade, had to be left out. False for a protected node.</summary>
    public bool Omitted { get; init; }
    public bool NeedsReboot { get; init; }
    public DateTimeOffset? RebootRequestedAt { get; init; }

    /// <summary>The results of the finished steps, or the reason why the node is skipped.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>How to update a skipped node by hand.</summary>
    public IReadOnlyList<string> ManualSteps { get; init; } = [];

    /// <summary>Returns the result of a node that is done or skipped.</summary>
    internal TargetResult ToResult()
    {
        var detail = string.Join(' ', Notes);
        var isComplete = !Omitted && !Incomplete;
        return State switch
        {
            RollingUpdateNodeState.Done when isComplete => TargetResult.Done(Name, detail),
            RollingUpdateNodeState.Done => TargetResult.PartlyDone(Name, detail),
            _ when !isComplete => TargetResult.Skipped(Name, detail),
            _ when ManualSteps.Count > 0 => TargetResult.Excluded(Name, detail),
            _ => TargetResult.NothingToDo(Name, detail),
        };
    }
}

[JsonConverter(typeof(CamelCaseEnumConverter<RollingUpdateState>))]
public enum RollingUpdateState
{
    Running,

    /// <summary>The update pauses when the current step has finished.</summary>
    Pausing,
    Paused,

    /// <summary>A user cancelled the run, or turned on the kill switch.</summary>
    Stopped,
    Failed,

    /// <summary>The server stopped during the run.</summary>
    Interrupted,
    Completed,
}

[JsonConverter(typeof(CamelCaseEnumConverter<RollingUpdateNodeState>))]
public enum RollingUpdateNodeState
{
    Pending,
    InProgress,
    Done,
    Skipped,
}

/// <summary>The steps on each node, in order.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<RollingUpdateStep>))]
public enum RollingUpdateStep
{
    Check,
    Drain,
    Upgrade,
    Reboot,
    Return,
}

/// <summary>Rolling updates, newest first.</summary>
public sealed record RollingUpdateList(IReadOnlyList<RollingUpdate> Items);

[JsonSourceGenerationOptions(System.Text.Json.JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(RollingUpdateList))]
internal sealed partial class RollingUpdatesJson : JsonSerializerContext;
