using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Watchers;

[JsonConverter(typeof(CamelCaseEnumConverter<WatcherState>))]
public enum WatcherState
{
    /// <summary>The watcher has checked in within the last 30 seconds.</summary>
    Online,

    /// <summary>The watcher has not checked in recently, but may be restarting.</summary>
    Waiting,

    /// <summary>The watcher has not checked in for ten minutes, which is reported as a problem.</summary>
    Silent,

    /// <summary>The watcher checks in, but cannot send alerts.</summary>
    Failing,
}

/// <summary>
/// A paired watcher. <c>lastSeenAt</c>, <c>address</c> and <c>version</c> are null until it checks in after a start of
/// Jarvis. <c>fault</c> is why a failing watcher cannot send.
/// </summary>
public sealed record WatcherView(
    Guid Id,
    string Name,
    WatcherState State,
    DateTimeOffset PairedAt,
    DateTimeOffset? LastSeenAt,
    string? Address,
    string? Version,
    IReadOnlyList<WatcherClusterView> Clusters,
    string? Fault
);

/// <summary>A cluster as one watcher sees it.</summary>
/// <param name="Key">The cluster's key.</param>
/// <param name="Name">The cluster's display name.</param>
/// <param name="TokenId">The watcher's API token. Null if it has none, and so does not poll this cluster.</param>
/// <param name="IsPolled">Whether the watcher is online, and its last poll succeeded.</param>
/// <param name="Error">The error of its last poll.</param>
public sealed record WatcherClusterView(string Key, string Name, string? TokenId, bool IsPolled, string? Error);

/// <summary>What an administrator needs to pair a watcher.</summary>
/// <param name="TokenCommands">The commands that create a Monitor-only token, to run as root on one node of each cluster.</param>
/// <param name="Clusters">The clusters that a watcher can poll.</param>
/// <param name="HasChannels">Whether a notification channel exists. Without one, a watcher can send nothing.</param>
public sealed record WatcherSetupView(
    IReadOnlyList<string> TokenCommands,
    IReadOnlyList<WatchableCluster> Clusters,
    bool HasChannels
);

public sealed record WatchableCluster(string Key, string Name);

public sealed record WatcherPairingRequest
{
    /// <summary>The watcher's display name. Pairing under an existing name replaces that watcher.</summary>
    [
        Required,
        Pattern(
            @"(?=.*\S)\P{C}{1,40}",
            ErrorMessage = "The name must be 1 to 40 characters long and must not be blank."
        )
    ]
    public required string Name { get; init; }

    /// <summary>The address at which the watcher reaches Jarvis, such as <c>https://192.168.1.20:5443</c>.</summary>
    [Required, MaxLength(300)]
    public required string Address { get; init; }

    /// <summary>A Monitor-only API token by cluster key. The watcher polls only these clusters.</summary>
    [Required, MaxLength(ClusterRegistry.MaxClusters)]
    public required IReadOnlyDictionary<string, string> Tokens { get; init; }
}

/// <summary>A pairing that waits for its watcher. <c>arguments</c> follow <c>jarvis watch pair</c>, and work once.</summary>
public sealed record NewWatcherPairing(string Name, string Arguments, DateTimeOffset ExpiresAt);
