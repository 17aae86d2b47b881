using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>One guest's backups.</summary>
/// <param name="Verdict">Whether the guest can be restored. Null for a template.</param>
/// <param name="Items">The backups, newest first.</param>
/// <param name="NotShown">The number of older backups.</param>
/// <param name="Unread">The storages that could not be listed, and that may hold more.</param>
/// <param name="CheckedAt">When the storages were listed.</param>
public sealed record GuestBackupReport(
    GuestBackupCoverage? Verdict,
    IReadOnlyList<GuestBackupRow> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnreadSource> Unread,
    DateTimeOffset? CheckedAt
) : IQuotingResult
{
    public bool QuotesUntrustedText() => Unread.Count > 0 || Verdict is { IsDescriptionTrusted: false };
}

/// <summary>A backup, with the arguments that restore it.</summary>
/// <param name="At">When the backup was created.</param>
/// <param name="Storage">The storage that holds it.</param>
/// <param name="Volume">Its volume ID.</param>
/// <param name="Node">The only node that can restore it. Null on a shared storage.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="Restorable">False if it failed verification, or its storage lacks its encryption key.</param>
/// <param name="VerifiedAt">When it passed verification. Only Proxmox Backup Server verifies backups.</param>
/// <param name="Protected">Whether it is protected from pruning and deletion.</param>
public sealed record GuestBackupRow(
    DateTimeOffset? At,
    string Storage,
    string Volume,
    string? Node,
    [Unit(UnitKind.Bytes)] long? Bytes,
    bool Restorable,
    DateTimeOffset? VerifiedAt,
    bool Protected
)
{
    internal static GuestBackupRow Create(LiveCluster cluster, BackupFile backup) =>
        new(
            backup.CreatedAt,
            backup.Storage,
            backup.VolumeId,
            cluster.Unfiltered.Storage(backup.StorageId)?.Node,
            backup.SizeBytes,
            backup.IsRestorable,
            backup.VerifiedAt,
            backup.Volume.Protected is true
        );
}
