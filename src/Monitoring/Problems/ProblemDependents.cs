using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Looks up what depends on the guest, storage, node, pool or disk that an open problem is about.</summary>
internal sealed class ProblemDependents(LiveClusters clusters, AlertStore alerts, DependencyService dependencies)
{
    public async Task<Result<DependencyReport, ApiError>> GetAsync(
        Problem problem,
        CancellationToken cancellationToken
    ) =>
        problem.ResolvedAt is null
        && clusters.Find(problem.Cluster ?? "") is { } cluster
        && Locate(problem, cluster.Current) is ([_, ..] resources, var node)
            ? await dependencies.GetDependentsAsync(cluster, resources, node, cancellationToken)
            : new DependencyReport([], [], []);

    private (IReadOnlyList<MapResource> Resources, string? Node) Locate(Problem problem, ClusterSnapshot snapshot)
    {
        var target = ResourceRef.Parse(problem.Target);
        if (snapshot.Guest(target.Vmid ?? 0) is { } guest)
        {
            return ([MapResource.Guest(guest)], guest.Node);
        }

        if (snapshot.Storage(target.StorageId ?? "") is { } storage)
        {
            return ([MapResource.Storage(storage)], storage.Node);
        }

        if (target.NodeName is not { } node)
        {
            return ([], null);
        }

        IReadOnlyList<MapResource> resources = problem.Kind switch
        {
            AlertKinds.PoolHealth or AlertKinds.ThinMetadata =>
            [
                .. ListComponents(problem).Select(name => MapResource.Pool(node, name)),
            ],
            AlertKinds.DiskHealth => [.. ListComponents(problem).Select(name => MapResource.Disk(node, name))],
            var kind when ProblemKind.Get(kind).IsNodeOutage => [MapResource.Node(node)],
            _ => [],
        };
        return (resources, node);
    }

    private IEnumerable<string> ListComponents(Problem problem) =>
        alerts
            .Active.Where(a => (a.Cluster, a.Kind, a.Target) == (problem.Cluster, problem.Kind, problem.Target))
            .SelectMany(FailingItems.ListNames);
}
