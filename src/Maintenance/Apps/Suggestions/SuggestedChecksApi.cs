using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Apps;

/// <summary>
/// The <c>/api/service-checks/suggestions</c> endpoint. It contacts addresses that guests report, so it needs
/// the role that adding a check needs.
/// </summary>
internal static class SuggestedChecksApi
{
    public static void MapSuggestedChecksApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/service-checks/suggestions", ListAsync)
            .WithTags("Monitoring")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary("Lists service checks that suit the discovered apps and pass now.");

    private static async Task<Results<Ok<SuggestedCheckList>, ProblemHttpResult>> ListAsync(
        string? cluster,
        int? vmid,
        LiveClusters clusters,
        CheckSuggester suggester,
        CancellationToken cancellationToken
    )
    {
        var selected = clusters.All;
        if (!string.IsNullOrEmpty(cluster))
        {
            var lookup = MonitorApi.FindCluster(clusters, cluster);
            if (lookup.Value is not { } match)
            {
                return lookup.Error!.ToProblem();
            }

            selected = [match];
        }

        return TypedResults.Ok(await suggester.ListAsync(selected, vmid, cancellationToken));
    }
}
