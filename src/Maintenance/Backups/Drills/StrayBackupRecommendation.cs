using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Reports the backups that a job for all guests took of the temporary guest of a restore test. Proxmox prunes a VMID
/// only after its next backup, so they would stay forever.
/// </summary>
internal sealed class StrayBackupRecommendation(RestoreDrillStore store)
{
    public const string Kind = "backup-of-restore-test";

    private static readonly BackupFileRecommendation Recommendation = new(Kind, "delete_backup", file =>
        $"Delete the backup of temporary guest {file.Volume.VmId}"
    );

    /// <summary>The nodes' clocks can differ from Jarvis's.</summary>
    private static readonly TimeSpan MaxClockOffset = TimeSpan.FromMinutes(10);

    /// <summary>A running backup job delays the cleanup. A later backup can be that of another guest with the VMID.</summary>
    private static readonly TimeSpan MaxCleanupDelay = TimeSpan.FromDays(1);

    public async Task AddToAsync(HealthScan scan, BackupStatus status, CancellationToken cancellationToken)
    {
        var cluster = scan.Cluster;
        if (status.Error is not null)
        {
            return;
        }

        var drills = (await store.ListAsync(cluster.Key, null, cancellationToken)).ToLookup(d => d.TemporaryVmid);
        var strays = status.Inventory.Files.Where(IsStray).ToList();
        if (strays.Count == 0 && status.UnreadableStorages.Count > 0)
        {
            return;
        }

        Recommendation.AddTo(
            scan,
            strays,
            $"A backup job has left {Plural.Format(strays.Count, "backup")} of the temporary guest of a restore test."
        );

        bool IsStray(BackupFile file)
        {
            if (file.Volume is not { VmId: { } vmid, Protected: not true } || cluster.Current.Guest(vmid) is not null)
            {
                return false;
            }

            // The notes outlast the record of the test, if the job writes the guest's name there.
            return drills.Contains(vmid)
                ? drills[vmid].Any(drill => WasTakenDuring(file, drill))
                : file.Volume.Notes?.Contains(DrillOwnership.NamePrefix, StringComparison.Ordinal) is true;
        }
    }

    private static bool WasTakenDuring(BackupFile file, RestoreDrill drill) =>
        drill.Cleanup is RestoreDrillCleanup.Removed
        && file.CreatedAt >= drill.StartedAt - MaxClockOffset
        && file.CreatedAt <= (drill.FinishedAt ?? drill.StartedAt) + MaxCleanupDelay;
}
