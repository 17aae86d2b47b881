using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>A rule that sends matching notifications to channels.</summary>
public sealed record NotificationRoute
{
    [Required, StringLength(60, MinimumLength = 1)]
    public required string Name { get; init; }

    /// <summary>The minimum severity of problems.</summary>
    public Severity AtLeast { get; set; } = Severity.Warning;
    public bool Approvals { get; set; } = true;
    public bool Digest { get; set; } = true;

    /// <summary>Whether to send visitors that a camera recognizes. An unknown visitor is a warning instead.</summary>
    public bool Visitors { get; set; } = true;

    /// <summary>Cluster keys, or empty for all clusters. Notifications without a cluster always match.</summary>
    [Length(0, 64)]
    public IReadOnlyList<string> Clusters { get; set; } = [];

    /// <summary>
    /// Guest tags, of which any one must match. Empty matches everything, including targets that are not guests.
    /// </summary>
    [Length(0, 64)]
    public IReadOnlyList<string> Tags { get; set; } = [];

    /// <summary>Channel IDs in order, or empty for all channels.</summary>
    [Length(0, 64)]
    public IReadOnlyList<long> Channels { get; set; } = [];

    /// <summary>Failover mode: use the first channel, and each later one only if those before it fail.</summary>
    public bool FirstOnly { get; init; }
    public TimeOnly? QuietFrom { get; init; }
    public TimeOnly? QuietTo { get; init; }

    /// <summary>Whether critical notifications are sent during quiet hours.</summary>
    public bool CriticalPasses { get; set; } = true;

    internal bool IsOnlyFor(string cluster) => Clusters.Count > 0 && Clusters.All(key => key == cluster);
}
