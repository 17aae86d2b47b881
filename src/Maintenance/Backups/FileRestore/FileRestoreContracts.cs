namespace Jarvis.Maintenance.Backups;

/// <summary>A directory in a backup, with directories first.</summary>
/// <param name="Entries">At most 10,000 entries.</param>
/// <param name="Total">The number of entries in the directory.</param>
public sealed record BackupDirectory(IReadOnlyList<BackupEntry> Entries, int Total);

/// <summary>An entry of a directory in a backup.</summary>
/// <param name="Path">Identifies the entry in requests. Base64-encoded, because names need not be valid text.</param>
/// <param name="Name">The name to show.</param>
/// <param name="Kind">The type of the entry.</param>
/// <param name="SizeBytes">The size, if the backup reports one.</param>
/// <param name="ModifiedAt">The modification time of a file.</param>
public sealed record BackupEntry(
    string Path,
    string Name,
    BackupEntryKind Kind,
    long? SizeBytes,
    DateTimeOffset? ModifiedAt
);

public enum BackupEntryKind
{
    /// <summary>A disk image or partition, which can be opened but not downloaded.</summary>
    Disk,
    Directory,
    File,
    HardLink,

    /// <summary>A symbolic link, device, socket or pipe, which has no content.</summary>
    Other,
}
