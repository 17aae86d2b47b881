using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Answers detection's questions about what is expected, such as an offline backup server, from the watcher's copy.</summary>
internal sealed class CopiedClusterRules(WatcherFiles files, LiveClusters clusters)
    : IAlertSilencePolicy,
        IExpectedStorageStateSource
{
    public CopiedClusters Current { get; set; } = files.ReadClusters();

    /// <summary>A watcher fixes nothing, so only "Record only" silences an alert.</summary>
    public Task<DateTimeOffset?> GetSilencedUntilAsync(Alert alert, CancellationToken cancellationToken)
    {
        var guest = alert.Resource.Vmid is { } vmid ? clusters.Find(alert.Cluster)?.Current.Guest(vmid) : null;
        var rules = Find(alert.Cluster)?.Autonomy ?? new();
        var level = AutonomyResolver.Resolve(rules, demo: false, runbook: "", guest?.Tags ?? []).Level;
        return Task.FromResult<DateTimeOffset?>(level is AutonomyLevel.Watch ? DateTimeOffset.MaxValue : null);
    }

    public Task<IReadOnlyList<(string Target, ExpectedStorageState State)>> GetAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        List<(string Target, ExpectedStorageState State)> states = [];
        if (Find(cluster.Key) is { } copy)
        {
            states.AddRange(copy.OfflineStorages.Select(target => (target, ExpectedStorageState.Offline)));
            states.AddRange(copy.CacheStorages.Select(target => (target, ExpectedStorageState.Cache)));
        }

        return Task.FromResult<IReadOnlyList<(string Target, ExpectedStorageState State)>>(states);
    }

    /// <summary>Only the health check asks this, and a watcher runs none.</summary>
    public Task<IReadOnlyList<string>> ListSometimesOffAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    ) => Task.FromResult<IReadOnlyList<string>>([]);

    private WatcherCluster? Find(string key) => Current.Clusters.FirstOrDefault(cluster => cluster.Key == key);
}
