namespace Jarvis.Integrations.Clusters;

/// <summary>A guest's configuration with Proxmox's keys, sorted by key. Secrets are masked.</summary>
public sealed record GuestConfigView(IReadOnlyList<ConfigEntry> Entries);

public sealed record ConfigEntry(string Key, string Value);

/// <summary>
/// A snapshot of a guest. <c>Current</c> marks the guest's present state, whose parent is the snapshot that it is based
/// on.
/// </summary>
public sealed record SnapshotView(
    string Name,
    string? Description,
    DateTimeOffset? At,
    string? Parent,
    bool Memory,
    bool Current
);

/// <summary>A backup of a guest.</summary>
public sealed record BackupView(
    string Volume,
    string Storage,
    DateTimeOffset? At,
    long? Bytes,
    string? Notes,
    bool Protected
);

/// <summary>The backups that were listed, newest first, and the unreadable storages that may contain more.</summary>
public sealed record BackupList(IReadOnlyList<BackupView> Items, IReadOnlyList<UnreadableStorage> Unread)
{
    /// <summary>Says why other backups with the guest's VMID are not listed. Null if there are none.</summary>
    public string? Note { get; init; }
}

/// <summary>
/// A storage (<c>NAME</c> when shared, else <c>NODE/NAME</c>) that could not be read. <c>reason</c> is the error.
/// </summary>
public sealed record UnreadableStorage(string Storage, string Reason);

/// <summary>A volume on a storage. <c>Kind</c> is images, rootdir, iso, vztmpl, backup, snippets or import.</summary>
public sealed record VolumeView(string Volume, string Kind, string? Format, long? Bytes, DateTimeOffset? At, int? Vmid);

/// <summary>The newest volumes, and whether there are more.</summary>
public sealed record VolumePage(IReadOnlyList<VolumeView> Items, bool More);

/// <summary>
/// A page of a task's log. <c>Next</c> is the start of the next page, or null at the end of a finished task.
/// </summary>
public sealed record TaskLog(string Upid, string? Status, string? Exit, IReadOnlyList<string> Lines, int? Next)
{
    /// <summary>Why the task failed. Only the first page has it.</summary>
    public TaskExplanation? Explanation { get; init; }
}
