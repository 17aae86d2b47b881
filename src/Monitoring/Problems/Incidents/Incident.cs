using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The diagnosis and fix of a problem, for one failing thing. It shows the kind, target, name and summary of its alert,
/// and keeps the last ones when that alert has ended.
/// </summary>
public sealed record Incident : IProjectedEntry<Incident>, IProblemSubject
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

    /// <inheritdoc cref="Alert.Item"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Item { get; init; }
    public required string Name { get; init; }

    /// <summary>The highest severity that its alert has had.</summary>
    public required AlertSeverity Severity { get; init; }
    public required string Summary { get; init; }

    /// <summary>Where its texts refer to guests. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IncidentMentions? Mentions { get; init; }

    /// <summary>The ID of the primary alert, followed by those of related alerts.</summary>
    public required IReadOnlyList<string> Alerts { get; init; }
    public required DateTimeOffset OpenedAt { get; init; }
    public DateTimeOffset? ResolvedAt { get; init; }

    /// <summary>The summary of the warning that remained when the incident ended. The problem is then still open.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RemainingWarning { get; init; }

    /// <summary>The incident ended without a recovery. See <see cref="Alert.ClosedReason"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsClosed { get; init; }

    /// <summary>The incident was waiting for an operator when it ended, so an earlier fix did not end it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOutlastedFix { get; init; }

    /// <summary>A fix was proposed or the incident was escalated, which ends a silence that the autonomy level set.</summary>
    public bool HasNeededOperator { get; init; }

    /// <summary>The facts that the diagnosis and the runbook added to the evidence of the primary alert.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>Whether the guest agent responded before the problem. Null before the diagnosis.</summary>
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
    public IReadOnlyList<ProposedCall> Offers { get; init; } = [];

    /// <summary>The ID of the pending approval, once a user has opened the proposal.</summary>
    public string? Approval { get; init; }

    /// <summary>The reason why no fix is running. The monitor rechecks it periodically.</summary>
    public string? Blocked { get; init; }

    /// <summary>The parts of <see cref="Blocked"/>, if it contains advice.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ReasonPart>? BlockedParts { get; init; }

    /// <summary>Why the incident was last escalated.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EscalationReason? EscalationReason { get; init; }
    public IReadOnlyList<RemediationAttempt> Attempts { get; init; } = [];

    /// <summary>The ID of the problem. By default, the primary alert has begun it.</summary>
    public string ProblemId
    {
        get => field ?? Alerts[0];
        init;
    }

    [JsonIgnore]
    public bool IsOpen => ResolvedAt is null;

    internal LiveText LiveSummary
    {
        get => new(Summary, Mentions?.Summary);
        init
        {
            Summary = value.Text;
            Mentions = value.Mentions is null ? null : (Mentions ?? new()) with { Summary = value.Mentions };
        }
    }

    /// <inheritdoc cref="IProblemSubject.IsOfEarlierGuest"/>
    internal bool IsOfEarlierGuest { get; init; }

    bool IProblemSubject.IsOfEarlierGuest => IsOfEarlierGuest;

    /// <summary>Whether a fix changed something and ran to its end, and the target then recovered.</summary>
    internal bool IsFixed =>
        State is IncidentState.Resolved
        && !IsClosed
        && !HasOutlastedFix
        && Attempts is [.., { HasCompleted: true } last]
        && Attempts.Any(a => a.Runbook == last.Runbook && a.Outcome is RemediationAttempt.Completed);

    internal bool IsEscalatedWithoutFix =>
        State is IncidentState.Escalated && EscalationReason is Problems.EscalationReason.NoFix;

    /// <summary>Returns the evidence of the primary alert, which is null if it has expired, and then the incident's.</summary>
    internal IReadOnlyList<Evidence> GetAllEvidence(Alert? alert) => [.. alert?.Evidence ?? [], .. Evidence];

    /// <summary>Returns the end of an alert's silence, unless the autonomy level set it and an operator is needed.</summary>
    internal DateTimeOffset? GetSilenceEnd(Alert alert) =>
        alert.SilencedBy is null && HasNeededOperator ? null : alert.SilencedUntil;

    /// <summary>Returns <see cref="Blocked"/> without the advice that the reader gets elsewhere.</summary>
    internal string? DescribeBlocked(Func<string, bool> isShownElsewhere) =>
        BlockedParts is null
            ? Blocked
            : ReasonPart.Join(BlockedParts.Where(part => !(part.IsAdvice && isShownElsewhere(part.Text))));

    Incident IProjectedEntry<Incident>.WithoutDiagnosis() =>
        this with
        {
            Evidence = [],
            LikelyCause = null,
            NextStep = null,
            ModelCause = null,
            Proposal = null,
            Offers = [],
            Approval = null,
            Blocked = null,
            BlockedParts = null,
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

        if (LikelyCause is not null || ModelCause is not null || BlockedParts is not null)
        {
            return this with { LikelyCause = null, NextStep = null, ModelCause = null, BlockedParts = null };
        }

        if (Alerts.Count > 1)
        {
            return this with { Alerts = [.. Alerts.Take((Alerts.Count + 1) / 2)] };
        }

        return Attempts.Count > 1 ? this with { Attempts = [.. Attempts.TakeLast(Attempts.Count / 2)] } : null;
    }

    DateTimeOffset IProjectedEntry<Incident>.GetOpenedAt() => OpenedAt;

    Incident IProjectedEntry<Incident>.Render(GuestResolver guests)
    {
        var vmid = ResourceRef.Parse(Target).Vmid;
        return IncidentMentions.Map(this, text => text.Render(guests)) with
        {
            Name = guests.RenderName(Target, Name),
            Node = IsOpen ? guests.Find(vmid)?.Node ?? Node : Node,
            Evidence = Evidence.Render(item => item.Render(guests)),
            IsOfEarlierGuest = !IsOpen && guests.IsReplaced(vmid),
        };
    }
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

/// <summary>One run of a runbook for an incident. The audit ID identifies the tool call and its result.</summary>
public sealed record RemediationAttempt(DateTimeOffset At, string Runbook, string? AuditId, string? Outcome)
{
    /// <summary>The outcome of a call that is known to have completed. Stored, so it must not change.</summary>
    internal const string Completed = "done";

    /// <summary>The outcome of a call that has completed without a change. Stored, so it must not change.</summary>
    internal const string NothingToDo = "nothing to do";

    /// <summary>
    /// The idempotency key of the call. Sending it again returns the earlier call instead of repeating it.
    /// </summary>
    public string? Key { get; init; }
    public DateTimeOffset? EndedAt { get; init; }

    internal bool HasCompleted => Outcome is Completed or NothingToDo;
}
