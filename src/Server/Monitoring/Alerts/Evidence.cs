namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>
/// An observed value (<c>Seen</c>) with its label (<c>What</c>) and its threshold or expected value (<c>Limit</c>),
/// formatted for display.
/// </summary>
public sealed record Evidence(string What, string Seen, string? Limit = null, DateTimeOffset? At = null)
{
    /// <summary>
    /// The label of evidence that distinguishes a crash from a shutdown inside the guest. Stored in alerts, so it must
    /// not change.
    /// </summary>
    internal const string ProofOfCrash = "proof of a crash";

    /// <summary>
    /// The label of evidence that the guest agent responded before the problem. Stored in incidents, so it must not
    /// change.
    /// </summary>
    internal const string Agent = "guest agent";
}
