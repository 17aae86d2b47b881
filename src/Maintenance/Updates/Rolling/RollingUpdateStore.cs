using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>Stores the latest rolling updates of each cluster.</summary>
internal sealed class RollingUpdateStore(Documents<RollingUpdate> documents, LongRunTracker runs)
    : RunRecordStore<RollingUpdate>(documents, runs)
{
    [Limit("Stored rolling updates per cluster")]
    private const int MaxPerCluster = 20;

    public static readonly DocumentKind<RollingUpdate> Kind = CreateKind(
        "rolling-update",
        RollingUpdatesJson.Default.RollingUpdate
    ) with
    {
        Retention = new(MaxPerCluster, update => update.StartedAt),
        ClusterLabel = "Rolling update history",
    };

    public async Task<RollingUpdate?> FindLatestAsync(string cluster, CancellationToken cancellationToken) =>
        (await ListAsync(cluster, cancellationToken)).FirstOrDefault();

    /// <summary>Lists the updates for users. One that is stored as running but does not run is shown as interrupted.</summary>
    public async Task<RollingUpdateList> ListProgressAsync(
        IEnumerable<LiveCluster> clusters,
        CancellationToken cancellationToken
    )
    {
        List<RollingUpdate> items = [];
        foreach (var cluster in clusters)
        {
            foreach (var (update, run) in await ListWithRunsAsync(cluster.Key, cancellationToken))
            {
                var state = update.State switch
                {
                    RollingUpdateState.Running when run is null => RollingUpdateState.Interrupted,
                    RollingUpdateState.Running when run.PauseReason is not null => RollingUpdateState.Pausing,
                    var stored => stored,
                };
                items.Add(update with { State = state });
            }
        }

        return new([.. items.OrderByDescending(u => u.StartedAt)]);
    }
}
