using System.Text.Json.Serialization;
using Jarvis.Server.Events;

namespace Jarvis.Server.Monitoring;

/// <summary>Something that a round found to be better done otherwise. It is no alert: nothing is broken.</summary>
public sealed record Finding : IEntry<Finding>
{
    /// <summary>1 to 64 characters, unique over time.</summary>
    public required string Id { get; init; }

    /// <summary>What was found, as <c>no-backup</c>.</summary>
    public required string Kind { get; init; }
    public required string Cluster { get; init; }

    /// <summary><c>node/NAME</c> or <c>guest/VMID</c>.</summary>
    public required string Target { get; init; }

    /// <summary>One sentence for people.</summary>
    public required string Summary { get; init; }
    public IReadOnlyList<Evidence> Why { get; init; } = [];

    /// <summary>How much it matters: 1 most, 9 least.</summary>
    public required int Rank { get; init; }

    /// <summary>The call of a tool that would mend it, where there is one.</summary>
    public ProposedCall? Proposal { get; init; }
    public required FindingState State { get; init; }
    public required DateTimeOffset FoundAt { get; init; }
    public string? By { get; init; }

    /// <summary>Why it was dismissed.</summary>
    public string? Reason { get; init; }

    /// <summary>What was dismissed stays known, or the next round would find it anew.</summary>
    [JsonIgnore]
    public bool IsOpen => State is not FindingState.Fixed;

    public Finding? Shorter() => Why.Count == 0 ? null : this with { Why = [.. Why.Take(Why.Count / 2)] };
}

[JsonConverter(typeof(CamelCase<FindingState>))]
public enum FindingState
{
    New,
    Accepted,
    Dismissed,
    Fixed,
}
