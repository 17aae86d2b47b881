using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// A shutdown and the start that undoes it. Each change is saved before it is made, so that any later run can continue
/// in either direction.
/// </summary>
public sealed record PowerSequence : IRunRecord
{
    public required Guid Id { get; init; }
    public required string Cluster { get; init; }

    /// <summary>The node that is shut down, or null for the whole cluster.</summary>
    public string? Node { get; init; }
    public required PowerSequenceState State { get; init; }

    /// <summary>The step that was started last.</summary>
    public PowerSequenceStep? Step { get; init; }

    /// <summary>The stage of the guests that the step began to stop or start last. Null before the first, and in other steps.</summary>
    public int? GuestStage { get; init; }

    /// <summary>Whether a run is working on the sequence. If not, ShuttingDown and Starting mean interrupted.</summary>
    public bool IsRunning { get; init; }

    /// <summary>Whether the power plan requested the latest shutdown. The plan starts only such sequences.</summary>
    public bool IsAutomatic { get; init; }

    /// <summary>Whether only the power plan's unimportant guests were stopped so far.</summary>
    public bool IsEarlyStop { get; init; }

    /// <summary>Whether the message before the shutdown was sent.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>Whether the cluster had only one node at the latest shutdown. Null in a record of an earlier release.</summary>
    public bool? IsStandalone { get; init; }

    /// <summary>The user who requested the latest shutdown. Null for the power plan.</summary>
    public string? RequestedBy { get; init; }
    public required DateTimeOffset StartedAt { get; init; }
    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>When the power cut that caused the shutdown began.</summary>
    public DateTimeOffset? OutageStartedAt { get; init; }

    /// <summary>The nodes in the order in which they are powered off.</summary>
    public required IReadOnlyList<SequenceNode> Nodes { get; init; }
    public required IReadOnlyList<SequenceGuest> Guests { get; init; }

    /// <summary>Whether Jarvis has disarmed HA and must arm it again.</summary>
    public bool IsHaDisarmed { get; init; }

    /// <summary>The HA resources whose requested state Jarvis must restore.</summary>
    public required IReadOnlyList<SavedHaState> HaStates { get; init; }

    /// <summary>Null without Ceph.</summary>
    public SavedCephState? Ceph { get; init; }

    /// <summary>What went wrong during the shutdown, such as a guest that had to be forced off.</summary>
    public required IReadOnlyList<string> ShutdownProblems { get; init; }

    /// <summary>What did not come back in the latest start.</summary>
    public required IReadOnlyList<string> StartProblems { get; init; }

    /// <summary>The result of the latest run.</summary>
    public string? Message { get; init; }

    internal bool IsOpen() => State is not PowerSequenceState.Completed;

    internal bool AffectsAll(LiveCluster cluster) =>
        !IsEarlyStop && (Node is null || (IsStandalone ?? cluster.Unfiltered.View.Nodes.Count == 1));

    /// <summary>Returns the nodes that were asked to power off, and that have neither run nor been given up since.</summary>
    internal List<string> ListOffNodes() =>
        State is PowerSequenceState.Incomplete or PowerSequenceState.Completed
            ? []
            :
            [
                .. Nodes
                    .Where(node => node.PowerOffRequestedAt is not null && !node.IsOnAgain)
                    .Select(node => node.Name),
            ];

    /// <summary>Whether the sequence is the reason if the whole cluster does not answer.</summary>
    internal bool ExplainsSilence(LiveCluster cluster) =>
        AffectsAll(cluster) && ListOffNodes().Count > 0 && !Nodes.Any(node => node.IsOnAgain);

    /// <summary>The name of the node, or of the cluster.</summary>
    internal string GetSubject(LiveCluster cluster) => Node ?? cluster.Entry.Name;
}

/// <summary>A node of a shutdown.</summary>
public sealed record SequenceNode(string Name)
{
    /// <summary>The Wake-on-LAN address, which cannot be read from Proxmox once all nodes are off.</summary>
    public string? Mac { get; init; }
    public bool RunsJarvis { get; init; }

    /// <summary>Null again once the node is back.</summary>
    public DateTimeOffset? PowerOffRequestedAt { get; init; }

    /// <summary>Whether the node did not answer the request to power off, so that it can still be on.</summary>
    public bool IsPowerOffUnconfirmed { get; init; }

    /// <summary>Whether the node was seen running after the latest power-off, which then explains no later outage.</summary>
    public bool IsOnAgain { get; init; }

    /// <summary>Whether the node did not come back in the latest start.</summary>
    public bool IsMissing { get; init; }
}

/// <summary>A guest as it was before a shutdown, and what Jarvis has changed.</summary>
public sealed record SequenceGuest
{
    public required int Vmid { get; init; }
    public required string Name { get; init; }
    public required string Node { get; init; }
    public required GuestType Type { get; init; }

    /// <summary>Stage 1 stops first and starts last. The guests of a stage stop together.</summary>
    public required int Stage { get; init; }
    public required bool WasRunning { get; init; }

    /// <summary>The storages that the guest provides to the nodes.</summary>
    public required IReadOnlyList<string> ServedStorages { get; init; }
    public bool ServesDns { get; init; }

    /// <summary>The storages that hold the guest's disks.</summary>
    public required IReadOnlyList<string> Storages { get; init; }
    public bool RunsJarvis { get; init; }

    /// <summary>Whether Jarvis needs the guest to the end, so that its node stops it.</summary>
    public bool StopsWithNode { get; init; }

    /// <summary>The seconds after which the guest is forced off.</summary>
    public required int TimeoutSeconds { get; init; }
    public int StartDelaySeconds { get; init; }

    /// <summary>The original "Start at boot". Null if the configuration could not be read.</summary>
    public bool? StartAtBoot { get; init; }
    public bool IsStartAtBootChanged { get; init; }
    public bool IsStopRequested { get; init; }

    /// <summary>Whether a finished start has dealt with the guest. A later start leaves it alone.</summary>
    public bool IsRestored { get; init; }

    /// <summary>Differs for a later guest with the same VMID.</summary>
    public string? Identity { get; init; }

    /// <summary>Whether the latest survey found the guest protected. It is not stored.</summary>
    internal bool IsProtected { get; init; }

    internal string GetDisplayName() => ResourceRef.FormatGuest(Name, Vmid);
}

/// <summary>The requested state of an HA resource before the shutdown.</summary>
public sealed record SavedHaState(string Sid, string State);

/// <summary>Ceph before the shutdown. <c>IsNooutChanged</c> is true while Jarvis must still clear the flag.</summary>
public sealed record SavedCephState(int UpOsds, bool IsNooutChanged);

[JsonConverter(typeof(CamelCaseEnumConverter<PowerSequenceState>))]
public enum PowerSequenceState
{
    ShuttingDown,

    /// <summary>Some guests are stopped, and no run is due until the power changes or a user decides.</summary>
    Paused,
    Off,
    Starting,

    /// <summary>The start has ended, but a node is missing or a setting is not restored.</summary>
    Incomplete,
    Completed,
}

/// <summary>The steps of a shutdown and of a start, in order.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<PowerSequenceStep>))]
public enum PowerSequenceStep
{
    Prepare,
    SuspendHa,
    StopGuests,
    SetCephFlag,
    PowerOff,
    Wake,
    WaitForCeph,
    StartGuests,
    RestoreSettings,
    RunChecks,
}
