using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>The outcome of a tool call.</summary>
public abstract record ToolOutcome
{
    private ToolOutcome() { }

    public required string AuditId { get; init; }
    public required Verdict Verdict { get; init; }

    /// <summary>
    /// Whether a read-back shows the change. Null if nothing was changed, and for a run that did not complete, unless a
    /// read-back contradicted it.
    /// </summary>
    public Verification? Verification { get; init; }

    /// <summary>What the run did to each target. Null unless its tool recorded that, or there was nothing to do.</summary>
    public RunSummary? Summary
    {
        get => this is Refused { Cause: CauseCode.NothingToDo } ? RunSummary.NothingToDo(Verdict.Why) : field;
        init;
    }

    /// <summary>How the call ended. Null if it has not ended, or was refused although there was something to do.</summary>
    public RunResult? Result =>
        Summary?.Result
        ?? this switch
        {
            Completed when Verification?.State is VerificationState.NotConfirmed => RunResult.Unknown,
            Completed => RunResult.Done,
            Failed => RunResult.Failed,
            Unknown => RunResult.Unknown,
            _ => null,
        };

    /// <summary>The call that reverses what a partly done run changed. That of a completed run is in its output.</summary>
    public ReverseCall? PartialUndo { get; init; }

    /// <summary>The audit ID of the action or job that has reversed the run since, or null.</summary>
    public string? UndoneBy { get; init; }

    /// <summary>Why the call was refused, failed or has an unknown outcome. Null if the cause has no code.</summary>
    public CauseCode? Cause => this is Refused ? Verdict.Cause : Ending?.Cause;

    /// <summary>The actor that cancelled the run, or null.</summary>
    public string? CancelledBy => Ending?.CancelledBy;

    /// <summary>The shell commands that the refusal or error tells the user to run on a node. Null if there are none.</summary>
    public IReadOnlyList<string>? FixCommands => this is Refused ? Verdict.FixCommands : Ending?.FixCommands;

    /// <summary>The parts of the error, if it is that of one step.</summary>
    public RunStep? Step => Ending?.Step;

    /// <summary>Whether the outcome was unknown at first, and was determined later without a read-back.</summary>
    public bool IsReconciled { get; init; }

    internal RunEnding? Ending { get; init; }

    /// <summary>Whether this outcome of a <see cref="Tool.Outside"/> tool can contain untrusted text.</summary>
    public bool MayContainUntrustedText() => this is Completed { Output.IsTrusted: false } or Failed or Unknown;

    /// <summary>The call succeeded.</summary>
    public sealed record Completed(ToolOutput Output, string? Upid, string? Snapshot) : ToolOutcome;

    /// <summary>The call ran and failed. <c>Why</c> describes the attempt and the error.</summary>
    public sealed record Failed(string Why, string? Upid, string? Snapshot = null) : ToolOutcome;

    /// <summary>The call was refused and did not run.</summary>
    public sealed record Refused : ToolOutcome
    {
        /// <summary>The reason for the refusal.</summary>
        public string Why => Verdict.Why;

        /// <summary>Whether this outcome acknowledges a denial that the caller has just made.</summary>
        public bool Denied { get; init; }
    }

    /// <summary>
    /// The call is waiting for approval. The approval ID is for the web UI and must never be given to a model.
    /// </summary>
    public sealed record Waiting(Approval Approval) : ToolOutcome;

    /// <summary>The call is still running. Poll for its outcome by audit ID.</summary>
    public sealed record Running(RunProgress? Progress = null) : ToolOutcome;

    /// <summary>
    /// The call started, but it is unknown whether it took effect. It is never retried. <c>Why</c> is the reason.
    /// </summary>
    public sealed record Unknown(string Why, string? Upid, string? Snapshot = null) : ToolOutcome;
}

/// <summary>The progress of a run. <c>Share</c> is the completed fraction from 0 to 1, or null if unknown.</summary>
public sealed record RunProgress(string Text, double? Share)
{
    /// <summary>Whether the text says how much is done, such as "2 of 3", so that a percentage would add nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasAmount { get; init; }

    /// <summary>The text without its label, such as "Step 2 of 3." Absent if the text has no label.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UnlabeledText { get; init; }

    /// <summary>The parts of the text, if it is about one step.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunStep? Step { get; init; }
}
