using System.Text.Json.Serialization;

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

    /// <summary>A task's ID is for a link to its log, and is never shown as text.</summary>
    internal bool IsTaskId => Value.StartsWith("UPID:", StringComparison.Ordinal);

    /// <summary>Whether this is a fact to show, rather than advice or a link.</summary>
    internal bool IsFact => !IsTaskId && Label is not AdviceLabel;

    internal static string? FindTaskId(IEnumerable<Evidence> evidence) =>
        evidence.FirstOrDefault(item => item.IsTaskId)?.Value;
}
