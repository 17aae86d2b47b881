using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Backups.Pbs;
using Jarvis.Server.Clusters.State;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>Everything that is known about one cluster's backups. It is not filtered by the caller's scope.</summary>
internal sealed record CoverageSources(
    BackupStatus Status,
    BackupConfig Config,
    IReadOnlySet<SharedBackupGroup> SharedGroups,
    ILookup<int, RestoreTestResult> RestoreTests
);

/// <summary>Collects a cluster's backups from Proxmox VE and backup servers, with their settings and restore tests.</summary>
internal sealed class CoverageSourceReader(
    BackupStatusReader statusReader,
    BackupConfigReader configReader,
    SharedNamespaceDetector sharedNamespaces,
    IPbsStateSource backupServers,
    IEnumerable<IRestoreTestHistory> testHistories
)
{
    private readonly PbsListingMerger _merger = new();

    public async Task<CoverageSources> ReadAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        using var unscoped = AmbientScope.Enter(null);
        List<RestoreTestResult> tests = [];
        foreach (var history in testHistories)
        {
            tests.AddRange(await history.GetResultsAsync(cluster.Key, cancellationToken));
        }

        var testsByVmid = tests.OrderByDescending(test => test.FinishedAt).ToLookup(test => test.Vmid);
        var status = await statusReader.GetAsync(cluster, cancellationToken);
        if (status.ListedAt is null)
        {
            return new(status, BackupConfig.Empty, new HashSet<SharedBackupGroup>(), testsByVmid);
        }

        var locations = await configReader.GetLocationsAsync(cluster, cancellationToken);
        var servers = locations.Count == 0 ? [] : await backupServers.GetAllAsync(cancellationToken);
        return new(
            _merger.Merge(status, cluster.Current.View, locations, servers),
            await configReader.GetAsync(cluster, status.Jobs, cancellationToken),
            await sharedNamespaces.FindAsync(cluster, locations, cancellationToken),
            testsByVmid
        );
    }
}
