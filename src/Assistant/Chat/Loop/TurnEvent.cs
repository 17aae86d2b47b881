using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>An event in the stream of a chat run.</summary>
[JsonDerivedType(typeof(Begun), "begun")]
[JsonDerivedType(typeof(Routed), "routed")]
[JsonDerivedType(typeof(Token), "token")]
[JsonDerivedType(typeof(ToolStarted), "toolStarted")]
[JsonDerivedType(typeof(ToolProgress), "toolProgress")]
[JsonDerivedType(typeof(ToolFinished), "toolFinished")]
[JsonDerivedType(typeof(ApprovalNeeded), "approvalNeeded")]
[JsonDerivedType(typeof(Proposed), "proposed")]
[JsonDerivedType(typeof(Suggested), "suggested")]
[JsonDerivedType(typeof(Presented), "presented")]
[JsonDerivedType(typeof(Unproven), "unproven")]
[JsonDerivedType(typeof(Usage), "usage")]
[JsonDerivedType(typeof(Timing), "timing")]
[JsonDerivedType(typeof(Finished), "finished")]
[JsonDerivedType(typeof(Failed), "failed")]
public abstract record TurnEvent
{
    private TurnEvent() { }

    /// <summary>The run has started in this conversation.</summary>
    public sealed record Begun(string SessionId) : TurnEvent;

    /// <summary>The provider and model that answer from here on, and why they were selected.</summary>
    /// <param name="Provider">The provider's name.</param>
    /// <param name="Model">Null for the built-in assistant.</param>
    /// <param name="Reasons">All reasons for the selection.</param>
    /// <param name="ProviderErrors">The reasons that say why another provider failed or was skipped.</param>
    public sealed record Routed(
        string Provider,
        string? Model,
        IReadOnlyList<string> Reasons,
        IReadOnlyList<string> ProviderErrors
    ) : TurnEvent;

    public sealed record Token(string Text) : TurnEvent;

    public sealed record ToolStarted(string CallId, string Tool, JsonElement Args, Tier? Tier) : TurnEvent;

    /// <summary>The progress of a call. The share is from 0 to 1, or null if unknown.</summary>
    public sealed record ToolProgress(string CallId, string Text, double? Share) : TurnEvent;

    public sealed record ToolFinished(
        string CallId,
        string Tool,
        ToolStatus Status,
        string Verdict,
        bool IsError,
        string? Summary,
        string AuditId,
        double Milliseconds,
        VerificationState? Verification = null,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] RunResult? Result = null,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] CauseCode? Cause = null
    ) : TurnEvent;

    public sealed record ApprovalNeeded(
        string CallId,
        string ApprovalId,
        string Tool,
        Tier Tier,
        bool KeywordRequired,
        string Summary,
        DateTimeOffset ExpiresAt
    ) : TurnEvent;

    /// <summary>An action that was not requested explicitly enough to run. See <see cref="ChatProposal"/>.</summary>
    public sealed record Proposed(string Tool, JsonElement Args, string? DialogTitle = null) : TurnEvent;

    /// <summary>The buttons to show below the answer.</summary>
    public sealed record Suggested(IReadOnlyList<ChatChoice> Choices) : TurnEvent;

    /// <summary>The results of reads, which replace their text in the answer.</summary>
    public sealed record Presented(IReadOnlyList<ResultView> Results) : TurnEvent;

    /// <summary>The answer claims an action that no completed tool call confirms.</summary>
    public sealed record Unproven(string Sentence) : TurnEvent;

    /// <summary>
    /// The tokens and the cost of the answer so far, and the remaining budget. Amounts are in millionths of a US
    /// dollar.
    /// </summary>
    public sealed record Usage(long InputTokens, long OutputTokens, long CostMicros, long? LeftMicros) : TurnEvent;

    /// <summary>
    /// Milliseconds from the start of the answer to its first token (null if it has no text) and to its end.
    /// </summary>
    public sealed record Timing(double? FirstWords, double Whole) : TurnEvent;

    public sealed record Finished(string Reason) : TurnEvent;

    public sealed record Failed(string Code, string Message) : TurnEvent;
}
