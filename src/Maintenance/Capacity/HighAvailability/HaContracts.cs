namespace Jarvis.Maintenance.Capacity;

/// <summary>The HA and replication state of a cluster. A part that could not be read is null, with the reason beside it.</summary>
public sealed record HaOverview(
    HaClusterState? Ha,
    string? HaError,
    IReadOnlyList<ReplicationJobView>? Replication,
    string? ReplicationError
);

/// <summary>The HA manager and its guests.</summary>
/// <param name="Quorate">Null if Proxmox does not report it.</param>
/// <param name="ManagerNode">The node of the active HA manager; null if none is active.</param>
/// <param name="UsesRules">Whether rules (Proxmox VE 9) place the guests, instead of groups.</param>
/// <param name="Warnings">What keeps HA from recovering guests.</param>
/// <param name="Guests">The HA resources, those with problems first.</param>
public sealed record HaClusterState(
    bool? Quorate,
    string? ManagerNode,
    bool UsesRules,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<HaGuestView> Guests
);

/// <summary>A guest that is an HA resource.</summary>
/// <param name="Vmid">The guest's ID.</param>
/// <param name="Name">Null if Proxmox does not list the guest.</param>
/// <param name="Node">The guest's node.</param>
/// <param name="State">Proxmox's name for the state, such as <c>started</c>. Null if it is not known to be current.</param>
/// <param name="RequestedState">The state that HA works towards.</param>
/// <param name="Health">How to judge the state.</param>
/// <param name="Placement">The groups and rules that apply to the guest.</param>
public sealed record HaGuestView(
    int Vmid,
    string? Name,
    string? Node,
    string? State,
    string RequestedState,
    HaHealth Health,
    IReadOnlyList<string> Placement
);

/// <summary>Declared from worst to best.</summary>
public enum HaHealth
{
    Failed,
    Unknown,
    Changing,

    /// <summary>Stopped, disabled or ignored on request.</summary>
    Inactive,
    Ok,
}

/// <summary>A replication job. <c>Schedule</c> is in words, and <c>Detail</c> is the error or why the state is unknown.</summary>
public sealed record ReplicationJobView(
    string Id,
    int Vmid,
    string? Name,
    string? Source,
    string? Target,
    string Schedule,
    ReplicationState State,
    DateTimeOffset? LastSyncAt,
    DateTimeOffset? NextSyncAt,
    string? Detail
);

/// <summary>Declared from worst to best.</summary>
public enum ReplicationState
{
    Failed,
    Unknown,
    Overdue,
    Disabled,
    Removing,

    /// <summary>The job has not completed a run yet, or was asked to run now.</summary>
    Waiting,
    Running,
    Ok,
}

/// <summary>The HA and replication state of one guest.</summary>
/// <param name="Ha">Null if HA does not manage the guest, or if <c>haError</c> is set.</param>
/// <param name="HaError">Why the HA state could not be read.</param>
/// <param name="Replication">The guest's jobs; null if they could not be read.</param>
/// <param name="ReplicationError">Why the jobs could not be read.</param>
/// <param name="Recovery">What happens if the guest's node fails. Null if unknown, or outside the caller's scope.</param>
public sealed record GuestHaState(
    HaGuestView? Ha,
    string? HaError,
    IReadOnlyList<ReplicationJobView>? Replication,
    string? ReplicationError,
    GuestRecovery? Recovery
);

/// <summary>The choices for a new HA resource or replication job of a guest.</summary>
/// <param name="Groups">The HA groups. Empty once rules have replaced them.</param>
/// <param name="ReplicationObstacle">Why the guest cannot be replicated to any node.</param>
/// <param name="ReplicationTargets">The other nodes.</param>
public sealed record GuestHaChoices(
    IReadOnlyList<string> Groups,
    string? ReplicationObstacle,
    IReadOnlyList<ReplicationTarget> ReplicationTargets
);

/// <summary>A node, and why it cannot receive a replica; null if it can.</summary>
public sealed record ReplicationTarget(string Node, string? Obstacle);
