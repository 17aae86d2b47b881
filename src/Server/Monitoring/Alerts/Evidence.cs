using System.Text.Json.Serialization;

namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>
/// An observed value (<c>Value</c>) with its label (<c>Label</c>) and its threshold or expected value (<c>Expected</c>),
/// formatted for display.
/// </summary>
public sealed record Evidence([property: JsonPropertyName("what")] string Label, [property: JsonPropertyName("seen")] string Value, [property: JsonPropertyName("limit")] string? Expected = null, DateTimeOffset? At = null);
