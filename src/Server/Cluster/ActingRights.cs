namespace Jarvis.Server.Cluster;

/// <summary>For who does something beside watching: whether a cluster's token may.</summary>
internal sealed class ActingRights(Lookups lookups, ClusterClients clients)
{
    private static readonly TimeSpan Keep = TimeSpan.FromMinutes(10);

    /// <summary>What this async method and those that it calls ask from now on is not counted as watching.</summary>
    public void Act(LiveCluster cluster) => clients.Of(cluster)?.Budget.Act();

    /// <summary>Null where that cannot be read now.</summary>
    public async Task<bool?> MayActAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        (
            await lookups.AskAsync(
                cluster,
                "permissions",
                Keep,
                1,
                client => client.GetPermissionsAsync(CancellationToken.None),
                cancellationToken
            )
        ).Value
            is { } rights
            ? rights.Values.Any(held => held.ContainsKey("VM.PowerMgmt") || held.ContainsKey("Sys.PowerMgmt"))
            : null;
}
