using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>
/// A resource that a call can affect. <see cref="Cluster"/> is empty for a resource outside any cluster.
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record Target(string Cluster, Kind Kind, string Id)
{
    public override string ToString() => Cluster.Length == 0 ? $"{KindName} {Id}" : $"{KindName} {Id} of {Cluster}";

    private string KindName =>
        Kind switch
        {
            Kind.Guest => "guest",
            Kind.Node => "node",
            Kind.Service => "service",
            Kind.Storage => "storage",
            Kind.Volume => "volume",
            Kind.Path => "path",
            _ => "entity",
        };
}

/// <summary>A target as given in the arguments: its ID or name, and optionally its cluster and node.</summary>
public sealed record TargetQuery(Kind Kind, string Text, string? Cluster = null, string? Node = null)
{
    /// <summary>
    /// The call's effect on the target. For reads the fingerprint is never compared, so a cheap one is sufficient.
    /// </summary>
    public Effect Effect { get; init; } = Effect.Removes;
}

/// <summary>The current state of a target.</summary>
public sealed record TargetState
{
    public required Target Target { get; init; }
    public string Name { get; init; } = "";
    public string? Node { get; init; }
    public IReadOnlyList<string> Tags { get; init; } = [];
    public string? Pool { get; init; }

    /// <summary>
    /// A value that changes whenever the target does. For a guest it covers the configuration digest, node, lock,
    /// status and snapshots, and distinguishes it from a later guest with the same VMID.
    /// </summary>
    public required string Fingerprint { get; init; }

    /// <summary>
    /// The parts of <see cref="Fingerprint"/> that matter to every approval, such as the status. A change of the rest
    /// matters only if it changes the plan. If this is empty, every change matters.
    /// </summary>
    public IReadOnlyList<TargetFact> Condition { get; init; } = [];

    /// <summary>
    /// A value that stays the same for the life of a guest and differs for a later guest with the same VMID. Null if it
    /// was not read.
    /// </summary>
    public string? Identity { get; init; }

    /// <summary>
    /// The dependents that stop with this target: a node's running guests, or the guests on a storage.
    /// </summary>
    public IReadOnlyList<TargetState> Holds { get; init; } = [];

    /// <summary>Whether this is a guest that does not exist yet, because a step of a job creates it.</summary>
    internal bool IsPlanned { get; init; }
}

/// <summary>A fact that a user can read, such as "status" and "running".</summary>
public sealed record TargetFact(string Label, string? Value);

/// <summary>A target and the most severe effect that a call has on it.</summary>
public sealed record Touched(TargetState State, Effect Effect);

public enum ConsequenceKind
{
    LosesQuorum,
    StopsLastReplica,
    DeletesNewestBackup,

    /// <summary>A protected guest would lose a storage that one of the targets provides.</summary>
    InterruptsProtected,
}

/// <summary>A predicted side effect of a call, such as loss of quorum.</summary>
public sealed record Consequence(ConsequenceKind Kind, string Text);

/// <summary>
/// A call that is about to be evaluated, with the data that the host needs to predict its side effects.
/// </summary>
public sealed record Intended(string Tool, IReadOnlyList<Touched> Touched)
{
    /// <summary>The tool's own plan, or null if it has none.</summary>
    public Plan? Plan { get; init; }

    /// <summary>The tier of the call, after any escalation by its arguments.</summary>
    public Tier Tier { get; init; }
}

/// <summary>What the host adds to every plan: dependents, running work, and what it could not determine.</summary>
public sealed record Surroundings(IReadOnlyList<PlanWarning> Warnings, IReadOnlyList<Consequence> Consequences)
{
    public static Surroundings None { get; } = new([], []);
}
