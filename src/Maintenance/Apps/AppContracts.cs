using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Apps;

/// <summary>What runs an app. <c>script</c> is an app from the community scripts.</summary>
public enum AppKind
{
    Docker,
    Podman,
    Systemd,
    Openrc,
    Script,
}

/// <summary>
/// <c>stopped</c> is by a user or with the guest, <c>finished</c> a job without an error, <c>failed</c> an exit with an
/// error, and <c>restarting</c> a restart loop.
/// </summary>
public enum AppState
{
    Unknown,
    Running,
    Starting,
    Restarting,
    Paused,
    Stopped,
    Finished,
    Failed,
}

/// <summary>The result of a container's own health check. <c>none</c> if the app has no check or is not running.</summary>
public enum AppHealth
{
    Unknown,
    None,
    Starting,
    Healthy,
    Unhealthy,
}

public enum AppUpdateStatus
{
    Unknown,
    UpToDate,

    /// <summary>The image's tag has moved, so that a guest update installs a newer image.</summary>
    Available,

    /// <summary>A newer version has another tag, which the user must set.</summary>
    NewerVersion,

    /// <summary>The image has a fixed version, and it is unknown whether there is a newer one.</summary>
    Pinned,
}

/// <summary>An app inside a guest. Its name, title, version, image and project are untrusted text.</summary>
public sealed record AppItem
{
    public required string Id { get; init; }
    public required string Cluster { get; init; }
    public required int Vmid { get; init; }
    public required string GuestName { get; init; }

    /// <summary>The name of the container, service or community script.</summary>
    public required string Name { get; init; }

    /// <summary>The product name of a well-known app, or else the name.</summary>
    public required string Title { get; init; }

    /// <summary>A Simple Icons slug.</summary>
    public required string? Icon { get; init; }
    public required AppKind Kind { get; init; }
    public required AppState State { get; init; }
    public required AppHealth Health { get; init; }

    /// <summary>A sentence that explains the state. It holds no text from the guest.</summary>
    public required string? Detail { get; init; }

    /// <summary>The engine's reason why the container could not be started. It is untrusted text.</summary>
    public string? StartError { get; init; }
    public required string? Version { get; init; }
    public required string? Image { get; init; }

    /// <summary>The Compose project.</summary>
    public required string? Project { get; init; }
    public required IReadOnlyList<int> Ports { get; init; }

    /// <summary>Null unless the app has a web port that is reachable from outside the guest.</summary>
    public required string? Url { get; init; }
    public required AppUpdateStatus Update { get; init; }
    public required string? UpdateNote { get; init; }

    /// <summary>The tag of the newest version, if the image has a fixed version that is older.</summary>
    public string? NewerVersion { get; init; }
    public required DateTimeOffset? CheckedAt { get; init; }
}

/// <summary>A running guest whose apps could not be read, or only in part.</summary>
public sealed record UnreadGuest(string Cluster, int Vmid, string GuestName, string Reason);

/// <summary>The apps of the selected guests.</summary>
/// <param name="Items">Sorted by cluster, VMID and name.</param>
/// <param name="Unread">The guests that could not be read.</param>
/// <param name="Pending">The number of running guests that are waiting to be read.</param>
/// <param name="Enabled">Whether discovery is on for a requested cluster or, with <c>vmid</c>, for that guest.</param>
public sealed record AppList(
    IReadOnlyList<AppItem> Items,
    IReadOnlyList<UnreadGuest> Unread,
    int Pending,
    bool Enabled
);

public sealed record RefreshAppsRequest(int Vmid, string? Cluster = null);

/// <summary>Replaces the discovery settings of a cluster. Without a selector, all guests are read. Image checks send image names to their registries.</summary>
public sealed record AppDiscoveryRequest(
    bool Enabled,
    string? Cluster = null,
    GuestSelector? Selector = null,
    int IntervalMinutes = 3,
    bool CheckImages = true
)
{
    /// <summary>Whether viewers can read app logs. Null keeps the current setting.</summary>
    public bool? LogsForViewers { get; init; }
}

/// <summary>The discovery settings of a cluster.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Enabled">Whether discovery is on.</param>
/// <param name="Selector">Null for all guests.</param>
/// <param name="IntervalMinutes">The configured interval.</param>
/// <param name="VmIntervalMinutes">The interval of VMs, which the call budget can lengthen.</param>
/// <param name="Guests">The number of guests that the selector matches.</param>
/// <param name="CheckImages">Whether registries are asked for image updates.</param>
/// <param name="LogsForViewers">Whether viewers can read app logs.</param>
/// <param name="Version">The version of the settings, for <c>If-Match</c>.</param>
public sealed record ClusterAppDiscovery(
    string Cluster,
    bool Enabled,
    GuestSelector? Selector,
    int IntervalMinutes,
    int VmIntervalMinutes,
    int Guests,
    bool CheckImages,
    bool LogsForViewers,
    long Version
);

/// <summary>A cluster for which discovery is on.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="IntervalMinutes">The configured interval.</param>
/// <param name="VmIntervalMinutes">The interval of VMs, which the call budget can lengthen.</param>
/// <param name="LogsForViewers">Whether viewers can read app logs.</param>
public sealed record DiscoveredCluster(string Cluster, int IntervalMinutes, int VmIntervalMinutes, bool LogsForViewers);

/// <summary>The settings of all clusters, with the statement and the script to show before discovery is turned on.</summary>
public sealed record AppDiscoveryStatus(string Statement, string Command, IReadOnlyList<ClusterAppDiscovery> Clusters);
