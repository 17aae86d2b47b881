using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Backups;

/// <summary>The <c>/api/backups/deleted-guests</c> endpoint.</summary>
internal static class DeletedGuestsApi
{
    public static void MapDeletedGuests(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/backups/deleted-guests", ListAsync)
            .WithTags("Backups")
            .RequireAuthorization("viewer")
            .AllowScoped()
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary("Lists the guests that users deleted, with their final backups, newest first.");

    private static async Task<Results<Ok<DeletedGuestList>, ProblemHttpResult>> ListAsync(
        string? cluster,
        LiveClusters clusters,
        DeletedGuestLister lister,
        CancellationToken cancellationToken
    )
    {
        var selected = clusters.All;
        if (!string.IsNullOrEmpty(cluster))
        {
            var (match, lookupError) = ClusterApi.Find(clusters, cluster);
            if (match is null)
            {
                return lookupError!.ToProblem();
            }

            selected = [match];
        }

        return TypedResults.Ok(await lister.ListAsync(selected, cancellationToken));
    }
}
