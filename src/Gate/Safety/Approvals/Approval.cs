namespace Jarvis.Safety;

public enum ApprovalState
{
    Requested,
    Approved,
    Denied,
    Consumed,
    Expired,
    Unknown,
}

/// <summary>An approval request for one tool call. It is requested, approved or denied, and can be used once.</summary>
/// <remarks><see cref="ApprovalValidator"/> checks an approval before it is granted and before it is used.</remarks>
public sealed record Approval
{
    internal const string GateName = "gate";

    public required string Id { get; init; }
    public required ApprovalState State { get; init; }

    /// <summary>
    /// The source of the approval. Any value other than <see cref="Consent.Approval"/> was given in advance and is
    /// stored only as a record.
    /// </summary>
    public required Consent Consent { get; init; }
    public required string Tool { get; init; }
    public required Tier Tier { get; init; }

    /// <summary>The gate's verdict. <c>NEEDS_FACTOR</c> requires the approval passphrase.</summary>
    public required VerdictCode Verdict { get; init; }

    /// <summary>The reason why the call needs approval.</summary>
    public required string Why { get; init; }

    /// <inheritdoc cref="Safety.Verdict.BareReason"/>
    public string BareReason
    {
        get => field ?? Why;
        init;
    }

    /// <summary>
    /// Whether the two-person rule applies: the user who requested or edited the call cannot approve it.
    /// </summary>
    public required bool TwoPersons { get; init; }
    public required string Actor { get; init; }
    public required string? Person { get; init; }
    public required string Channel { get; init; }
    public required string Conversation { get; init; }
    public required ShownPlan Plan { get; init; }

    /// <summary>The digest of the plan. The approver sends it back to identify the plan they reviewed.</summary>
    public required string Seen { get; init; }
    public required DateTimeOffset AskedAt { get; init; }
    public required DateTimeOffset ExpiresAt { get; init; }
    public DateTimeOffset? DecidedAt { get; init; }

    /// <summary>
    /// The user who approved or denied the request. While it is pending, the user who last edited it.
    /// </summary>
    public string? DecidedBy { get; init; }
    public string? Reason { get; init; }

    /// <summary>Whether the requester or Jarvis withdrew the request. Its state is then <see cref="ApprovalState.Denied"/>.</summary>
    public bool IsWithdrawn { get; init; }

    /// <summary>Whether it was a model that withdrew the request, and not its user.</summary>
    public bool IsReplaced { get; init; }

    /// <summary>Whether a user approved the request, but the gate then refused the call.</summary>
    public bool IsRefusedByGate => State is ApprovalState.Denied && DecidedBy == GateName;

    /// <summary>The audit ID of the call that requested approval.</summary>
    public required string AuditId { get; init; }

    /// <summary>The audit ID of the run that used the approval.</summary>
    public string? Run { get; init; }

    public bool KeywordRequired => Verdict == VerdictCode.NeedsFactor;

    /// <summary>Whether the call is a read that waits only for the consent to read file content.</summary>
    public bool IsOnlyFileConsent => Plan.AsksForFileConsent is { IsOnlyReason: true };

    /// <summary>The chat service in which the request has just been decided. Only the audit log stores it.</summary>
    internal string? ApprovedVia { get; init; }

    internal string Arguments { get; init; } = "";
    internal string Digest { get; init; } = "";
    internal string Policy { get; init; } = "";

    /// <summary>The serialized <see cref="ApprovalBasis"/>. Empty for an approval that was given in advance.</summary>
    internal string Basis { get; init; } = "";
    internal string Caller { get; init; } = "";
    internal string Targets { get; init; } = "";

    /// <summary>Returns <see cref="Plan"/> with what depends on files that the requester may not read. Only for users.</summary>
    public ShownPlan GetApproverPlan() =>
        Plan.AsksForFileConsent is null ? Plan : ApprovalBasis.Read(Basis)?.ApproverPlan ?? Plan;
}
