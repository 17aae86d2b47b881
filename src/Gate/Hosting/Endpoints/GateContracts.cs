using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>A tool as shown to callers: its schema, its tier and whether arguments can escalate the tier.</summary>
public sealed record ToolView(
    string Name,
    string Description,
    Tier Tier,
    bool CanBeRaised,
    bool ReadsOutsideText,
    bool SnapshotFirst,
    bool HasPlan,
    double TimeoutSeconds,
    JsonElement Schema
)
{
    /// <summary>What the tool reads back after a change, or why it cannot. Null for GREEN and BLACK tools.</summary>
    public ReadBackDeclaration? ReadBack { get; init; }

    /// <summary>The lowest role that can call the tool.</summary>
    public AccountRole MinRole { get; init; }

    /// <summary>Whether only a signed-in user can request the tool, and no schedule or API key.</summary>
    public bool UserOnly { get; init; }

    /// <summary>False if the tool needs Home Assistant, cameras or SSH, and that is not set up.</summary>
    public bool Connected { get; init; }

    internal static ToolView From(Tool tool, CapabilityFilter filter) =>
        new(
            tool.Name,
            tool.Description,
            tool.Tier,
            tool.CanBeRaised,
            tool.Outside,
            tool.SnapshotFirst,
            tool.HasPlan,
            tool.Timeout.TotalSeconds,
            tool.Schema
        )
        {
            ReadBack = tool.ReadBack,
            MinRole = Enum.Parse<AccountRole>(CapabilitySource.GetMinRole(tool).ToString()),
            UserOnly = tool.UserOnly,
            Connected = filter.IsConfigured(CapabilitySource.GetIntegration(tool)),
        };
}

/// <summary>The status of a call.</summary>
public enum CallOutcome
{
    Completed,
    Failed,
    Running,
    Unknown,
    Waiting,
    Planned,
}

/// <summary>
/// The outcome of a tool call. If the result was truncated, it is returned as text with a handle to the full output.
/// </summary>
public sealed record ToolCallResponse
{
    public required CallOutcome Outcome { get; init; }

    /// <summary>The verdict code, such as <c>ALLOW_LOGGED</c>.</summary>
    public required string Verdict { get; init; }
    public required string? AuditId { get; init; }
    public JsonElement? Result { get; init; }
    public string? Handle { get; init; }

    /// <summary>The latest Proxmox task of the call.</summary>
    public string? Upid { get; init; }

    /// <summary>The name of the snapshot taken before the call. It is also set if the call then failed.</summary>
    public string? Snapshot { get; init; }

    /// <summary>Whether a read-back shows the change. A change that the read-back contradicts has the outcome <c>failed</c>.</summary>
    public Verification? Verification { get; init; }

    /// <summary>
    /// What the call did to each of several targets, or that it had nothing to do. A call that is only partly done has the
    /// outcome <c>failed</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunSummary? Summary { get; init; }

    /// <summary>The call that reverses what a partly done call changed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public UndoCall? Undo { get; init; }

    /// <summary>The audit ID of the action or job that has undone the call since.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UndoneBy { get; init; }

    /// <summary>The reason why the call failed, needs approval or has an unknown outcome.</summary>
    [JsonPropertyName("why")]
    public string? Reason { get; init; }

    /// <summary>Why the call failed or a dry run was refused, for programs. Null if the cause has no code.</summary>
    public CauseCode? Cause { get; init; }

    /// <summary>The shell commands that <c>why</c> tells the user to run on a node.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Commands { get; init; }

    /// <summary>The parts of <c>why</c>, if it is the error of one step.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunStep? Step { get; init; }

    /// <summary>The argument that caused the refusal of a dry run, in snake_case.</summary>
    public string? Argument { get; init; }
    public ApprovalView? Approval { get; init; }

    /// <summary>The progress of a running call, if the tool reports any.</summary>
    public RunProgress? Progress { get; init; }

    /// <summary>The plan of a dry run.</summary>
    public ShownPlan? Plan { get; init; }

    /// <summary>Whether the call of a dry run would wait for the approval of a second user.</summary>
    [JsonPropertyName("twoPersons")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NeedsSecondApprover { get; init; }

    /// <summary>Whether the plan of a dry run deletes or discards data.</summary>
    public bool Destructive => Plan is not null && DestructiveActions.Includes(Plan);

    /// <summary>
    /// Send this back as <c>seen</c> to bind the call to the dry run. The call is then refused if its targets have
    /// changed.
    /// </summary>
    [JsonPropertyName("seen")]
    public string? PlanDigest { get; init; }

    internal static ToolCallResponse From(ToolOutcome outcome) =>
        outcome switch
        {
            ToolOutcome.Completed(var output, var upid, var snapshot) => CreateBase(outcome, CallOutcome.Completed) with
            {
                Result = output.IsJson
                    ? JsonElement.Parse(output.Text)
                    : JsonSerializer.SerializeToElement(output.Text, GateJson.Default.String),
                Handle = output.Handle,
                Upid = upid,
                Snapshot = snapshot,
            },
            ToolOutcome.Failed(var reason, var upid, var snapshot) => CreateBase(outcome, CallOutcome.Failed) with
            {
                Reason = reason,
                Upid = upid,
                Snapshot = snapshot,
            },
            ToolOutcome.Unknown(var reason, var upid, var snapshot) => CreateBase(outcome, CallOutcome.Unknown) with
            {
                Reason = reason,
                Upid = upid,
                Snapshot = snapshot,
            },
            ToolOutcome.Waiting(var approval) => CreateBase(outcome, CallOutcome.Waiting) with
            {
                Reason = outcome.Verdict.Why,
                Approval = ApprovalView.From(approval),
            },
            ToolOutcome.Running(var progress) => CreateBase(outcome, CallOutcome.Running) with { Progress = progress },
            _ => CreateBase(outcome, CallOutcome.Running),
        };

    private static ToolCallResponse CreateBase(ToolOutcome outcome, CallOutcome status) =>
        new()
        {
            Outcome = status,
            Verdict = outcome.Verdict.Name,
            AuditId = outcome.AuditId,
            Verification = outcome.Verification,
            Summary = outcome.Summary,
            Undo = outcome.PartialUndo is { } undo ? new(undo.Tool, JsonElement.Parse(undo.Arguments)) : null,
            UndoneBy = outcome.UndoneBy,
            Cause = outcome.Cause,
            Commands = outcome.FixCommands,
            Step = outcome.Step,
        };
}

/// <summary>A running call. <c>isOwnRun</c> is true if the current caller started it.</summary>
public sealed record RunView(
    string AuditId,
    string Tool,
    string Targets,
    Tier Tier,
    string Actor,
    bool IsOwnRun,
    DateTimeOffset At,
    RunProgress? Progress
)
{
    /// <summary>The action in the imperative, such as "Start immich (111)".</summary>
    public string Title { get; init; } = "";
}

/// <summary>A pending or past approval request. <c>Reason</c> is the reason why the call needs approval.</summary>
public sealed record ApprovalView(
    string Id,
    ApprovalState State,
    string Tool,
    Tier Tier,
    [property: JsonPropertyName("why")] string VerdictReason,
    bool KeywordRequired,
    [property: JsonPropertyName("twoPersons")] bool NeedsSecondApprover,
    string Actor,
    string? Person,
    string Channel,
    ShownPlan Plan,
    [property: JsonPropertyName("seen")] string PlanDigest,
    DateTimeOffset RequestedAt,
    DateTimeOffset ExpiresAt,
    DateTimeOffset? DecidedAt,
    string? DecidedBy,
    string? Reason,
    string AuditId,
    string? Run
)
{
    /// <summary>Whether the plan deletes or discards data.</summary>
    public bool Destructive => DestructiveActions.Includes(Plan);

    /// <summary>The text of <c>why</c> without saying that approval is needed. Empty if the tier is the only reason.</summary>
    public required string BareReason { get; init; }

    /// <summary>Whether the requester took the request back. Its state is then <c>denied</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWithdrawn { get; init; }

    internal static ApprovalView From(Approval approval) =>
        new(
            approval.Id,
            approval.State,
            approval.Tool,
            approval.Tier,
            approval.Why,
            approval.KeywordRequired,
            approval.TwoPersons,
            approval.Actor,
            approval.Person,
            approval.Channel,
            approval.Plan,
            approval.Seen,
            approval.AskedAt,
            approval.ExpiresAt,
            approval.DecidedAt,
            approval.DecidedBy,
            approval.Reason,
            approval.AuditId,
            approval.Run
        )
        {
            BareReason = approval.BareReason,
            IsWithdrawn = approval.IsWithdrawn,
        };
}

/// <summary>A decision on an approval request. <c>args</c> replaces the requested arguments.</summary>
public sealed record DecisionRequest
{
    /// <summary><c>approve</c> or <c>deny</c>.</summary>
    public required string Decision { get; init; }
    public string? Keyword { get; init; }

    /// <summary>The response to this request's passkey challenge, instead of the keyword. Requires <c>seen</c>.</summary>
    public PasskeyResponse? Passkey { get; init; }

    /// <summary>The value that the plan's <c>asksForSecret</c> asks for, such as a storage's password. It is not stored.</summary>
    public string? Secret { get; init; }

    /// <summary>Whether the consent in the plan's <c>asksForFileConsent</c> applies always.</summary>
    public bool? Always { get; init; }
    public string? Reason { get; init; }

    /// <summary>The digest of the plan that the user reviewed.</summary>
    public string? Seen { get; init; }
    public JsonElement? Args { get; init; }

    // Records print their members by default, and the keyword must never be logged.
    public override string ToString() => nameof(DecisionRequest);
}

/// <summary>Whether a hosted model or an API key may always read file content. False also ends its shorter consents.</summary>
public sealed record FileConsentSetting
{
    public required bool Always { get; init; }
}

/// <summary>The state of the kill switch, and the user who last changed it.</summary>
public sealed record KillSwitchView(bool Active, string? By, DateTimeOffset? At);

public sealed record KillSwitchRequest
{
    public required bool Active { get; init; }
}

/// <summary>A row of the audit log. <c>Text</c> is its JSON payload, or null if that was deleted.</summary>
public sealed record AuditRowView(
    long Seq,
    string Id,
    AuditPart Part,
    DateTimeOffset At,
    string Kind,
    string Actor,
    string Channel,
    string Tool,
    Tier Tier,
    string Verdict,
    string Digest,
    string? Text
);

/// <summary>A page of audit rows, newest first. Pass <c>Next</c> as <c>before</c> to get the next page.</summary>
public sealed record AuditPage(IReadOnlyList<AuditRowView> Items, long? Next);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(ExportRequest))]
[JsonSerializable(typeof(IReadOnlyList<ToolView>))]
[JsonSerializable(typeof(ToolCallResponse))]
[JsonSerializable(typeof(IReadOnlyList<RunView>))]
[JsonSerializable(typeof(IReadOnlyList<ApprovalView>))]
[JsonSerializable(typeof(ApprovalView))]
[JsonSerializable(typeof(DecisionRequest))]
[JsonSerializable(typeof(FileConsentSetting))]
[JsonSerializable(typeof(KillSwitchView))]
[JsonSerializable(typeof(KillSwitchRequest))]
[JsonSerializable(typeof(AuditPage))]
[JsonSerializable(typeof(AuditActionPage))]
[JsonSerializable(typeof(AuditRowView))]
[JsonSerializable(typeof(AuditExportEnd))]
[JsonSerializable(typeof(PassphraseView))]
[JsonSerializable(typeof(PassphraseRequest))]
[JsonSerializable(typeof(IReadOnlyList<BreakGlassView>))]
[JsonSerializable(typeof(BreakGlassRequest))]
[JsonSerializable(typeof(IReadOnlyList<ApiKeyView>))]
[JsonSerializable(typeof(NewApiKey))]
[JsonSerializable(typeof(ApiKeyRequest))]
[JsonSerializable(typeof(ApiKeyPermissions))]
[JsonSerializable(typeof(PolicyView))]
[JsonSerializable(typeof(ConfigurationWarningsView))]
[JsonSerializable(typeof(ScopePreview))]
[JsonSerializable(typeof(Policy))]
[JsonSerializable(typeof(AuditVerification))]
[JsonSerializable(typeof(ApprovalEventData))]
[JsonSerializable(typeof(string))]
internal sealed partial class GateJson : JsonSerializerContext;
