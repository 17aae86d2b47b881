namespace Jarvis.Safety;

/// <summary>
/// The reason for a refusal, a failure or a warning. Programs read this, because the text may be reworded. The names
/// are stored.
/// </summary>
public enum CauseCode
{
    /// <summary>The state of a target could not be read.</summary>
    TargetUnreadable,

    /// <summary>The gate's database is unavailable.</summary>
    StoreUnavailable,

    /// <summary>The targets differ from those of the reviewed plan.</summary>
    TargetsChanged,

    /// <summary>Another run of the same kind has not ended.</summary>
    RunInProgress,

    /// <summary>Another operation has locked the guest.</summary>
    GuestLocked,

    NodeOffline,

    /// <summary>The cluster has no quorum, or too few of its nodes are online to spare one.</summary>
    NoQuorum,

    StorageUnavailable,

    /// <summary>The call would end quorum, stop the last replica or delete the newest backup.</summary>
    SideEffect,

    UnknownTool,

    /// <summary>The tool is always refused, and its description says where to perform the action.</summary>
    ForbiddenTool,

    SshNotSetUp,

    /// <summary>The node does not answer over SSH, or the connection was lost.</summary>
    SshUnreachable,

    /// <summary>The node rejects the key, or its host key is unknown or has changed.</summary>
    SshRejected,

    /// <summary>Only snapshots prevent a migration.</summary>
    SnapshotsBlock,

    /// <summary>A caller cancelled the run.</summary>
    Cancelled,

    /// <summary>The server ended during the run.</summary>
    Interrupted,

    /// <summary>Other guests, apps or storages depend on a target.</summary>
    Dependents,

    /// <summary>The call takes up space on a storage.</summary>
    FreeSpace,

    /// <summary>The API token lacks a privilege.</summary>
    MissingPrivilege,

    /// <summary>The call's result already holds, such as a start of a running guest.</summary>
    NothingToDo,

    /// <summary>The node that would receive a guest is in HA maintenance mode.</summary>
    NodeInMaintenance,

    /// <summary>The guest is not in the power state that the action starts from.</summary>
    PowerState,

    /// <summary>No administrator has allowed changes of this family of Proxmox settings.</summary>
    SettingFamilyOff,

    /// <summary>No user has agreed that the hosted model or API key reads the content of files.</summary>
    FileConsent,
}

public static class CauseCodeExtensions
{
    /// <summary>Whether the cause is likely to end by itself, so that the same call can succeed in a moment.</summary>
    public static bool IsTemporary(this CauseCode cause) =>
        cause
            is CauseCode.TargetUnreadable
                or CauseCode.StoreUnavailable
                or CauseCode.TargetsChanged
                or CauseCode.RunInProgress
                or CauseCode.GuestLocked
                or CauseCode.NodeOffline
                or CauseCode.NodeInMaintenance
                or CauseCode.NoQuorum
                or CauseCode.StorageUnavailable
                or CauseCode.SshUnreachable;

    /// <summary>The cause of refusing a call whose targets were all skipped. One target that can recover is worth a retry.</summary>
    public static CauseCode? SelectCause(this IEnumerable<CauseCode?> causes) =>
        causes
            .Where(cause => cause is not null)
            .OrderByDescending(cause => cause!.Value.IsTemporary())
            .FirstOrDefault();
}

/// <summary>An exception that passes its cause on to the refusal or failure that it leads to.</summary>
public interface IHasCause
{
    CauseCode? Cause { get; }
}
