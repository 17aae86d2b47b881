using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Capacity;

/// <summary>The REST endpoints for the HA and replication state. Changes are tools.</summary>
internal static class HaApi
{
    private static readonly TimeSpan ChoicesMaxAge = TimeSpan.FromSeconds(2);

    public static void MapHaApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/clusters/{key}")
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .ProducesProblem(404);
        api.MapGet("/ha", GetOverviewAsync)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("The HA resources and replication jobs of a cluster, with their states.");
        api.MapGet("/guests/{vmid:int}/ha", GetGuestAsync)
            .AllowScoped()
            .WithSummary("A guest's HA state and replication jobs, and what happens to it if its node fails.");
        api.MapGet("/guests/{vmid:int}/ha-choices", GetChoicesAsync)
            .AllowScoped(ScopeAccess.WholeClusters)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("The HA groups, and the nodes to which a guest can be replicated.");
    }

    private static async Task<Results<Ok<HaOverview>, ProblemHttpResult>> GetOverviewAsync(
        string key,
        LiveClusters clusters,
        HaStateReader reader,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(await reader.ReadClusterAsync(cluster, cancellationToken));
    }

    private static async Task<Results<Ok<GuestHaState>, ProblemHttpResult>> GetGuestAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        HaStateReader reader,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        return TypedResults.Ok(await reader.ReadGuestAsync(cluster, guest, cancellationToken));
    }

    private static async Task<Results<Ok<GuestHaChoices>, ProblemHttpResult>> GetChoicesAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        ClusterReaders readers,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        return LookupApi.ToHttpResult(
            await readers
                .For(cluster, CallerScope.Current)
                .ReadAsync(
                    ChoicesMaxAge,
                    client => ReadChoicesAsync(client, cluster.Current.View, guest),
                    cancellationToken
                )
        );
    }

    private static async Task<GuestHaChoices> ReadChoicesAsync(ProxmoxClient client, ClusterView view, GuestView guest)
    {
        var type = guest.GetApiType();
        var config = client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, CancellationToken.None);
        var replication = client.GetReplicationJobsNowAsync(CancellationToken.None);
        var groups = NodeLossReader.ReadGroupsAsync(client, CancellationToken.None);
        var volumes = GuestVolume.From(await config);
        var jobs = await replication;
        return new(
            [.. (await groups ?? []).Select(group => group.Group).Order(StringComparer.Ordinal)],
            ReplicationRules.FindObstacle(view, guest, volumes),
            [
                .. from node in view.Nodes
                where !node.Missing && node.Name != guest.Node
                select new ReplicationTarget(
                    node.Name,
                    ReplicationRules.FindTargetObstacle(view, guest, volumes, node, jobs)?.Reason
                ),
            ]
        );
    }
}
