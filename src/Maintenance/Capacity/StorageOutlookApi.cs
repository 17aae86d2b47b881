using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Capacity;

/// <summary>The REST endpoint for storage forecasts.</summary>
internal static class StorageOutlookApi
{
    public static void MapStorageOutlookApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/clusters/{key}/storages", ListAsync)
            .AllowScoped()
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .ProducesProblem(404)
            .WithSummary("Each storage's usage forecast and its status on each node.");

    private static async Task<Results<Ok<StorageOutlookList>, ProblemHttpResult>> ListAsync(
        string key,
        LiveClusters clusters,
        StorageOutlookService outlook,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(await outlook.GetAsync(cluster, cancellationToken));
    }
}
