using Jarvis.Integrations.Clusters;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Maintenance.Backups;

/// <summary>Everything that is known about one cluster's backups. It is not filtered by the caller's scope.</summary>
internal sealed record CoverageSources(BackupStatus Status)
{
    public IReadOnlyList<BackupRun> Runs { get; init; } = [];

    public IReadOnlySet<SharedBackupGroup> SharedGroups { get; init; } = new HashSet<SharedBackupGroup>();

    /// <summary>The restore tests by VMID, newest first.</summary>
    public ILookup<int, RestoreTestResult>? RestoreTests { get; init; }
}

/// <summary>Collects a cluster's backups from Proxmox VE and backup servers, with their tasks and restore tests.</summary>
internal sealed class CoverageSourceReader(
    BackupStatusReader statusReader,
    BackupTaskHistory history,
    SharedNamespaceDetector sharedNamespaces,
    IPbsStateSource backupServers,
    BackupOwnerChecker owners,
    RestoreDrillStore restoreTests
)
{
    private readonly PbsListingMerger _merger = new();

    /// <summary>For a user who is waiting. Reads what is outdated or older than <paramref name="maxAge"/>.</summary>
    public async Task<CoverageSources> ReadAsync(
        LiveCluster cluster,
        TimeSpan maxAge,
        CancellationToken cancellationToken
    )
    {
        using var unscoped = AmbientScope.Enter(null);
        var status = await statusReader.GetAsync(cluster, maxAge, cancellationToken);
        await sharedNamespaces.RefreshAsync(cluster, cancellationToken);
        return await CombineAsync(cluster, status, cancellationToken);
    }

    /// <summary>Returns what was last listed. Null before the first listing.</summary>
    public async Task<CoverageSources?> GetLatestAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        statusReader.GetLatest(cluster) is { } status ? await CombineAsync(cluster, status, cancellationToken) : null;

    private async Task<CoverageSources> CombineAsync(
        LiveCluster cluster,
        BackupStatus status,
        CancellationToken cancellationToken
    )
    {
        await owners.CheckAsync(cluster, status.Inventory, cancellationToken);
        var tests = await restoreTests.GetResultsAsync(cluster.Key, cancellationToken);
        var locations = BackupLocation.FromStorages(status.Storages);
        var servers = locations.Count == 0 ? [] : await backupServers.GetAllAsync(cancellationToken);
        return new(_merger.Merge(status, cluster.Current.View, locations, servers))
        {
            Runs = history.GetRuns(cluster),
            SharedGroups = sharedNamespaces.Find(cluster, status, locations),
            RestoreTests = tests.OrderByDescending(test => test.FinishedAt).ToLookup(test => test.Vmid),
        };
    }
}
