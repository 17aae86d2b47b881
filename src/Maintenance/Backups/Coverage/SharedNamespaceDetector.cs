using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>A backup group on a storage that another cluster's guest writes to as well.</summary>
internal readonly record struct SharedBackupGroup(string Storage, GuestType Type, int Vmid);

/// <summary>
/// Finds the backup groups whose snapshots cannot be attributed to one cluster. Call it without a scope: a cluster
/// outside the caller's scope makes the backups just as ambiguous.
/// </summary>
internal sealed class SharedNamespaceDetector(
    LiveClusters clusters,
    BackupConfigReader configReader,
    BackupStatusReader statusReader,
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
        BackupStatus status,
        IReadOnlyDictionary<string, BackupLocation> locations
    ) => FindInNamespaces(cluster, locations).Concat(FindInDirectories(cluster, status)).ToHashSet();

    private IEnumerable<SharedBackupGroup> FindInNamespaces(
        LiveCluster cluster,
        IReadOnlyDictionary<string, BackupLocation> locations
    ) =>
        from other in clusters.All
        where other.Key != cluster.Key
        let otherLocations = BackupLocation.FromStorages(configReader.GetLastStorages(other))
        from storage in locations
        where otherLocations.Values.Any(storage.Value.IsSameAs)
        from guest in other.Current.View.Guests
        where !guest.Missing
        select new SharedBackupGroup(storage.Key, guest.Type, guest.Vmid);

    /// <summary>
    /// A share can be mounted in many ways, and sites reuse addresses, so only an archive that both clusters list proves
    /// it. Guests with the same ID and name are taken for one guest that was moved between the clusters.
    /// </summary>
    private IEnumerable<SharedBackupGroup> FindInDirectories(LiveCluster cluster, BackupStatus status)
    {
        foreach (var other in clusters.All.Where(c => c.Key != cluster.Key))
        {
            var rivals = other
                .Current.View.Guests.Where(guest =>
                    !guest.Missing && cluster.Current.Guest(guest.Vmid) is { } own && own.Name != guest.Name
                )
                .ToList();
            if (rivals.Count == 0 || statusReader.GetLatest(other) is not { } otherStatus)
            {
                continue;
            }

            var archives = GetArchives(otherStatus).Select(Identify).ToHashSet();
            var storages = GetArchives(status)
                .Where(file => archives.Contains(Identify(file)))
                .Select(file => file.Storage);
            foreach (var storage in storages.Distinct())
            {
                foreach (var guest in rivals)
                {
                    yield return new(storage, guest.Type, guest.Vmid);
                }
            }
        }
    }

    private static IEnumerable<BackupFile> GetArchives(BackupStatus status) =>
        status.Inventory.Files.Where(file => file.Volume.VolId.Contains("/vzdump-", StringComparison.Ordinal));

    /// <summary>The file's name has the guest's type and ID, and the second in which the backup began.</summary>
    private static (string Name, long? Size) Identify(BackupFile file) =>
        (Path.GetFileName(file.Volume.VolId), file.Volume.Size);

    private static bool UsesPbs(LiveCluster cluster) => cluster.Current.View.Storages.Any(s => s.Type == "pbs");
}
