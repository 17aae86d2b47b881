using Jarvis.Server.Clusters.Registry;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Clusters.Queries.Checks;

/// <summary>Spreads periodic checks over time, and lets urgent ones run without pauses. Checks make one call at a time either way.</summary>
internal sealed class CheckPacing(ClusterClients clients, TimeProvider clock)
{
    /// <summary>Exempts the checks of the calling async method from pauses and from the call budget.</summary>
    public void BeginBurst(LiveCluster cluster) => clients.Find(cluster)?.Budget.MarkAsBurst();

    public bool IsBursting(LiveCluster cluster) => clients.Find(cluster)?.Budget.IsBursting is true;

    public Task PauseAsync(LiveCluster cluster, TimeSpan pause, CancellationToken cancellationToken) =>
        IsBursting(cluster) ? Task.CompletedTask : Task.Delay(pause, clock, cancellationToken);
}
