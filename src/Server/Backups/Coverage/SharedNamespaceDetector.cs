using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>A backup group on a storage that another cluster's guest writes to as well.</summary>
internal readonly record struct SharedBackupGroup(string Storage, GuestType Type, int Vmid);

/// <summary>
/// Finds the backup groups whose snapshots cannot be attributed to one cluster. Call it without a scope: a cluster
/// outside the caller's scope makes the backups just as ambiguous.
/// </summary>
internal sealed class SharedNamespaceDetector(
    LiveClusters clusters,
    BackupConfigReader configReader,
    CheckPacing pacing
)
{
    /// <summary>Reads the storages of the other clusters, for a user who is waiting.</summary>
    public async Task RefreshAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        foreach (var other in clusters.All.Where(c => c.Key != cluster.Key && UsesPbs(cluster) && UsesPbs(c)))
        {
            pacing.BeginBurst(other);
            await configReader.GetStoragesAsync(other, BackupStatusReader.CacheDuration, cancellationToken);
        }
    }

    public IReadOnlySet<SharedBackupGroup> Find(
        LiveCluster cluster,
        IReadOnlyDictionary<string, BackupLocation> locations
    ) =>
        (
            from other in clusters.All
            where other.Key != cluster.Key
            let otherLocations = BackupLocation.FromStorages(configReader.GetLastStorages(other))
            from storage in locations
            where otherLocations.Values.Any(storage.Value.IsSameAs)
            from guest in other.Current.View.Guests
            where !guest.Missing
            select new SharedBackupGroup(storage.Key, guest.Type, guest.Vmid)
        ).ToHashSet();

    private static bool UsesPbs(LiveCluster cluster) => cluster.Current.View.Storages.Any(s => s.Type == "pbs");
}
