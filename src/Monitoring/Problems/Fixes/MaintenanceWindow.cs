using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A period of planned work. Outages and slowdowns of the target are expected, and no fixes run. A window without an
/// end marks the target as intentionally off.
/// </summary>
public sealed record MaintenanceWindow
{
    /// <summary>A unique ID of 1 to 64 characters that is never reused.</summary>
    public required string Id { get; init; }
    public required string Cluster { get; init; }

    /// <summary>
    /// <c>cluster</c>, <c>node/NAME</c> (including the node's guests and storages), <c>guest/VMID</c> or
    /// <c>storage/ID</c>.
    /// </summary>
    public required string Target { get; init; }
    public required DateTimeOffset From { get; init; }
    public DateTimeOffset? Until { get; init; }

    /// <summary>If set, the window is active only during these recurring periods between its start and end.</summary>
    public MaintenanceRepeat? Repeat { get; init; }

    /// <summary>The schedule of <see cref="Repeat"/> in words, such as "every Saturday at 23:00".</summary>
    public string? RepeatDescription => Repeat?.Describe();
    public string? Reason { get; init; }
    public required string By { get; init; }

    /// <summary>Whether the window marks its target as intentionally off.</summary>
    internal bool MarksOff => Until is null && Repeat is null;

    [JsonIgnore]
    public string Description =>
        $"{(Target == ResourceRef.Cluster ? $"The cluster {Cluster}" : ResourceRef.Parse(Target).DescribeCapitalized())} is in maintenance "
        + (Repeat is null ? "" : $"for {Repeat.DurationMinutes} min {RepeatDescription} ({Repeat.TimeZone}), ")
        + $"{(Until is { } end ? $"until {Timestamps.Format(end)}" : "until further notice")}{(Reason is null ? "" : $": {Reason}")}";

    /// <summary>Whether the window is active at the given time and covers the target or its node.</summary>
    public bool Covers(string cluster, string target, string? node, DateTimeOffset at) =>
        Cluster == cluster
        && From <= at
        && !(Until <= at)
        && (Target == ResourceRef.Cluster || Target == target || node is not null && Target == ResourceRef.Node(node))
        && Repeat?.IsActive(at) is not false;
}
