using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds clusters, and their pools and storages.</summary>
internal sealed class ClusterReferenceLookup(LiveClusters clusters, ClusterClients clients) : IReferenceLookup
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    public IReadOnlyList<ReferenceKind> Kinds => [ReferenceKind.Cluster, ReferenceKind.Pool, ReferenceKind.Storage];

    public async Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken)
    {
        if (target.Kind is ReferenceKind.Cluster)
        {
            return clusters.Find(target.Id) is null;
        }

        var candidates = clusters
            .All.Where(c => target.Clusters.Count == 0 || target.Clusters.Contains(c.Key))
            .ToList();
        if (candidates.Count == 0 || candidates.Exists(cluster => IsPolled(cluster.Unfiltered.View, target)))
        {
            return false;
        }

        var missing = await Task.WhenAll(candidates.Select(cluster => QueryAsync(cluster, target, cancellationToken)));
        return !missing.Contains(false);
    }

    private static bool IsPolled(ClusterView view, ReferenceTarget target) =>
        target.Kind is ReferenceKind.Pool
            ? view.Guests.Any(guest => !guest.Missing && guest.Pool == target.Id)
            : view.Storages.Any(storage => !storage.Missing && storage.Name == target.Id);

    /// <summary>Proxmox lists only what the token can audit.</summary>
    private static async Task<bool> IsMissingAsync(
        ProxmoxClient client,
        ReferenceTarget target,
        CancellationToken cancellationToken
    )
    {
        var permissions = await client.GetPermissionsAsync(cancellationToken);
        return target.Kind is ReferenceKind.Pool
            ? PermissionEvaluator.HasPrivilege(permissions, $"/pool/{target.Id}", "Pool.Audit")
                && (await client.GetPoolsNowAsync(cancellationToken)).All(pool => pool.PoolId != target.Id)
            : PermissionEvaluator.HasPrivilege(permissions, $"/storage/{target.Id}", "Datastore.Audit")
                && (await client.GetStorageConfigNowAsync(cancellationToken)).All(row => row.Storage != target.Id);
    }

    /// <summary>The polled state lacks empty pools, disabled storages and whatever was just created.</summary>
    private async Task<bool> QueryAsync(
        LiveCluster cluster,
        ReferenceTarget target,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Entry.Paused || clients.Find(cluster)?.Client is not { } client)
        {
            return false;
        }

        var (isMissing, _) = await OptionalPlanRead.TryAsync(
            token => IsMissingAsync(client, target, token),
            Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        return isMissing;
    }
}
