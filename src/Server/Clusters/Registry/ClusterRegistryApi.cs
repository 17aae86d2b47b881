using System.Security.Claims;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Clusters.Registry;

/// <summary>Administrator endpoints for adding, changing and removing clusters.</summary>
internal static class ClusterRegistryApi
{
    private const int MaxBodyBytes = 8 * 1024;

    public static void MapClusterRegistryApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api")
            .WithTags("Cluster")
            .RequireAuthorization("admin")
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        api.MapPost("/clusters/probe", ProbeAsync)
            .WithSummary("Returns the certificate that an address presents. No secret is sent to the address.");
        api.MapPost("/clusters/test", TestAsync).WithSummary("Tests a token and reports what it can see.");
        api.MapPost("/clusters", AddAsync).WithSummary("Adds a cluster and starts monitoring it.");
        api.MapPost("/demo", AddDemoAsync).WithSummary("Adds a simulated cluster that runs inside the server.");
        api.MapGet("/clusters/{key}/settings", GetSettings).WithSummary("A cluster's connection and polling settings.");
        api.MapPatch("/clusters/{key}", ChangeAsync)
            .WithSummary("Renames, pauses or resumes a cluster, or changes its address, certificate or token.");
        api.MapDelete("/clusters/{key}", RemoveAsync)
            .WithSummary("Removes a cluster and deletes its token and metric history.");
    }

    private static async Task<Results<Ok<ProbeResponse>, ProblemHttpResult>> ProbeAsync(
        ProbeRequest request,
        ClusterConnectionTester contact,
        CancellationToken cancellationToken
    )
    {
        var probed = await contact.ProbeAsync(request.Address, cancellationToken);
        return probed.Value is { } response ? TypedResults.Ok(response) : probed.Error!.ToProblem();
    }

    private static async Task<Results<Ok<ConnectionTestResponse>, ProblemHttpResult>> TestAsync(
        ConnectionTestRequest request,
        ClusterConnectionTester contact,
        CancellationToken cancellationToken
    )
    {
        var tested = await contact.TestAsync(
            request.Address,
            request.Fingerprint is { } fingerprint ? [fingerprint] : [],
            request.Token,
            cancellationToken
        );
        return tested.Value is { } connection ? TypedResults.Ok(connection.Response) : tested.Error!.ToProblem();
    }

    private static async Task<Results<Created<ClusterListing>, ProblemHttpResult>> AddAsync(
        AddClusterRequest request,
        ClusterRegistry roster,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ToCreatedResult(await roster.AddAsync(request, GetUserName(user), cancellationToken));

    private static async Task<Results<Created<ClusterListing>, ProblemHttpResult>> AddDemoAsync(
        DemoRequest request,
        ClusterRegistry roster,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ToCreatedResult(await roster.AddDemoAsync(request.Scenario, GetUserName(user), cancellationToken));

    private static Results<Ok<ClusterSettings>, ProblemHttpResult> GetSettings(
        string key,
        LiveClusters clusters,
        ClusterRegistry roster
    ) => clusters.Find(key) is { } cluster ? TypedResults.Ok(roster.GetSettings(cluster)) : UnknownCluster(key);

    private static async Task<Results<Ok<ClusterSettings>, ProblemHttpResult>> ChangeAsync(
        string key,
        ChangeClusterRequest request,
        ClusterRegistry roster,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var changed = await roster.ChangeAsync(key, request, GetUserName(user), cancellationToken);
        return changed.Value is { } cluster ? TypedResults.Ok(roster.GetSettings(cluster)) : changed.Error!.ToProblem();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        string key,
        ClusterRegistry roster,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await roster.RemoveAsync(key, GetUserName(user), cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.NoContent();

    private static Results<Created<ClusterListing>, ProblemHttpResult> ToCreatedResult(ApiResult<LiveCluster> added) =>
        added.Value is { } cluster
            ? TypedResults.Created($"/api/clusters/{cluster.Key}", ClusterListing.From(cluster))
            : added.Error!.ToProblem();

    private static ProblemHttpResult UnknownCluster(string key) =>
        ApiError.NotFound("CLUSTER_UNKNOWN", $"No cluster has the key '{key}'.").ToProblem();

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}
