namespace Jarvis.Safety;

public enum JobStepState
{
    /// <summary>The step has not started. In a job that has ended, it never will.</summary>
    Pending,
    Running,
    Completed,

    /// <summary>The step's result already held, such as a start of a running guest.</summary>
    Skipped,

    /// <summary>The gate did not allow the step when its turn came.</summary>
    Refused,
    Failed,

    /// <summary>The step started, but it is unknown whether it took effect.</summary>
    Unknown,
}

/// <summary>An approved job and how far it has got. Its ID is the audit ID of its run.</summary>
public sealed record Job(string Id, DateTimeOffset StartedAt, IReadOnlyList<JobStep> Steps)
{
    /// <summary>The canonical arguments of the call that requested the job.</summary>
    public required string Arguments { get; init; }

    /// <summary>Whether a language model or an MCP client requested the job.</summary>
    public bool IsFromModel { get; init; }

    /// <summary>Why the job ended before its last step had succeeded, or null.</summary>
    public string? StopReason { get; init; }

    /// <summary>Whether a step had its turn after an earlier one did not succeed.</summary>
    public bool RanPastFailure =>
        Steps.Zip(Steps.Skip(1)).Any(pair => pair.First.HasFailed && pair.Second.State is not JobStepState.Pending);
}

/// <summary>A step of an approved job.</summary>
/// <param name="Tool">The tool's name.</param>
/// <param name="Arguments">The canonical arguments.</param>
/// <param name="Summary">The summary that the approver saw.</param>
/// <param name="Targets">The targets that the approver saw.</param>
/// <param name="State">How far the step has got.</param>
public sealed record JobStep(
    string Tool,
    string Arguments,
    string Summary,
    IReadOnlyList<Target> Targets,
    JobStepState State
)
{
    /// <summary>Null unless the step was sent to its tool.</summary>
    public string? AuditId { get; init; }

    /// <summary>Why the step was skipped or refused, or did not succeed. It can be untrusted text.</summary>
    public string? Detail { get; init; }

    public bool HasFailed => State is JobStepState.Refused or JobStepState.Failed or JobStepState.Unknown;

    /// <summary>Whether the step did not succeed, and was running when the server stopped.</summary>
    public bool WasInterrupted { get; init; }

    public Verification? Verification { get; init; }

    /// <inheritdoc cref="StepResult.Result"/>
    public RunResult? Result { get; init; }

    /// <summary>The call that reverses the step, or null. It names the step's run, so the gate checks it as an undo.</summary>
    public ReverseCall? Undo { get; init; }

    /// <summary>The audit ID of the action or job that has used <see cref="Undo"/>, or null.</summary>
    public string? UndoneBy { get; init; }
}
