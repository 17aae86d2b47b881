using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Clusters;

/// <summary>The REST endpoint for what a guest needs and what needs it.</summary>
internal static class DependenciesApi
{
    public static void MapDependenciesApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/clusters/{key}/guests/{vmid:int}/dependencies", GetAsync)
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("What a guest needs, what needs it, and what Jarvis does not know about that.");

    private static async Task<Results<Ok<DependencyReport>, ProblemHttpResult>> GetAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        DependencyService dependencies,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var (cluster, guest) = found.Value;
        return LookupApi.ToHttpResult(await dependencies.GetForGuestAsync(cluster, guest, cancellationToken));
    }
}
