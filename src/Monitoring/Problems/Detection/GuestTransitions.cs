namespace Jarvis.Monitoring.Problems;

/// <summary>The state of a guest in the monitor's state machine.</summary>
internal enum TrackedGuestState
{
    /// <summary>Not seen before.</summary>
    New,
    Running,

    /// <summary>Intentionally not running.</summary>
    Off,

    /// <summary>
    /// Expected to return on its own: a backup, migration or reboot is in progress, or its node is starting its guests.
    /// </summary>
    Interrupted,

    /// <summary>Stopped, and a probe is finding out why.</summary>
    Investigating,

    /// <summary>Stopped unexpectedly.</summary>
    Crashed,

    /// <summary>Paused or halted unexpectedly.</summary>
    Halted,

    /// <summary>Was running when its node was last reachable.</summary>
    Unreachable,
}

/// <summary>The status of a guest in one poll.</summary>
internal enum ObservedGuestState
{
    Running,
    Stopped,
    Paused,
    Unknown,
}

/// <summary>The explanation for a guest that is not running.</summary>
internal enum DowntimeReason
{
    None,

    /// <summary>Requested by a user, a tool or HA, or the guest shut itself down.</summary>
    Requested,

    /// <summary>
    /// All guests of the node were stopped. If the node shuts down, the guest is expected to return with it.
    /// </summary>
    NodeShutdown,

    /// <summary>The task that interrupted the guest is still in progress.</summary>
    Temporary,

    /// <summary>The interruption ended a while ago, and the guest has not returned.</summary>
    Overdue,

    /// <summary>The probe found no other explanation.</summary>
    Crashed,
}

/// <summary>The task or shutdown that explains why a guest is not running.</summary>
/// <param name="Reason">The kind of downtime.</param>
/// <param name="Description">The task or shutdown, formatted for display.</param>
/// <param name="IsNodeBoot">Whether the task is the one with which a booting node starts its guests.</param>
internal readonly record struct DowntimeExplanation(DowntimeReason Reason, string? Description, bool IsNodeBoot = false)
{
    public static DowntimeExplanation None => new(DowntimeReason.None, null);
}

/// <summary>All transitions of the guest state machine. Unlisted combinations keep the state.</summary>
internal static class GuestTransitions
{
    public static TrackedGuestState Next(
        TrackedGuestState previous,
        ObservedGuestState observed,
        DowntimeReason reason
    ) =>
        (previous, observed, reason) switch
        {
            (_, ObservedGuestState.Running, _) => TrackedGuestState.Running,

            (TrackedGuestState.Off, ObservedGuestState.Unknown, DowntimeReason.NodeShutdown) =>
                TrackedGuestState.Unreachable,
            (_, _, DowntimeReason.NodeShutdown) => Next(previous, observed, DowntimeReason.Requested),

            // A guest that is off at the first evaluation raises no alert.
            (TrackedGuestState.New, ObservedGuestState.Stopped or ObservedGuestState.Paused, _) =>
                TrackedGuestState.Off,

            (
                TrackedGuestState.Running
                    or TrackedGuestState.Interrupted
                    or TrackedGuestState.Investigating
                    or TrackedGuestState.Crashed
                    or TrackedGuestState.Halted,
                ObservedGuestState.Unknown,
                _
            ) => TrackedGuestState.Unreachable,

            (
                TrackedGuestState.Running
                    or TrackedGuestState.Halted,
                ObservedGuestState.Stopped,
                DowntimeReason.Requested
            ) => TrackedGuestState.Off,
            (
                TrackedGuestState.Running
                    or TrackedGuestState.Halted,
                ObservedGuestState.Stopped,
                DowntimeReason.Temporary
            ) => TrackedGuestState.Interrupted,
            (TrackedGuestState.Running or TrackedGuestState.Halted, ObservedGuestState.Stopped, _) =>
                TrackedGuestState.Investigating,

            // The node is back online and is starting its guests.
            (TrackedGuestState.Unreachable, ObservedGuestState.Stopped, DowntimeReason.Requested) =>
                TrackedGuestState.Off,
            (TrackedGuestState.Unreachable, ObservedGuestState.Stopped, _) => TrackedGuestState.Interrupted,

            (TrackedGuestState.Interrupted, ObservedGuestState.Stopped, DowntimeReason.Requested) =>
                TrackedGuestState.Off,
            (TrackedGuestState.Interrupted, ObservedGuestState.Stopped, DowntimeReason.Overdue) =>
                TrackedGuestState.Investigating,

            (TrackedGuestState.Investigating, ObservedGuestState.Stopped, DowntimeReason.Requested) =>
                TrackedGuestState.Off,
            (TrackedGuestState.Investigating, ObservedGuestState.Stopped, DowntimeReason.Temporary) =>
                TrackedGuestState.Interrupted,
            (TrackedGuestState.Investigating, ObservedGuestState.Stopped, DowntimeReason.Crashed) =>
                TrackedGuestState.Crashed,

            // A user has confirmed that the guest may stay off.
            (TrackedGuestState.Crashed, ObservedGuestState.Stopped, DowntimeReason.Requested) => TrackedGuestState.Off,
            (TrackedGuestState.Halted, ObservedGuestState.Paused, DowntimeReason.Requested) => TrackedGuestState.Off,

            (
                TrackedGuestState.Running
                    or TrackedGuestState.Unreachable,
                ObservedGuestState.Paused,
                DowntimeReason.Requested
            ) => TrackedGuestState.Off,
            (
                TrackedGuestState.Running
                    or TrackedGuestState.Unreachable,
                ObservedGuestState.Paused,
                DowntimeReason.Temporary
            ) => TrackedGuestState.Interrupted,
            (TrackedGuestState.Running or TrackedGuestState.Unreachable, ObservedGuestState.Paused, _) =>
                TrackedGuestState.Halted,
            (TrackedGuestState.Interrupted, ObservedGuestState.Paused, DowntimeReason.Requested) =>
                TrackedGuestState.Off,
            (TrackedGuestState.Interrupted, ObservedGuestState.Paused, DowntimeReason.Overdue) =>
                TrackedGuestState.Halted,
            (TrackedGuestState.Investigating or TrackedGuestState.Crashed, ObservedGuestState.Paused, _) =>
                TrackedGuestState.Halted,

            _ => previous,
        };
}
