namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>
/// An observed value (<c>Seen</c>) with its label (<c>What</c>) and its threshold or expected value (<c>Limit</c>),
/// formatted for display.
/// </summary>
public sealed record Evidence(string What, string Seen, string? Limit = null, DateTimeOffset? At = null);
