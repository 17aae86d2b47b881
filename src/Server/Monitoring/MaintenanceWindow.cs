using System.Text.Json.Serialization;

namespace Jarvis.Server.Monitoring;

/// <summary>A time in which people work on something: what goes off or slow there is expected, and nothing is mended. Without
/// an end it says that something is off on purpose.</summary>
public sealed record MaintenanceWindow
{
    public const string WholeCluster = "cluster";

    /// <summary>1 to 64 characters, unique over time.</summary>
    public required string Id { get; init; }
    public required string Cluster { get; init; }

    /// <summary><c>cluster</c>, <c>node/NAME</c> with all that stands on it, <c>guest/VMID</c> or <c>storage/ID</c>.</summary>
    public required string Target { get; init; }
    public required DateTimeOffset From { get; init; }
    public DateTimeOffset? Until { get; init; }
    public string? Reason { get; init; }
    public required string By { get; init; }

    [JsonIgnore]
    public string InWords =>
        $"{(Target == WholeCluster ? $"The cluster {Cluster}" : Target)} is in maintenance {(Until is { } end ? $"until {end:yyyy-MM-dd HH:mm} UTC" : "until somebody ends it")}{(Reason is null ? "" : $": {Reason}")}";

    /// <summary>Whether it is on at that moment and covers the target, or the node that the target stands on.</summary>
    public bool Covers(string cluster, string target, string? node, DateTimeOffset at) =>
        Cluster == cluster
        && From <= at
        && !(Until <= at)
        && (Target == WholeCluster || Target == target || node is not null && Target == $"node/{node}");
}
