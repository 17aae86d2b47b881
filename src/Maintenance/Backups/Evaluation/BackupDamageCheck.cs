using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Finds backups that cannot be restored. Each storage is checked separately, so that a good copy does not hide a
/// broken one. The backups are those of one guest, newest first.
/// </summary>
internal static class BackupDamageCheck
{
    public const string VerificationKind = "backup-verification";
    public const string KeyKind = "backup-key";
    public const string RestoreTestKind = "backup-restore-test";

    public const string KeyAdvice = "Upload the original key under Datacenter → Storage → Encryption.";

    /// <summary>Returns a storage's newest verified backup if it is damaged.</summary>
    public static BackupFile? FindDamaged(IEnumerable<BackupFile> backups) =>
        backups.Where(b => b.WasVerified).DistinctBy(b => b.Storage).FirstOrDefault(b => b.FailedVerification);

    /// <summary>Returns a storage's newest backup if the storage lacks its key.</summary>
    public static BackupFile? FindWithoutKey(IEnumerable<BackupFile> backups) =>
        backups.DistinctBy(b => b.Storage).FirstOrDefault(b => b.LacksKey);

    public static AlertCondition DescribeDamaged(GuestView guest, BackupFile damaged, List<BackupFile> backups)
    {
        var name = guest.DisplayName;
        var failed = backups.Count(b => b.FailedVerification);
        return new(
            VerificationKind,
            guest.Ref,
            guest.Node,
            name,
            GetSeverity(backups),
            failed == backups.Count
                ? LiveText.Create($"All backups of {guest.LiveName} failed verification.")
                : LiveText.Create($"A backup of {guest.LiveName} failed verification."),
            [
                new(damaged.VolumeId, "failed", "ok", damaged.CreatedAt),
                new("damaged backups", string.Create(CultureInfo.InvariantCulture, $"{failed} of {backups.Count}")),
            ]
        );
    }

    public static AlertCondition DescribeWithoutKey(GuestView guest, BackupFile backup, List<BackupFile> backups) =>
        new(
            KeyKind,
            guest.Ref,
            guest.Node,
            guest.DisplayName,
            GetSeverity(backups),
            DescribeMissingKey(guest.LiveName, backup.Storage),
            [
                new("key of the backup", backup.Volume.Encrypted ?? "", null, backup.CreatedAt),
                Evidence.ForAdvice(KeyAdvice),
            ]
        );

    /// <summary>A later backup can have the same fault, so only a restore test that passes ends the problem.</summary>
    public static AlertCondition? CheckRestoreTest(GuestView guest, RestoreTestResult? latest) =>
        latest?.Error is { } error
            ? new(
                RestoreTestKind,
                guest.Ref,
                guest.Node,
                guest.DisplayName,
                AlertSeverity.Warning,
                $"The restore test of {guest.LiveName} failed: {error}",
                [Evidence.ForFailure("restore test", error, latest.FinishedAt)]
            )
            : null;

    public static LiveText DescribeMissingKey(LiveText guests, string storage) =>
        $"The backups of {guests} on {storage} cannot be restored: the storage does not have their encryption key.";

    private static AlertSeverity GetSeverity(List<BackupFile> backups) =>
        backups.Exists(b => b.IsRestorable) ? AlertSeverity.Warning : AlertSeverity.Critical;
}
