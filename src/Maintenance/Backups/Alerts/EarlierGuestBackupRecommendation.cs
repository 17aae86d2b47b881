using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Recommends protecting the last backup of a guest whose ID another one has now. The recommendation is the cluster's, because
/// the users of the later guest may not see these backups.
/// </summary>
internal static class EarlierGuestBackupRecommendation
{
    public const string Kind = "backup-earlier-guest";

    private static readonly BackupFileRecommendation Recommendation = new(Kind, "protect_backup", file =>
        $"Protect the backup of earlier guest {file.Volume.VmId}"
    );

    public static void AddTo(HealthScan scan, BackupInventory inventory)
    {
        var atRisk = scan.GetGuests().SelectMany(ListAtRisk).ToList();
        Recommendation.AddTo(
            scan,
            atRisk,
            $"Pruning can delete the last backup of {Plural.Format(atRisk.Count, "earlier guest")} whose ID is in use again."
        );

        IEnumerable<BackupFile> ListAtRisk(GuestView guest)
        {
            var earlier = inventory.GetEarlierBackups(guest).Where(file => file.IsRestorable).ToList();
            return BackupOwner
                .ListAtRisk(earlier.Select(file => file.Volume), scan.Cluster.Ledger)
                .Select(volume => earlier.First(file => ReferenceEquals(file.Volume, volume)));
        }
    }
}
