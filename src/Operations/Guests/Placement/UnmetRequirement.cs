using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>What a guest can need of its node.</summary>
internal enum Requirement
{
    Storage,
    CpuCount,
    MachineVersion,
    Bridge,
    BridgeOptions,
    File,
    Mapping,
    CpuFeatures,

    /// <summary>A path, device or capability that the API does not report.</summary>
    HostResource,
}

/// <summary>A requirement that a node does not meet, or that could not be checked.</summary>
/// <param name="Key">The guest's setting.</param>
/// <param name="Reason">A clause that names the node.</param>
/// <param name="IsCertain">Whether the start fails. If false, that is unknown.</param>
internal sealed record UnmetRequirement(string Key, string Reason, bool IsCertain)
{
    public Requirement Requirement { get; init; }

    /// <summary>The next step, as a sentence.</summary>
    public string? Advice { get; init; }

    public CauseCode? Cause => IsCertain && Requirement is Requirement.Storage ? CauseCode.StorageUnavailable : null;

    /// <summary>The reason and the next step, to end a message.</summary>
    public string Explanation => IsCertain && Advice is not null ? $"{Reason}. {Advice}" : $"{Reason}.";

    public static UnmetRequirement Missing(string key, string reason, string? advice = null) =>
        new(key, reason, IsCertain: true) { Advice = advice };

    public static UnmetRequirement Unknown(string key, string reason) => new(key, reason, IsCertain: false);

    /// <param name="guest">The subject of the sentence.</param>
    /// <param name="node">The node.</param>
    public string Describe(string guest, string node) =>
        $"{guest} {(IsCertain ? "cannot" : "may not")} start on {node}: {Explanation}";
}
