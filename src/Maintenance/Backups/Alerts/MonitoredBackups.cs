using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backups and verdicts of each cluster, as the monitor last evaluated them.</summary>
internal sealed class MonitoredBackups
{
    private readonly ConditionalWeakTable<LiveCluster, BackupInventory> _inventories = [];
    private readonly ConditionalWeakTable<LiveCluster, IReadOnlyList<BackupVerdict>> _verdicts = [];

    /// <summary>Null until the backups have been listed. An unreadable storage keeps its last listing.</summary>
    public BackupInventory? GetInventory(LiveCluster cluster) =>
        _inventories.TryGetValue(cluster, out var inventory) ? inventory : null;

    public IReadOnlyList<BackupVerdict> GetVerdicts(LiveCluster cluster) =>
        _verdicts.TryGetValue(cluster, out var verdicts) ? verdicts : [];

    public void Update(LiveCluster cluster, BackupStatus status, IReadOnlyList<BackupVerdict> verdicts)
    {
        _verdicts.AddOrUpdate(cluster, verdicts);

        // If the token sees no storage at all, the empty inventory would look like a cluster without backups.
        if (status.Error is null || status.UnreadableStorages.Count > 0)
        {
            _inventories.AddOrUpdate(cluster, status.Inventory.WithFallback(GetInventory(cluster)));
        }
    }
}
