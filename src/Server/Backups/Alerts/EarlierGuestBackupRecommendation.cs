using System.Text.Json.Nodes;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>
/// Recommends protecting the last backup of a guest whose ID another one has now. The recommendation is the cluster's, because
/// the users of the later guest may not see these backups.
/// </summary>
internal static class EarlierGuestBackupRecommendation
{
    public const string Kind = "backup-earlier-guest";
    private const int MaxListed = 25;

    public static void AddTo(HealthScan scan, BackupInventory inventory)
    {
        var cluster = scan.Cluster;
        scan.Checked.Add((Kind, ResourceRef.Cluster));
        var atRisk = scan.GetGuests().SelectMany(ListAtRisk).ToList();
        if (atRisk.Count > 0)
        {
            var listed = atRisk.Take(MaxListed).ToList();
            scan.AddRecommendation(
                Kind,
                ResourceRef.Cluster,
                $"Pruning can delete the last backup of {Plural.Format(atRisk.Count, "earlier guest")} whose ID is in use again.",
                [.. listed.Select(file => new Evidence("backup", file.VolumeId))]
            );
            scan.Recommendations[^1] = scan.Recommendations[^1] with { Proposals = listed.ConvertAll(CreateFix) };
        }

        IEnumerable<BackupFile> ListAtRisk(GuestView guest)
        {
            var earlier = inventory.GetEarlierBackups(guest).Where(file => file.IsRestorable).ToList();
            return BackupOwner
                .ListAtRisk(earlier.Select(file => file.Volume), cluster.Ledger)
                .Select(volume => earlier.First(file => ReferenceEquals(file.Volume, volume)));
        }

        ProposedCall CreateFix(BackupFile file)
        {
            var arguments = new JsonObject { ["volume"] = file.VolumeId };
            if (cluster.Current.Storage(file.StorageId)?.Node is { } node)
            {
                arguments["node"] = node;
            }

            return new(
                "protect_backup",
                arguments.ToJsonString(),
                $"Protect the backup of earlier guest {file.Volume.VmId}"
            );
        }
    }
}
