using System.Text.Json.Serialization;

namespace Jarvis.Safety;

public enum AuditActionResult
{
    Succeeded,
    Failed,
    Running,
    Unknown,

    /// <summary>The gate refused the call.</summary>
    Refused,
    AwaitingApproval,

    /// <summary>The approval request was denied or withdrawn.</summary>
    Denied,

    /// <summary>The approval request expired or became invalid before it was used.</summary>
    Expired,

    /// <inheritdoc cref="RunResult.PartlyDone"/>
    PartlyDone,

    /// <summary>The call's result already held.</summary>
    NothingToDo,

    /// <inheritdoc cref="RunResult.Undone"/>
    Undone,
}

/// <summary>One action in the audit log: a call with its approval and outcome, or a change of a safety setting.</summary>
public sealed record AuditAction
{
    /// <summary>The sequence number of the row that began the action.</summary>
    public required long Seq { get; init; }

    /// <summary>The audit ID.</summary>
    public required string Id { get; init; }
    public required DateTimeOffset At { get; init; }
    public required string Actor { get; init; }
    public required string Channel { get; init; }

    /// <summary>Empty for a change of a safety setting, which <see cref="Verdict"/> then names.</summary>
    public required string Tool { get; init; }
    public required Tier Tier { get; init; }
    public required string Verdict { get; init; }

    /// <summary>Empty if the call has no targets, or if its payload was deleted.</summary>
    public required IReadOnlyList<string> Targets { get; init; }

    /// <summary>The targets that <see cref="Targets"/> describes.</summary>
    [JsonIgnore]
    public IReadOnlyList<NamedTarget> TargetDetails { get; init; } = [];
    public required AuditActionResult Result { get; init; }

    /// <summary>Whether the call was refused because its plan had changed since the user reviewed it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasChangedPlan { get; init; }

    /// <summary>Whether the requester withdrew the approval request, which nobody denied.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWithdrawn { get; init; }

    /// <summary>The error, or the reason for a refusal or denial.</summary>
    public required string? Detail { get; init; }

    /// <summary>The user who approved or denied the request.</summary>
    public required string? DecidedBy { get; init; }

    /// <summary>The ID of the Proxmox task.</summary>
    public required string? Upid { get; init; }

    /// <summary>Whether a read-back showed the change. Null if none applies, and for actions of earlier releases.</summary>
    public Verification? Verification { get; init; }

    /// <inheritdoc cref="ToolOutcome.Summary"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunSummary? Summary { get; init; }
}

/// <summary>A filter for actions. All given criteria must match.</summary>
public sealed record AuditActionFilter
{
    /// <summary>Applies to the row that began the action.</summary>
    public AuditFilter Row { get; init; } = new();

    /// <summary>One of the call's targets.</summary>
    public Target? Target { get; init; }
    public string? Channel { get; init; }

    /// <summary><see cref="AuditActionResult.Failed"/> also matches the runs that are partly done or undone.</summary>
    public AuditActionResult? Result { get; init; }

    /// <summary>Includes the read-only calls that were allowed.</summary>
    public bool IncludeReads { get; init; }
}
