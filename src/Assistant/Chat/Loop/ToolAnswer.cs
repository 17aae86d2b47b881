using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The status of a tool call at the time its turn continues.</summary>
public enum ToolStatus
{
    Completed,
    Failed,
    Refused,
    AwaitingApproval,
    Running,
    Unknown,
}

/// <summary>
/// The outcome of one of the assistant's tool calls. It is shown to the user and returned to the model.
/// </summary>
public sealed record ToolAnswer
{
    public required string Tool { get; init; }
    public required ToolStatus Status { get; init; }

    /// <summary>The safety gate's verdict, such as <c>ALLOW_LOGGED</c>.</summary>
    public required string Verdict { get; init; }
    public required string AuditId { get; init; }
    public Tier? Tier { get; init; }

    /// <summary>The JSON result, or null if the tool returned text or nothing.</summary>
    public JsonElement? Result { get; init; }

    /// <summary>The text result, or the reason why the call failed, is waiting or was refused.</summary>
    public string? Text { get; init; }

    /// <summary>The handle for reading the rest of a truncated result.</summary>
    public string? ContinuationHandle { get; init; }
    public Approval? Approval { get; init; }

    /// <summary>
    /// Whether the result or error of an <see cref="Jarvis.Safety.Tool.Outside"/> tool can hold untrusted text. False
    /// only if the gate found none.
    /// </summary>
    public bool IsUntrusted { get; init; } = true;

    public Verification? Verification { get; init; }

    internal CauseCode? Cause { get; init; }

    internal RunSummary? Summary { get; init; }

    /// <summary>Whether the call changed nothing, because its result already held.</summary>
    internal bool IsNeedless => Summary?.Result is RunResult.NothingToDo;

    /// <summary>Replaces the request in the report of a call that succeeded, but did less than the request says.</summary>
    internal string? Headline =>
        IsError || IsUnconfirmed || Summary?.MatchesRequest() is not false ? null : Summary.Headline;

    /// <summary>How a call that did not succeed ended, as the start of a sentence.</summary>
    internal string FailureLabel =>
        Summary?.Result switch
        {
            RunResult.PartlyDone => "Partly done",
            RunResult.Undone => "Rolled back",
            _ => "Failed",
        };

    /// <summary>The title of the job that replaces the call, or null.</summary>
    internal string? JobTitle { get; init; }

    public bool IsError => Status is ToolStatus.Failed or ToolStatus.Refused or ToolStatus.Unknown && !IsNeedless;

    /// <summary>The type from which <see cref="Result"/> was serialized, which declares the units of its numbers.</summary>
    internal Type? ResultType { get; init; }

    /// <summary>The exit code and output of a completed command. Null for other calls.</summary>
    internal ToolCommandResult? Command =>
        Status is ToolStatus.Completed ? ToolCommandResult.Parse(Result, Text) : null;

    /// <summary>False for a command that ran but ended with a non-zero exit code.</summary>
    internal bool Succeeded => Status is ToolStatus.Completed && Command?.Failure is null;

    /// <summary>The sentence that follows the report of a completed change, with a leading space. Otherwise empty.</summary>
    internal string VerificationNote =>
        Status is ToolStatus.Completed && Verification is not null ? $" {Verification.Describe()}" : "";

    /// <summary>Whether the call ran, but a read-back failed or did not show its change.</summary>
    internal bool IsUnconfirmed => Verification?.State is VerificationState.NotConfirmed;

    public static ToolAnswer FromOutcome(ToolOutcome outcome, string tool, Tier? tier)
    {
        var answer = new ToolAnswer
        {
            Tool = tool,
            Status = ToolStatus.Refused,
            Verdict = outcome.Verdict.Name,
            AuditId = outcome.AuditId,
            Tier = tier,
            Verification = outcome.Verification,
            Cause = outcome.Cause,
            Summary = outcome.Summary,
        };
        return outcome switch
        {
            ToolOutcome.Completed { Output: var output } => answer with
            {
                Status = ToolStatus.Completed,
                Result = output.IsJson ? JsonElement.Parse(output.Text) : null,
                Text = output.IsJson ? null : output.Text,
                ContinuationHandle = output.Handle,
                IsUntrusted = outcome.MayContainUntrustedText(),
            },
            ToolOutcome.Failed failed => answer with { Status = ToolStatus.Failed, Text = Explain(failed.Why) },
            ToolOutcome.Waiting waiting => answer with
            {
                Status = ToolStatus.AwaitingApproval,
                Text = outcome.Verdict.Why,
                Approval = waiting.Approval,
                Tier = waiting.Approval.Tier,
            },
            ToolOutcome.Running running => answer with { Status = ToolStatus.Running, Text = running.Progress?.Text },
            ToolOutcome.Unknown unknown => answer with { Status = ToolStatus.Unknown, Text = Explain(unknown.Why) },
            _ => answer with { Text = outcome.Verdict.Why },
        };

        string Explain(string error) => outcome.Summary?.Explain(error) ?? error;
    }
}
