using Jarvis.Server.Clusters.State;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>A backup group on a storage that another cluster's guest writes to as well.</summary>
internal readonly record struct SharedBackupGroup(string Storage, GuestType Type, int Vmid);

/// <summary>Finds the backup groups whose snapshots cannot be attributed to one cluster.</summary>
internal sealed class SharedNamespaceDetector(LiveClusters clusters, BackupConfigReader configReader)
{
    public async Task<IReadOnlySet<SharedBackupGroup>> FindAsync(
        LiveCluster cluster,
        IReadOnlyDictionary<string, BackupLocation> locations,
        CancellationToken cancellationToken
    )
    {
        HashSet<SharedBackupGroup> groups = [];
        if (locations.Count == 0)
        {
            return groups;
        }

        // A cluster outside the caller's scope makes the backups just as ambiguous.
        using var unscoped = AmbientScope.Enter(null);
        foreach (var other in clusters.All.Where(c => c.Key != cluster.Key))
        {
            var otherLocations = await configReader.GetLocationsAsync(other, cancellationToken);
            groups.UnionWith(
                from storage in locations
                where otherLocations.Values.Any(storage.Value.IsSameAs)
                from guest in other.Current.View.Guests
                where !guest.Missing
                select new SharedBackupGroup(storage.Key, guest.Type, guest.Vmid)
            );
        }

        return groups;
    }
}
