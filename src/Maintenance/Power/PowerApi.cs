using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// The <c>/api/power</c> endpoints. They work while the kill switch is on. Tools shut down and start a cluster and set
/// up its power plan, because that needs an approval.
/// </summary>
internal static class PowerApi
{
    public static void MapPower(this IEndpointRouteBuilder app)
    {
        var power = app.MapGroup("/api/power")
            .WithTags("Power")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(503);
        power
            .MapGet("", GetOverviewAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Returns a cluster's power plan and its latest shutdowns.");
        power
            .MapGet("/readiness", GetReadinessAsync)
            .RequireAuthorization("operator")
            .WithSummary("Returns the shutdown order, its duration, and who wakes the first node.");
        power
            .MapGet("/protected", ListProtectedAsync)
            .RequireAuthorization("operator")
            .WithSummary("Lists the protected nodes and guests that a shutdown or reboot can include.");
        power
            .MapPut("/order", SaveOrderAsync)
            .RequireAuthorization("admin")
            .WithMetadata(new RequestSizeLimitAttribute(128 * 1024))
            .WithSummary("Saves the shutdown order.");
        power
            .MapPatch("/plan", SetModeAsync)
            .RequireAuthorization("admin")
            .WithMetadata(new RequestSizeLimitAttribute(1024))
            .WithSummary("Arms the power plan, or sets it to report only.");
        power
            .MapDelete("/plan", DeletePlanAsync)
            .RequireAuthorization("admin")
            .WithSummary("Deletes the power plan and revokes its approval.");
        power
            .MapDelete("/sequences/{id:guid}", DiscardAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(409)
            .WithSummary("Closes an unfinished shutdown without restoring anything.");
    }

    private static async Task<Results<Ok<PowerOverview>, ProblemHttpResult>> GetOverviewAsync(
        string? cluster,
        LiveClusters clusters,
        PowerService power,
        CancellationToken cancellationToken
    )
    {
        var (match, lookupError) = ClusterApi.Find(clusters, cluster);
        if (match is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(await power.GetOverviewAsync(match, cancellationToken));
    }

    private static async Task<Results<Ok<PowerReadiness>, ProblemHttpResult>> GetReadinessAsync(
        string? cluster,
        LiveClusters clusters,
        PowerService power,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        var (match, lookupError) = ClusterApi.Find(clusters, cluster);
        if (match is null)
        {
            return lookupError!.ToProblem();
        }

        var (readiness, error) = await power.GetReadinessAsync(match, cancellationToken);
        if (readiness is null)
        {
            return error!.ToProblem();
        }

        versions.SendETag(readiness.Version);
        return TypedResults.Ok(readiness);
    }

    private static async Task<Results<Ok<List<ProtectedResource>>, ProblemHttpResult>> ListProtectedAsync(
        string? cluster,
        LiveClusters clusters,
        ShutdownProtection protection,
        CancellationToken cancellationToken
    )
    {
        var (match, lookupError) = ClusterApi.Find(clusters, cluster);
        if (match is null)
        {
            return lookupError!.ToProblem();
        }

        var nodes = match.Current.View.Nodes.Select(node => node.Name).ToList();
        return TypedResults.Ok(await protection.ListAsync(match, nodes, cancellationToken));
    }

    private static Task<Results<NoContent, ProblemHttpResult>> SaveOrderAsync(
        string? cluster,
        ShutdownSettings settings,
        LiveClusters clusters,
        PowerService power,
        VersionHeaders versions,
        ClaimsPrincipal user
    ) =>
        ChangeAsync(clusters, cluster, match =>
            power.SaveShutdownSettingsAsync(match, settings, versions.IfMatch, user.Identity?.Name)
        );

    private static Task<Results<NoContent, ProblemHttpResult>> SetModeAsync(
        string? cluster,
        PowerPlanModeRequest request,
        LiveClusters clusters,
        PowerService power,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(clusters, cluster, match =>
            power.SetModeAsync(match, request.Mode, user.Identity?.Name, cancellationToken)
        );

    private static Task<Results<NoContent, ProblemHttpResult>> DeletePlanAsync(
        string? cluster,
        LiveClusters clusters,
        PowerService power,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ChangeAsync(clusters, cluster, match => power.DeletePlanAsync(match, user.Identity?.Name, cancellationToken));

    private static Task<Results<NoContent, ProblemHttpResult>> DiscardAsync(
        Guid id,
        string? cluster,
        LiveClusters clusters,
        PowerService power,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ChangeAsync(clusters, cluster, match => power.DiscardAsync(match, id, user.Identity?.Name, cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> ChangeAsync(
        LiveClusters clusters,
        string? cluster,
        Func<LiveCluster, Task<ApiError?>> change
    )
    {
        var (match, lookupError) = ClusterApi.Find(clusters, cluster);
        if (match is null)
        {
            return lookupError!.ToProblem();
        }

        return await change(match) is { } error ? error.ToProblem() : TypedResults.NoContent();
    }
}
