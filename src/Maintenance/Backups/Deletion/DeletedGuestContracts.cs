using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// A guest that a user deleted. <c>Volume</c> is its final backup, if one was taken. <c>RestoredVmid</c> is set once it
/// has been restored.
/// </summary>
public sealed record DeletedGuest(
    string Id,
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    GuestType Type,
    string Node,
    DateTimeOffset DeletedAt,
    string DeletedBy,
    string? Volume,
    [Unit(UnitKind.Bytes)] long? BackupBytes,
    [Unit(UnitKind.GuestId)] int? RestoredVmid
)
{
    /// <summary>The disks that were deleted without being in the final backup, such as <c>scsi1</c>.</summary>
    public IReadOnlyList<string> LostDisks { get; init; } = [];

    /// <summary>Whether the final backup was removed outside Jarvis.</summary>
    public bool IsBackupMissing { get; init; }
}

/// <summary>Deleted guests, newest first.</summary>
public sealed record DeletedGuestList(IReadOnlyList<DeletedGuest> Items);
