using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Redeems a pairing code.</summary>
public sealed record WatcherPairRequest
{
    [Required, MaxLength(100)]
    public required string Code { get; init; }
}

/// <summary>A new watcher's credential, and its Proxmox API tokens by cluster key. They are returned only once.</summary>
public sealed record WatcherPairResponse(string Name, string Credential, IReadOnlyDictionary<string, string> Tokens);

/// <summary>What a watcher sends every five seconds.</summary>
public sealed record WatcherCheckIn
{
    /// <summary>The watcher's release.</summary>
    [Required, MaxLength(32)]
    public required string Version { get; init; }

    /// <summary>The version of the watcher's copy of the settings.</summary>
    [MaxLength(64)]
    public string? SettingsVersion { get; init; }

    /// <summary>The planned absence that the watcher has stored.</summary>
    [MaxLength(64)]
    public string? AbsenceId { get; init; }

    /// <summary>Why the watcher cannot send alerts: <c>storage</c> or <c>delivery</c>. Null if it knows of no fault.</summary>
    [MaxLength(32)]
    public string? Fault { get; init; }

    /// <summary>The clusters that the watcher polls, by key: the error of the last poll, or an empty string.</summary>
    [Required, MaxLength(ClusterRegistry.MaxClusters)]
    public required IReadOnlyDictionary<string, string> Clusters { get; init; }
}

/// <summary>The state of the main instance.</summary>
/// <param name="Instance">Changes with every start.</param>
/// <param name="Fault">Why it cannot store or deliver alerts, such as "it cannot deliver notifications". Null if it can.</param>
/// <param name="UnpolledClusters">The keys of the clusters of which it has no current state.</param>
/// <param name="Alerts">Its open alerts. Null if they cannot be read.</param>
/// <param name="Location">Where it runs. Null if that is unknown, or outside the clusters.</param>
/// <param name="Absence">Set before it stops on purpose.</param>
/// <param name="Settings">Null if the watcher's copy is current, or if the settings cannot be read.</param>
public sealed record WatcherCheckInResponse(
    string Instance,
    string? Fault,
    IReadOnlyList<string> UnpolledClusters,
    IReadOnlyList<MainAlert>? Alerts,
    MainLocation? Location,
    AnnouncedAbsence? Absence,
    WatcherSettings? Settings
)
{
    /// <summary>Set by a watcher that had to skip the settings.</summary>
    internal bool HasUnreadableSettings { get; init; }
}

/// <summary>An open alert of the main instance.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Kind">The kind of alert.</param>
/// <param name="Target">The node, guest or storage, or <c>cluster</c>.</param>
/// <param name="Severity">The current severity.</param>
/// <param name="IsDependent">Whether another alert causes this one, which therefore has no message of its own.</param>
/// <param name="IsAnnounced">False while the first message of its problem has not been delivered.</param>
/// <param name="SilencedUntil">The end of a current silence.</param>
public sealed record MainAlert(
    string Cluster,
    string Kind,
    string Target,
    AlertSeverity Severity,
    bool IsDependent,
    bool IsAnnounced,
    DateTimeOffset? SilencedUntil
)
{
    /// <summary>Each instance has its own alert IDs, so problems are compared by their subject.</summary>
    internal bool IsSameProblem(Alert alert) =>
        Cluster == alert.Cluster
        && Target == alert.Target
        && ProblemLinker.GetSubject(Kind, Target) == ProblemLinker.GetSubject(alert.Kind, alert.Target);
}

/// <summary>The node or the guest that the main instance runs on.</summary>
public sealed record MainLocation(string Cluster, string? Node, int? Guest);

/// <summary>A time during which the main instance may not answer.</summary>
/// <param name="Id">Identifies the announcement.</param>
/// <param name="Reason">A short phrase, such as "restart".</param>
/// <param name="Seconds">The duration, from the main instance's last answer.</param>
/// <param name="Cluster">The key of a cluster that goes down too.</param>
public sealed record AnnouncedAbsence(string Id, string Reason, int Seconds, string? Cluster);

/// <summary>The settings of which a watcher keeps a copy. <c>Version</c> is a hash of the other fields.</summary>
public sealed record WatcherSettings(
    string Version,
    IReadOnlyList<WatcherCluster> Clusters,
    IReadOnlyList<WatcherChannel> Channels,
    NotificationSettings Notifications,
    WatcherPushKeys? PushKeys,
    MonitorSettings Thresholds,
    IReadOnlyList<MaintenanceWindow> Windows
)
{
    /// <summary>The keys of the clusters whose connection settings are unusable. The watcher keeps its copy of them.</summary>
    public required IReadOnlyList<string> UnusableClusters { get; init; }
}

/// <summary>A cluster with its connection settings, and without a token.</summary>
/// <param name="Key">The cluster's key.</param>
/// <param name="Name">The display name.</param>
/// <param name="Connection">How to reach and trust its nodes.</param>
/// <param name="Autonomy">The autonomy rules, of which only "Record only" applies to a watcher.</param>
/// <param name="OfflineStorages">The targets of the storages that are offline by a user's choice.</param>
/// <param name="CacheStorages">The targets of the storages that fill up by design.</param>
public sealed record WatcherCluster(
    string Key,
    string Name,
    WatcherConnection Connection,
    AutonomyRules Autonomy,
    IReadOnlyList<string> OfflineStorages,
    IReadOnlyList<string> CacheStorages
);

/// <summary>The configured and the learned addresses and certificates of a cluster's nodes.</summary>
public sealed record WatcherConnection(
    IReadOnlyList<Uri> Endpoints,
    IReadOnlyList<Uri> LearnedEndpoints,
    IReadOnlyList<string> Fingerprints,
    IReadOnlyList<string> LearnedFingerprints,
    string? CaPem,
    double CadenceSeconds,
    double TimeoutSeconds
);

/// <summary>A notification channel with the values of its secret fields, which are null if they cannot be read.</summary>
public sealed record WatcherChannel(
    long Id,
    string Kind,
    string Name,
    IReadOnlyDictionary<string, string> Values,
    IReadOnlyDictionary<string, string>? Secrets
);

/// <summary>The key pair for browser push.</summary>
public sealed record WatcherPushKeys(string PublicKey, string PrivateKey);
