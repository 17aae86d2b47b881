using System.Text.Json.Serialization;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>A running or finished investigation. Its text comes from logs and a model, so it is untrusted.</summary>
public sealed record InvestigationResult
{
    public required InvestigationState State { get; init; }
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>The user who started the investigation, or null if it started automatically.</summary>
    public string? StartedBy { get; init; }

    /// <summary>The diagnosis without a model. Null until it is complete, or if it failed.</summary>
    public DiagnosisResult? Diagnosis { get; init; }
    public required IReadOnlyList<EarlierIncident> EarlierIncidents { get; init; }
    public required IReadOnlyList<InvestigationStep> Steps { get; init; }

    /// <summary>The model's report. Null until it is complete, or for the reason in <see cref="Note"/>.</summary>
    public InvestigationReport? Report { get; init; }

    /// <summary>The name of the model provider, or null if no model was used.</summary>
    public string? Provider { get; init; }

    /// <summary>The cost in microdollars. Null if no model was used, and for viewers.</summary>
    [Unit(UnitKind.Microdollars)]
    public long? CostMicros { get; init; }

    /// <summary>Why there is no report, or which limit ended the investigation early.</summary>
    public string? Note { get; init; }

    internal ReportReaders Readers { get; init; } = ReportReaders.Everyone;

    /// <summary>Removes what the reader may not see. Any text of a model can repeat what it has read, also a call's name.</summary>
    /// <param name="reader">Null for a reader who is not a signed-in user.</param>
    internal InvestigationResult LimitTo(Caller? reader)
    {
        var result = reader?.Role >= Role.Operator ? this : this with { CostMicros = null };
        return Readers.Include(reader)
            ? result
            : result with
            {
                Report = null,
                Steps = [],
                Note = Readers.DescribeRestriction(),
            };
    }
}

[JsonConverter(typeof(CamelCaseEnumConverter<InvestigationState>))]
public enum InvestigationState
{
    Running,
    Completed,
    Failed,
}

/// <summary>One read. <c>Source</c> is the ID by which claims cite its result, such as <c>S3</c>.</summary>
public sealed record InvestigationStep(
    string Name,
    string? Arguments,
    InvestigationStepState State,
    string? Source = null,
    string? Error = null
);

[JsonConverter(typeof(CamelCaseEnumConverter<InvestigationStepState>))]
public enum InvestigationStepState
{
    Running,
    Completed,
    Failed,
    Refused,
}

/// <summary>An earlier incident of the same target or kind. <c>Fixes</c> lists each attempt with its outcome.</summary>
public sealed record EarlierIncident(
    string Id,
    string Summary,
    DateTimeOffset OpenedAt,
    DateTimeOffset? ResolvedAt,
    string? Cause,
    IReadOnlyList<string> Fixes
);

/// <summary>A model's conclusion, after the server has checked its quotations.</summary>
/// <param name="Cause">Null if the model found no cause.</param>
/// <param name="Confidence">The model's confidence, lowered if claims could not be verified.</param>
/// <param name="Claims">The statements that support the cause.</param>
/// <param name="NextStep">The model's advice.</param>
/// <param name="Fixes">Proposed calls, which only a user can run. Their descriptions come from the safety gate.</param>
public sealed record InvestigationReport(
    string? Cause,
    InvestigationConfidence Confidence,
    IReadOnlyList<InvestigationClaim> Claims,
    string? NextStep,
    IReadOnlyList<ProposedCall> Fixes
);

[JsonConverter(typeof(CamelCaseEnumConverter<InvestigationConfidence>))]
public enum InvestigationConfidence
{
    Low,
    Medium,
    High,
}

/// <param name="Text">The model's statement.</param>
/// <param name="Status">Whether the quotation occurs in the cited source.</param>
/// <param name="Source">The ID of the cited source, if that source exists.</param>
/// <param name="Quote">The source's own lines if the claim is verified, otherwise the model's text.</param>
public sealed record InvestigationClaim(string Text, ClaimStatus Status, string? Source, string? Quote);

[JsonConverter(typeof(CamelCaseEnumConverter<ClaimStatus>))]
public enum ClaimStatus
{
    /// <summary>The claim quotes nothing, or cites no source that was read.</summary>
    NoSource,
    QuoteNotFound,
    Verified,
}
