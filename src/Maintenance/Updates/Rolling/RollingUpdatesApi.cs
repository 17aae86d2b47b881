using Jarvis.Integrations.Clusters;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Updates;

/// <summary>The <c>/api/rolling-updates</c> endpoint. Tools start, pause and resume an update.</summary>
internal static class RollingUpdatesApi
{
    public static void MapRollingUpdates(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/rolling-updates", ListAsync)
            .WithTags("Automation")
            .RequireAuthorization("viewer")
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary("Lists rolling updates with the progress of each node, newest first.");

    private static async Task<Results<Ok<RollingUpdateList>, ProblemHttpResult>> ListAsync(
        string? cluster,
        LiveClusters clusters,
        RollingUpdateStore store,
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
