using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Server.StartPages;

/// <summary>The <c>/api/status</c> endpoint.</summary>
internal static class StatusApi
{
    public static void AddStatusSummary(this IHostApplicationBuilder builder) =>
        builder.Services.AddSingleton<StatusReader>();

    public static void MapStatusApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/status", GetAsync)
            .AllowScoped()
            .AllowApiKeys()
            .WithTags("Monitoring")
            .RequireAuthorization("viewer")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary(
                "Returns a flat status summary of all clusters or of one, for start pages. Accepts an API key."
            );

    private static async Task<Results<Ok<StatusSummary>, ProblemHttpResult>> GetAsync(
        [MaxLength(64)] string? cluster,
        ClaimsPrincipal user,
        LiveClusters clusters,
        StatusReader reader,
        ApiKeyCallerFactory callers,
        CancellationToken cancellationToken
    )
    {
        LiveCluster? selected = null;
        if (!string.IsNullOrEmpty(cluster))
        {
            (selected, var lookupError) = ClusterApi.Find(clusters, cluster);
            if (selected is null)
            {
                return lookupError!.ToProblem();
            }
        }

        var isOperator = ApiKeyAuthenticationHandler.GetApiKey(user) is { } key
            ? (await callers.CreateRestCallerAsync(key, cancellationToken))?.Role >= Role.Operator
            : CurrentUser.From(user)?.Role >= AccountRole.Operator;
        return TypedResults.Ok(
            StatusSummaryFactory.Create(await reader.ReadAsync(selected, isOperator, cancellationToken))
        );
    }
}
