using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Updates;

/// <summary>The endpoints for pending and past guest updates. The <c>safe_update_guest</c> tool starts an update.</summary>
internal static class GuestUpdatesApi
{
    public static void MapGuestUpdates(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/guest-updates", ListAsync)
            .WithTags("Automation")
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary("Lists the progress and result of safe updates per guest, newest first.");
        app.MapGet("/api/clusters/{key}/pending-guest-updates", ListPending)
            .WithTags("Automation")
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("The pending updates of the containers and VMs that were checked in the last day.");
    }

    private static Results<Ok<PendingGuestUpdateList>, ProblemHttpResult> ListPending(
        string key,
        LiveClusters clusters,
        PendingUpdateCache cache
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(cache.List(cluster));
    }

    private static async Task<Results<Ok<GuestUpdateList>, ProblemHttpResult>> ListAsync(
        string? cluster,
        LiveClusters clusters,
        GuestUpdateStore store,
        CancellationToken cancellationToken
    )
    {
        if (string.IsNullOrEmpty(cluster))
        {
            return TypedResults.Ok(await store.ListProgressAsync(clusters.All, cancellationToken));
        }

        var (match, lookupError) = ClusterApi.Find(clusters, cluster);
        if (match is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(await store.ListProgressAsync([match], cancellationToken));
    }
}
