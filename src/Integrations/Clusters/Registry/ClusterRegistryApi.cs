using System.Security.Claims;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Integrations.Clusters;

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
        api.MapPost("/clusters/test", TestAsync)
            .WithMetadata(new SharedBody(typeof(AddClusterRequest)))
            .WithSummary("Tests a token and reports what it can see.");
        api.MapPost("/clusters", AddAsync).WithSummary("Adds a cluster and starts monitoring it.");
        api.MapPost("/demo", AddDemoAsync).WithSummary("Adds a simulated cluster that runs inside the server.");
        api.MapGet("/clusters/{key}/settings", GetSettings).WithSummary("A cluster's connection and polling settings.");
        api.MapPatch("/clusters/{key}", ChangeAsync)
            .WithSummary("Renames, pauses or resumes a cluster, or changes its address, certificate or token.");
        api.MapGet("/clusters/{key}/removal", GetRemoval)
            .WithSummary("Lists what the removal of a cluster deletes and keeps.");
        api.MapDelete("/clusters/{key}", RemoveAsync)
            .WithSummary(
                "Removes a cluster and deletes its data. Each alsoDelete selects optional data, and needs a recent sign-in."
            );
    }

    private static async Task<Results<Ok<ProbeResponse>, ProblemHttpResult>> ProbeAsync(
        ProbeRequest request,
        ClusterConnectionTester tester,
        CancellationToken cancellationToken
    )
    {
        var probed = await tester.ProbeAsync(request.Address, cancellationToken);
        return probed.Value is { } response ? TypedResults.Ok(response) : probed.Error!.ToProblem();
    }

    private static async Task<Results<Ok<ConnectionTestResponse>, ProblemHttpResult>> TestAsync(
        ConnectionTestRequest request,
        ClusterConnectionTester tester,
        CancellationToken cancellationToken
    )
    {
        var tested = await tester.TestAsync(
            request.Address,
            request.Fingerprint is { } fingerprint ? [fingerprint] : [],
            request.Token,
            cancellationToken
        );
        return tested.Value is { } connection ? TypedResults.Ok(connection.Response) : tested.Error!.ToProblem();
    }

    private static async Task<Results<Created<ClusterListing>, ProblemHttpResult>> AddAsync(
        AddClusterRequest request,
        ClusterRegistry registry,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ToCreatedResult(await registry.AddAsync(request, GetUserName(user), cancellationToken));

    private static async Task<Results<Created<ClusterListing>, ProblemHttpResult>> AddDemoAsync(
        DemoRequest request,
        ClusterRegistry registry,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ToCreatedResult(await registry.AddDemoAsync(request.Scenario, GetUserName(user), cancellationToken));

    private static Results<Ok<ClusterSettings>, ProblemHttpResult> GetSettings(
        string key,
        LiveClusters clusters,
        ClusterClients clients,
        ClusterStore store,
        VersionHeaders versions
    )
    {
        if (clusters.Find(key) is not { } cluster)
        {
            return UnknownCluster(key);
        }

        versions.SendETag(store.GetVersion(key));
        return TypedResults.Ok(ToSettings(cluster, clients));
    }

    private static async Task<Results<Ok<ClusterSettings>, ProblemHttpResult>> ChangeAsync(
        string key,
        ChangeClusterRequest request,
        ClusterRegistry registry,
        ClusterClients clients,
        ClusterStore store,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var changed = await registry.ChangeAsync(key, request, versions.IfMatch, GetUserName(user), cancellationToken);
        if (changed.Failed)
        {
            return changed.Error.ToProblem();
        }

        versions.SendETag(store.GetVersion(key));
        return TypedResults.Ok(ToSettings(changed.Value, clients));
    }

    private static Results<Ok<ClusterRemoval>, ProblemHttpResult> GetRemoval(
        string key,
        LiveClusters clusters,
        ClusterCleanup cleanup
    ) => clusters.Find(key) is null ? UnknownCluster(key) : TypedResults.Ok(cleanup.Describe());

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        string key,
        ClusterRegistry registry,
        HttpContext http,
        [FromQuery] string[]? alsoDelete = null,
        CancellationToken cancellationToken = default
    )
    {
        // The optional data is protected like this everywhere else.
        var error = alsoDelete is [_, ..] ? await RecentAuthenticationFilter.CheckAsync(http) : null;
        error ??= await registry.RemoveAsync(key, alsoDelete ?? [], GetUserName(http.User), cancellationToken);
        return error is null ? TypedResults.NoContent() : error.ToProblem();
    }

    private static Results<Created<ClusterListing>, ProblemHttpResult> ToCreatedResult(
        Result<LiveCluster, ApiError> added
    ) =>
        added.Value is { } cluster
            ? TypedResults.Created($"/api/clusters/{cluster.Key}", ClusterListing.From(cluster))
            : added.Error!.ToProblem();

    /// <summary>Returns a cluster's current settings, including learned addresses and fingerprints.</summary>
    private static ClusterSettings ToSettings(LiveCluster cluster, ClusterClients clients)
    {
        var (key, name, paused, origin) = cluster.Entry;
        if (clients.Find(cluster) is not { Options: var options, Client: var client })
        {
            return new(key, name, origin, paused, [], [], null, cluster.Current.View.Header.CadenceSeconds);
        }

        return new(
            key,
            name,
            origin,
            paused,
            [.. client.Statistics.Endpoints.Select(e => e.Endpoint.GetLeftPart(UriPartial.Authority))],
            [
                .. options
                    .Fingerprints.Select(CertificateFingerprint.Normalize)
                    .Concat(client.LearnedFingerprints)
                    .Distinct(StringComparer.Ordinal),
            ],
            options.TokenId is var id and not ClusterOptions.UnknownToken ? id : null,
            options.CadenceSeconds
        );
    }

    private static ProblemHttpResult UnknownCluster(string key) =>
        ApiError.NotFound("CLUSTER_UNKNOWN", $"No cluster has the key '{key}'.").ToProblem();

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}
