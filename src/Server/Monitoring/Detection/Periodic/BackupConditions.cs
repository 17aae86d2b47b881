using System.Globalization;
using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection.Periodic;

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

        var name = string.Create(CultureInfo.InvariantCulture, $"{guest.Name} ({guest.Vmid})");
        var failed = backups.Count(b => b.FailedVerification);
        var allFailed = failed == backups.Count;
        return new(
            AlertKinds.BackupVerification,
            $"guest/{guest.Vmid}",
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
