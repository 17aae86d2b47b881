using System.Text.Json.Serialization;
using Jarvis.Server.Events;

namespace Jarvis.Server.Monitoring;

/// <summary>Something that is wrong, or was. There is one for each kind and target at a time; its severity may change while it lasts.</summary>
public sealed record Alert : IEntry<Alert>
{
    /// <summary>1 to 64 characters, unique over time.</summary>
    public required string Id { get; init; }

    /// <summary>One of <see cref="Kinds"/>.</summary>
    public required string Kind { get; init; }
    public required string Cluster { get; init; }

    /// <summary><c>node/NAME</c>, <c>guest/VMID</c>, <c>storage/ID</c> or <c>cluster</c>.</summary>
    public required string Target { get; init; }
    public string? Node { get; init; }

    /// <summary>What people call the target, as <c>jellyfin (104)</c>.</summary>
    public required string Name { get; init; }
    public required AlertSeverity Severity { get; init; }

    /// <summary>One sentence for people.</summary>
    public required string Summary { get; init; }

    /// <summary>Why it was raised: the numbers and facts that were seen.</summary>
    public IReadOnlyList<Evidence> Why { get; init; } = [];
    public required DateTimeOffset RaisedAt { get; init; }
    public DateTimeOffset? ClearedAt { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }

    /// <summary>The alert that this one follows from, as guests of a dead node do: it is told of with that one, not beside it.</summary>
    public string? Cause { get; init; }

    [JsonIgnore]
    public bool IsOpen => ClearedAt is null;

    public Alert? Shorter() => Why.Count == 0 ? null : this with { Why = [.. Why.Take(Why.Count / 2)] };
}

[JsonConverter(typeof(CamelCase<AlertSeverity>))]
public enum AlertSeverity
{
    Warning,
    Critical,
}

/// <summary>A number or fact that was seen, and the limit it was held against, both as people read them.</summary>
public sealed record Evidence(string What, string Seen, string? Limit = null, DateTimeOffset? At = null)
{
    /// <summary>What is called so tells a crash from a shutdown from inside.</summary>
    internal const string ProofOfCrash = "proof of a crash";

    /// <summary>What is called so says that the agent inside the guest answered before.</summary>
    internal const string Agent = "guest agent";
}
