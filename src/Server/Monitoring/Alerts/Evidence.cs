using System.Text.Json.Serialization;
using Jarvis.Server.Clusters.KnownErrors;

namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>
/// An observed value (<c>seen</c>) with its label (<c>what</c>) and its threshold or expected value (<c>limit</c>),
/// formatted for display.
/// </summary>
public sealed record Evidence(
    [property: JsonPropertyName("what")] string Label,
    [property: JsonPropertyName("seen")] string Value,
    [property: JsonPropertyName("limit")] string? Expected = null,
    DateTimeOffset? At = null
)
{
    /// <summary>Its value replaces the general advice for the alert's kind.</summary>
    internal const string AdviceLabel = "what to do";

    /// <summary>Its value lists the ways to free space that fit a storage's content.</summary>
    internal const string FreeSpaceLabel = "to free space";

    /// <summary>Its value is the cause, from the catalog of known errors.</summary>
    internal const string CauseLabel = "cause";

    /// <summary>Its value is an event of the same target from shortly before the alert.</summary>
    internal const string EventLabel = "event";

    /// <summary>A task's ID is for a link to its log, and is never shown as text.</summary>
    internal bool IsTaskId => Value.StartsWith("UPID:", StringComparison.Ordinal);

    /// <summary>Whether this is a fact to show, rather than a cause, advice or a link.</summary>
    internal bool IsFact => !IsTaskId && Label is not (AdviceLabel or CauseLabel);

    /// <summary>Returns the cause and the advice as plain text. Empty if the catalog had no match.</summary>
    internal static Evidence[] FromExplanation(ErrorExplanation? explanation) =>
        explanation is { Cause: { } cause, NextStep: { } nextStep }
            ? [new(CauseLabel, cause.Replace('`', '"')), new(AdviceLabel, nextStep.Replace('`', '"'))]
            : [];

    internal static string? FindCause(IEnumerable<Evidence> evidence) =>
        evidence.FirstOrDefault(item => item.Label is CauseLabel)?.Value;

    internal static string? FindTaskId(IEnumerable<Evidence> evidence) =>
        evidence.FirstOrDefault(item => item.IsTaskId)?.Value;
}
