using System.Text.Json.Serialization;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Storage;

namespace Jarvis.Server.Monitoring.Incidents;

/// <summary>An alert that needs action, with its diagnosis and remediation attempts.</summary>
public sealed record Incident : IProjectedEntry<Incident>, IAcknowledgeable
{
    /// <summary>
    /// A unique ID of 1 to 64 characters that is never reused. It is the <c>correlation</c> of all the incident's
    /// events.
    /// </summary>
    public required string Id { get; init; }
    public required IncidentState State { get; init; }

    /// <summary>The kind of problem, such as <c>guest-crashed</c>.</summary>
    public required string Kind { get; init; }
    public required string Cluster { get; init; }
    public required string Target { get; init; }
    public string? Node { get; init; }
    public required string Name { get; init; }
    public required AlertSeverity Severity { get; init; }
    public required string Summary { get; init; }

    /// <summary>The ID of the primary alert, followed by those of related alerts.</summary>
    public required IReadOnlyList<string> Alerts { get; init; }
    public required DateTimeOffset OpenedAt { get; init; }
    public DateTimeOffset? ResolvedAt { get; init; }

    /// <summary>The summary of the warning that remained when the incident ended. The problem is then still open.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RemainingWarning { get; init; }
    public string? AcknowledgedBy { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AcknowledgeReason { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }

    /// <summary>Null if the autonomy level set the silence.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SilencedBy { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SilenceReason { get; init; }

    /// <summary>The silence was set by the autonomy level, not by a user. It ends when an operator is needed.</summary>
    public bool Quiet { get; init; }

    /// <summary>The facts collected by the monitor, without a language model.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>The cause keys that the alert had when the evidence was collected. Missing in data formats 1 to 3.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? CauseKeys { get; init; }

    /// <summary>Whether the guest agent responded before the problem. Null before the diagnosis, and in data formats 1 and 2.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? HadGuestAgent { get; init; }

    /// <summary>The cause that the diagnosis found without a language model.</summary>
    public string? LikelyCause { get; init; }

    /// <summary>What to do about the likely cause.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NextStep { get; init; }

    /// <summary>
    /// The cause and confidence from a language model's investigation. It is always labeled as model output.
    /// </summary>
    public string? ModelCause { get; init; }
    public string? Runbook { get; init; }

    /// <summary>The tool call that awaits approval or was run.</summary>
    public ProposedCall? Proposal { get; init; }

    /// <summary>Alternative tool calls that users can run under their own account.</summary>
    /// <remarks>Incidents stored by older releases lack this field, which then deserializes as null.</remarks>
    public IReadOnlyList<ProposedCall> Offers
    {
        get => field ?? [];
        init;
    } = [];

    /// <summary>The ID of the pending approval, once a user has opened the proposal.</summary>
    public string? Approval { get; init; }

    /// <summary>The reason why no fix is running. The monitor rechecks it periodically.</summary>
    public string? Blocked { get; init; }

    /// <summary>Why the incident was last escalated. Missing in data formats 1 to 3.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EscalationReason? EscalationReason { get; init; }
    public IReadOnlyList<RemediationAttempt> Attempts { get; init; } = [];

    /// <summary>The ID of the problem. Missing in data formats 1 and 2.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ProblemId { get; init; }

    [JsonIgnore]
    public bool IsOpen => ResolvedAt is null;

    internal string ProblemKey => ProblemId ?? (Alerts is [var first, ..] ? first : Id);

    internal bool IsEscalatedWithoutFix =>
        State is IncidentState.Escalated
        && (
            EscalationReason is { } reason
                ? reason is Incidents.EscalationReason.NoFix
                : LegacyAlertReader.MeansNoFix(Blocked)
        );

    Incident IProjectedEntry<Incident>.WithoutDiagnosis() =>
        this with
        {
            Evidence = [],
            CauseKeys = null,
            LikelyCause = null,
            NextStep = null,
            ModelCause = null,
            Proposal = null,
            Offers = [],
            Approval = null,
            Blocked = null,
            EscalationReason = null,
        };

    /// <summary>Drops evidence first, then alternative calls, then the causes, related alerts and oldest attempts.</summary>
    public Incident? Shrink()
    {
        if (Evidence.Count > 0)
        {
            return this with { Evidence = [.. Evidence.Take(Evidence.Count / 2)] };
        }

        if (Offers.Count > 0)
        {
            return this with { Offers = [.. Offers.Take(Offers.Count / 2)] };
        }

        if (LikelyCause is not null || ModelCause is not null)
        {
            return this with { LikelyCause = null, NextStep = null, ModelCause = null };
        }

        if (CauseKeys is not null)
        {
            return this with { CauseKeys = null };
        }

        if (Alerts.Count > 1)
        {
            return this with { Alerts = [.. Alerts.Take((Alerts.Count + 1) / 2)] };
        }

        return Attempts.Count > 1 ? this with { Attempts = [.. Attempts.TakeLast(Attempts.Count / 2)] } : null;
    }

    DateTimeOffset IProjectedEntry<Incident>.GetOpenedAt() => OpenedAt;
}

[JsonConverter(typeof(CamelCaseEnumConverter<IncidentState>))]
public enum IncidentState
{
    Open,
    Diagnosing,
    Proposed,
    Acting,
    Verifying,
    Resolved,
    Escalated,
}

[JsonConverter(typeof(CamelCaseEnumConverter<EscalationReason>))]
public enum EscalationReason
{
    /// <summary>No runbook applies.</summary>
    NoFix,

    /// <summary>A user rejected the proposed fix.</summary>
    Declined,

    /// <summary>Automatic fixes were stopped, for example by a guardrail or after a failed attempt.</summary>
    Stopped,
}

/// <summary>A tool call with its JSON arguments and a description in the imperative.</summary>
public sealed record ProposedCall(string Tool, string Arguments, string Description);

/// <summary>One run of a runbook for an incident. The audit ID identifies the tool call and its result.</summary>
public sealed record RemediationAttempt(DateTimeOffset At, string Runbook, string? AuditId, string? Outcome)
{
    /// <summary>The outcome of a call that is known to have completed. Stored, so it must not change.</summary>
    internal const string Completed = "done";

    /// <summary>
    /// The idempotency key of the call. Sending it again returns the earlier call instead of repeating it.
    /// </summary>
    public string? Key { get; init; }
    public DateTimeOffset? EndedAt { get; init; }
}
