using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Backups;

/// <summary>The <c>/api/backups/drills</c> endpoint.</summary>
internal static class RestoreDrillsApi
{
    public static void MapRestoreDrills(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/backups/drills", ListAsync)
            .WithTags("Backups")
            .RequireAuthorization("viewer")
            .AllowScoped()
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary("Lists restore tests, newest first, up to 500 per cluster.");

    private static async Task<Results<Ok<RestoreDrillList>, ProblemHttpResult>> ListAsync(
        string? cluster,
        LiveClusters clusters,
        RestoreDrillStore store,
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

        List<RestoreDrill> drills = [];
        foreach (var live in selected)
        {
            var visibleVmids = live.CanSeeAll() ? null : live.Current.View.Guests.Select(g => g.Vmid).ToList();
            drills.AddRange(
                from drill in await store.ListAsync(live.Key, visibleVmids, cancellationToken)
                let name = new GuestResolver(live, drill.StartedAt).Read(drill.Vmid, GuestProperty.Name)
                select drill with
                {
                    Name = name ?? drill.Name,
                }
            );
        }

        return TypedResults.Ok(new RestoreDrillList([.. drills.OrderByDescending(d => d.StartedAt)]));
    }
}
