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
);
