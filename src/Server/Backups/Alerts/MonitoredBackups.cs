using System.Runtime.CompilerServices;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>The backups and backup jobs of each cluster, as the monitor's checks last read them.</summary>
internal sealed class MonitoredBackups(BackupDataReader backupData)
{
    private readonly ConditionalWeakTable<LiveCluster, BackupInventory> _inventories = [];
    private readonly ConditionalWeakTable<LiveCluster, IReadOnlyList<ScheduledBackup>> _jobs = [];

    /// <summary>Null until the backups have been listed.</summary>
    public BackupInventory? GetInventory(LiveCluster cluster) =>
        _inventories.TryGetValue(cluster, out var inventory) ? inventory : null;

    /// <summary>Null until the jobs have been read.</summary>
    public IReadOnlyList<ScheduledBackup>? GetJobs(LiveCluster cluster) =>
        _jobs.TryGetValue(cluster, out var jobs) ? jobs : null;

    /// <summary>Reads the backups and the jobs again. Returns null if the backups cannot be listed.</summary>
    public async Task<BackupInventory?> RefreshAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        if (await backupData.GetBackupsAsync(cluster, cancellationToken) is not { } listed)
        {
            return null;
        }

        var inventory = listed.WithFallback(GetInventory(cluster));
        _inventories.AddOrUpdate(cluster, inventory);
        await RefreshJobsAsync(cluster, cancellationToken);
        return inventory;
    }

    public async Task RefreshJobsAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        if (await backupData.GetBackupJobsAsync(cluster, cancellationToken) is { } jobs)
        {
            _jobs.AddOrUpdate(cluster, jobs);
        }
    }
}
