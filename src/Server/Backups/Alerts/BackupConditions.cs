using System.Globalization;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>Alert conditions for damaged backups.</summary>
internal static class BackupConditions
{
    /// <summary>A warning when the guest's newest verified backup is damaged; critical when it has no other backup.</summary>
    public static AlertCondition? CheckVerification(GuestView guest, BackupInventory inventory)
    {
        var backups = inventory.GetBackups(guest).ToList();
        if (backups.Find(b => b.WasVerified) is not { FailedVerification: true } damaged)
        {
            return null;
        }

        var name = guest.DisplayName;
        var failed = backups.Count(b => b.FailedVerification);
        var allFailed = failed == backups.Count;
        return new(
            StoredBackupsCheck.VerificationKind,
            guest.Ref,
            guest.Node,
            name,
            allFailed ? AlertSeverity.Critical : AlertSeverity.Warning,
            allFailed ? $"All backups of {name} failed verification." : $"A backup of {name} failed verification.",
            [
                new(damaged.VolumeId, "failed", "ok", damaged.CreatedAt),
                new("damaged backups", string.Create(CultureInfo.InvariantCulture, $"{failed} of {backups.Count}")),
            ]
        );
    }
}
