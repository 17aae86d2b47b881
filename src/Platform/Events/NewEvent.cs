using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Platform.Events;

/// <summary>An event to be stored. The log assigns its ID and time.</summary>
public sealed record NewEvent
{
    /// <summary>
    /// The event type, in dotted lower case: <c>guest.stopped</c>, <c>node.offline</c>, <c>poll.failed</c>.
    /// </summary>
    public required string Type { get; init; }
    public required Severity Severity { get; init; }
    public required Source Source { get; init; }

    /// <summary>A one-line description for users. Must not contain secrets.</summary>
    public required string Summary { get; init; }
    public string? Actor { get; init; }
    public string? Cluster { get; init; }
    public string? Node { get; init; }

    /// <summary><c>node/NAME</c>, <c>guest/VMID</c>, <c>storage/ID</c> or <c>task/UPID</c>, within the cluster.</summary>
    public string? Target { get; init; }
    public JsonElement? Data { get; init; }

    /// <summary>The ID of the related run, incident or approval.</summary>
    public string? Correlation { get; init; }
}

[JsonConverter(typeof(CamelCaseEnumConverter<Severity>))]
public enum Severity
{
    Info,
    Warning,
    Error,
    Critical,
}

[JsonConverter(typeof(CamelCaseEnumConverter<Source>))]
public enum Source
{
    Monitor,
    User,
    Assistant,
    System,
    Mcp,
}

/// <summary>A stored event.</summary>
public sealed record EventRow(long Id, DateTimeOffset At, NewEvent Event)
{
    /// <summary>Whether the summary is a placeholder, because the reader may not see the event's content.</summary>
    internal bool IsRedacted { get; init; }

    /// <summary>The <see cref="ApprovalEventData.Action"/> of a request whose data is hidden from the reader.</summary>
    internal string? RequestedAction { get; init; }
}

internal sealed class CamelCaseEnumConverter<T>()
    : JsonStringEnumConverter<T>(JsonNamingPolicy.CamelCase, allowIntegerValues: false)
    where T : struct, Enum;
