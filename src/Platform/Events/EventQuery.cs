using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

/// <summary>A filter for events, which are returned newest first. Unset properties match all events.</summary>
public sealed record EventQuery
{
    public const int MaxLimit = 1000;

    /// <summary>Ends the type of an event that repeats a record in the current data format. Users see it only by type.</summary>
    internal const string ConvertedSuffix = ".converted";

    /// <summary>Matches only lower IDs. This is the cursor returned with the previous page.</summary>
    public long? Before { get; init; }

    /// <summary>Matches only higher IDs.</summary>
    public long? After { get; init; }

    /// <summary>The page size, clamped to the range from 1 to <see cref="MaxLimit"/>.</summary>
    public int Limit { get; init; } = 100;

    /// <summary>A full type or a dotted prefix: <c>guest</c> matches <c>guest.stopped</c>.</summary>
    public string? Type { get; init; }
    public Severity? MinSeverity { get; init; }
    public Source? Source { get; init; }
    public string? Cluster { get; init; }

    /// <summary>
    /// When filtering by cluster, also matches events that belong to no cluster, such as sign-ins. That includes the
    /// events of UPSes and backup servers, whose keys start with an underscore.
    /// </summary>
    public bool IncludeServerEvents { get; init; }
    public string? Node { get; init; }
    public string? Target { get; init; }
    public string? Correlation { get; init; }
    public DateTimeOffset? From { get; init; }
    public DateTimeOffset? To { get; init; }

    /// <summary>The reader that the events are for. Null, for the server's own use, matches all events.</summary>
    public EventAudience? Audience { get; init; }
}

/// <summary>
/// A page of events, newest first. <c>Next</c> is the <see cref="EventQuery.Before"/> value for the next page, or null
/// on the last page. The page accounts for all events up to the ID <c>Newest</c>, which is independent of the filter.
/// </summary>
public sealed record EventPage(IReadOnlyList<EventRow> Items, long? Next, long Newest);

/// <summary>The result of verifying the hash chain.</summary>
public sealed record VerifyResult
{
    public required bool Ok { get; init; }

    /// <summary>The number of verified rows.</summary>
    public required long Rows { get; init; }

    /// <summary>The number of rows whose text was deleted. These rows can still be verified.</summary>
    public required long DeletedTexts { get; init; }

    /// <summary>The last id that retention removed; 0 if none.</summary>
    public required long RemovedThrough { get; init; }

    /// <summary>The first row at which the chain breaks, if it does.</summary>
    public long? BrokenAt { get; init; }

    /// <summary>A description of the problem.</summary>
    public string? Reason { get; init; }
}

/// <summary>The status of the event log.</summary>
public sealed record EventLogHealth
{
    public required bool Available { get; init; }

    /// <summary>
    /// Why the log is unavailable, or the damage that was found at startup; null if the log is healthy.
    /// </summary>
    public required string? Error { get; init; }
    public required int Queued { get; init; }

    /// <summary>The number of events that were rejected or lost since startup.</summary>
    public required long Lost { get; init; }

    /// <summary>Bytes written to disk since midnight UTC, including write-ahead log checkpoints.</summary>
    public required long BytesWrittenToday { get; init; }
    public required long LastId { get; init; }
}

/// <summary>The event log cannot be written or read.</summary>
public sealed class EventLogUnavailableException(string reason, Exception? inner = null)
    : Exception(reason, inner),
        IStoreOutage;

/// <summary>
/// A subscriber fell too far behind and must resume with
/// <see cref="EventLog.ReadAfterAsync(long, int, CancellationToken)"/>.
/// </summary>
public sealed class SubscriberLaggedException(long lastId)
    : Exception($"The subscriber is too far behind. Resume after event {lastId}.")
{
    public long LastId => lastId;
}
