using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Assistant.Investigation;

internal static class ChangesApi
{
    private const int DefaultHours = 7 * 24;
    private const int DefaultLimit = 200;

    public static void MapChanges(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/clusters/{key}/changes", GetAsync)
            .WithTags("Cluster")
            .WithSummary("The change timeline of a guest, a node or the cluster, newest first.")
            .RequireAuthorization("viewer")
            .AllowScoped();

    private static async Task<Results<Ok<ChangeTimelineResponse>, ProblemHttpResult>> GetAsync(
        string key,
        int? vmid,
        string? node,
        int? hours,
        int? limit,
        LiveClusters clusters,
        ChangeTimeline timeline,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (Validate(cluster, vmid, node, hours, limit) is { } error)
        {
            return error.ToProblem();
        }

        var now = clock.GetUtcNow();
        var query = new ChangeQuery(
            key,
            now.AddHours(-(hours ?? DefaultHours)),
            now,
            vmid,
            node,
            limit ?? DefaultLimit
        );
        return TypedResults.Ok(await timeline.GetAsync(query, cancellationToken));
    }

    private static ApiError? Validate(LiveCluster cluster, int? vmid, string? node, int? hours, int? limit)
    {
        if (hours is < 1 or > ChangeTimeline.MaxHours || limit is < 1 or > ChangeTimeline.MaxLimit)
        {
            return ApiError.BadRequest(
                "CHANGES_RANGE",
                $"hours must be 1 to {ChangeTimeline.MaxHours}, and limit must be 1 to {ChangeTimeline.MaxLimit}."
            );
        }

        if (vmid is not null && node is not null)
        {
            return ApiError.BadRequest("CHANGES_TARGET", "Set either vmid or node, not both.");
        }

        if (vmid is { } id && cluster.Current.Guest(id) is null)
        {
            return ApiError.NotFound("GUEST_UNKNOWN", $"{cluster.Key} has no guest {id}.");
        }

        return node is not null && cluster.Current.Node(node) is null
            ? ApiError.NotFound("NODE_UNKNOWN", $"{cluster.Key} has no node '{node}'.")
            : null;
    }
}
