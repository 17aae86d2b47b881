namespace Jarvis.Proxmox;

/// <summary>
/// A completed request. <paramref name="Path"/> is the template, such as <c>/nodes/{node}/status</c>.
/// <paramref name="Status"/> is 0 if there was no response. <paramref name="Bytes"/> is the size after decompression.
/// </summary>
public readonly record struct FinishedCall(
    string Method,
    string Path,
    Uri Endpoint,
    int Status,
    TimeSpan Duration,
    long Bytes,
    ProxmoxFailure? Failure
);

/// <summary>Statistics of the client's requests in the last minute.</summary>
public sealed record CallStatistics
{
    public required int Calls { get; init; }

    public required int Failures { get; init; }

    public required long Bytes { get; init; }

    public required TimeSpan AnswerTime { get; init; }

    /// <summary>Statistics per method and path template, busiest first.</summary>
    public required IReadOnlyList<PathStatistics> Paths { get; init; }

    /// <summary>Statistics per configured endpoint, in order.</summary>
    public required IReadOnlyList<EndpointStatistics> Endpoints { get; init; }
}

public sealed record PathStatistics(
    string Method,
    string Path,
    int Calls,
    int Failures,
    long Bytes,
    TimeSpan MeanAnswerTime,
    TimeSpan MaxAnswerTime
);

/// <summary>
/// Statistics of one endpoint. <paramref name="CoolsUntil"/> is the end of its cooldown after a failure, or null if it
/// is healthy.
/// </summary>
public sealed record EndpointStatistics(
    Uri Endpoint,
    bool InUse,
    DateTimeOffset? CoolsUntil,
    int Calls,
    int Failures,
    long Bytes,
    TimeSpan MeanAnswerTime
);
