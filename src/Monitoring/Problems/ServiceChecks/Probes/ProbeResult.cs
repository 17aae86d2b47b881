namespace Jarvis.Monitoring.Problems;

/// <summary>The result of one run. All users and models can read the message, so it holds no address and no response text.</summary>
internal sealed record ProbeResult(ServiceCheckStatus Status, string Message)
{
    public double? DurationMs { get; init; }
    public DateTimeOffset? CertificateExpiresAt { get; init; }

    public static ProbeResult Pass(string message) => new(ServiceCheckStatus.Passing, message);

    public static ProbeResult Fail(string message) => new(ServiceCheckStatus.Failing, message);

    public static ProbeResult Unknown(string message) => new(ServiceCheckStatus.Unknown, message);
}

/// <summary>Jarvis cannot run the check. The message becomes that of an unknown result.</summary>
internal sealed class ProbeUnavailableException(string message) : Exception(message);
