using System.Runtime.CompilerServices;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.Options;
using ScopeAccess = Jarvis.Safety.ScopeAccess;

namespace Jarvis.Integrations.Clusters;

/// <summary>REST endpoints for the live cluster state.</summary>
internal static class ClusterApi
{
    public static RouteGroupBuilder MapClusterApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api").WithTags("Cluster").RequireAuthorization("viewer");
        api.MapGet("/clusters", ListClusters)
            .AllowScoped()
            .WithSummary("Lists the clusters that this server monitors.");
        api.MapGet("/cluster", GetCluster)
            .AllowScoped()
            .Produces<ClusterResponse>()
            .WithSummary("The full state of the only cluster.");
        api.MapGet("/cluster/at", GetClusterAt)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("The state of the only cluster at a past time, as far as it was recorded.");
        api.MapGet("/clusters/{key}", GetCluster)
            .AllowScoped()
            .Produces<ClusterResponse>()
            .WithSummary("The full state of a cluster.");
        api.MapGet("/clusters/{key}/at", GetClusterAt)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("The state of a cluster at a past time, as far as it was recorded.");
        api.MapGet("/clusters/{key}/nodes/{node}", GetNode).AllowScoped().WithSummary("One node of a cluster.");
        api.MapGet("/clusters/{key}/guests/{vmid:int}", GetGuest).AllowScoped().WithSummary("One guest of a cluster.");
        api.MapGet("/clusters/{key}/observer", GetApiUsage)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("The Proxmox API usage of a cluster.");
        api.MapGet("/clusters/{key}/metrics/{**target}", GetMetrics)
            .AllowScoped()
            .WithCompression()
            .WithSummary("The history of node/NAME, guest/VMID or storage/ID.");
        return api;
    }

    private static IReadOnlyList<ClusterListing> ListClusters(LiveClusters clusters) =>
        [.. clusters.All.Select(ClusterListing.From)];

    private static async Task<IResult> GetCluster(
        string? key,
        LiveClusters clusters,
        ClusterResponseWriter pages,
        HttpContext http
    )
    {
        var (cluster, lookupError) = Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        // The response cache is shared by all callers.
        if (!cluster.CanSeeAll())
        {
            return TypedResults.Ok(ClusterResponse.From(cluster.Current));
        }

        await pages.WriteAsync(cluster, http);
        return Results.Empty;
    }

    private static async Task<Results<Ok<HistoricalClusterState>, ProblemHttpResult>> GetClusterAt(
        string? key,
        DateTimeOffset time,
        LiveClusters clusters,
        ClusterStateHistory stateHistory,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (time > clock.GetUtcNow())
        {
            return ApiError
                .BadRequest(
                    "TIME_AHEAD",
                    $"{Timestamps.FormatExact(time)} is in the future. The current time is {Timestamps.FormatExact(clock.GetUtcNow())}."
                )
                .ToProblem();
        }

        try
        {
            return await stateHistory.GetStateAtAsync(cluster, time, cancellationToken) is { } state
                ? TypedResults.Ok(state)
                : NotFound(
                    "TIME_UNKNOWN",
                    $"No state of {cluster.Key} was recorded before {Timestamps.FormatExact(time)}."
                );
        }
        catch (EventLogUnavailableException)
        {
            return new ApiError(
                StatusCodes.Status503ServiceUnavailable,
                "PAST_UNREADABLE",
                "The recorded history cannot be read. See the server log for the cause."
            ).ToProblem();
        }
    }

    private static Results<Ok<NodeDetail>, ProblemHttpResult> GetNode(string key, string node, LiveClusters clusters)
    {
        var (cluster, lookupError) = Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var snapshot = cluster.Current;
        if (snapshot.Node(node) is not { } row)
        {
            return NotFound(
                "NODE_UNKNOWN",
                $"{cluster.Key} has no node '{node}'. Available nodes: "
                    + $"{string.Join(", ", snapshot.View.Nodes.Select(n => n.Name))}."
            );
        }

        var observedAt = snapshot.View.Header.ObservedAt;
        return TypedResults.Ok(
            new NodeDetail(
                cluster.Key,
                NodeResponse.From(row, observedAt),
                [.. snapshot.View.Guests.Where(g => g.Node == node).Select(g => GuestResponse.From(g, observedAt))],
                [.. snapshot.View.Storages.Where(s => s.Shared || s.Node == node).Select(StorageResponse.From)],
                [.. snapshot.View.Tasks.Where(t => t.Node == node).OrderByDescending(t => t.StartedAt)]
            )
        );
    }

    private static Results<Ok<GuestDetail>, ProblemHttpResult> GetGuest(string key, int vmid, LiveClusters clusters)
    {
        var (cluster, lookupError) = Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        var snapshot = cluster.Current;
        if (snapshot.Guest(vmid) is not { } row)
        {
            return NotFound("GUEST_UNKNOWN", $"{cluster.Key} has no guest {vmid}.");
        }

        return TypedResults.Ok(
            new GuestDetail(
                cluster.Key,
                GuestResponse.From(row, snapshot.View.Header.ObservedAt),
                [.. snapshot.View.Tasks.Where(t => t.Target == $"{vmid}").OrderByDescending(t => t.StartedAt)]
            )
        );
    }

    private static Results<Ok<ApiUsageResponse>, ProblemHttpResult> GetApiUsage(
        string key,
        LiveClusters clusters,
        ClusterClients clients
    )
    {
        var (cluster, lookupError) = Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (clients.Find(cluster) is not { } connection)
        {
            return ClusterRemoved(cluster);
        }

        var statistics = connection.Client.Statistics;
        return TypedResults.Ok(
            new ApiUsageResponse(
                cluster.Key,
                statistics.Calls,
                statistics.Failures,
                statistics.Bytes,
                statistics.Calls == 0 ? 0 : statistics.AnswerTime.TotalMilliseconds / statistics.Calls,
                6 * Math.Max(5, 2 + cluster.Current.View.Nodes.Count),
                [
                    .. statistics.Paths.Select(p => new ApiPathUsage(
                        p.Method,
                        p.Path,
                        p.Calls,
                        p.Failures,
                        p.Bytes,
                        p.MeanAnswerTime.TotalMilliseconds,
                        p.MaxAnswerTime.TotalMilliseconds
                    )),
                ]
            )
        );
    }

    private static async Task<Results<Ok<MetricsResponse>, ProblemHttpResult>> GetMetrics(
        string key,
        string target,
        string? range,
        LiveClusters clusters,
        MetricsReader metricsReader,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (!MetricsReader.Ranges.ContainsKey(range ?? "hour"))
        {
            return ApiError
                .BadRequest(
                    "RANGE_UNKNOWN",
                    $"Unknown range '{range}'. Valid ranges: {string.Join(", ", MetricsReader.Ranges.Keys)}."
                )
                .ToProblem();
        }

        if (MetricsReader.ValidateTarget(cluster.Current, target) is { } reason)
        {
            return NotFound("TARGET_UNKNOWN", reason);
        }

        var result = await metricsReader.ReadAsync(cluster, target, range ?? "hour", cancellationToken);
        return result.Value is { } response ? TypedResults.Ok(response) : result.Error!.ToProblem();
    }

    internal static Result<LiveCluster, ApiError> Find(LiveClusters clusters, string? key)
    {
        var cluster = key is null ? clusters.Only : clusters.Find(key);
        return cluster is null ? DescribeMissingCluster(clusters, key) : cluster;
    }

    private static ApiError DescribeMissingCluster(LiveClusters clusters, string? key)
    {
        var keys = string.Join(", ", clusters.All.Select(c => c.Key));
        if (key is not null)
        {
            return ApiError.NotFound("CLUSTER_UNKNOWN", $"No cluster has the key '{key}'. Available keys: {keys}.");
        }

        if (clusters.All.Count == 0)
        {
            return ApiError.NotFound("NO_CLUSTER", "No cluster is connected.");
        }

        return ApiError.BadRequest(
            "CLUSTER_REQUIRED",
            $"Several clusters are connected. Use /api/clusters/KEY/… with one of these keys: {keys}."
        );
    }

    private static ProblemHttpResult ClusterRemoved(LiveCluster cluster) =>
        NotFound("CLUSTER_UNKNOWN", $"{cluster.Key} was removed.");

    private static ProblemHttpResult NotFound(string code, string detail) =>
        ApiError.NotFound(code, detail).ToProblem();
}

/// <summary>Writes the full state of a cluster, using one response cache per cluster.</summary>
internal sealed class ClusterResponseWriter(IOptions<JsonOptions> json)
{
    private readonly ConditionalWeakTable<LiveCluster, ClusterResponseCache> _caches = [];

    public Task WriteAsync(LiveCluster cluster, HttpContext http) =>
        _caches
            .GetValue(cluster, c =>
                new(c, (JsonTypeInfo<ClusterResponse>)json.Value.SerializerOptions.GetTypeInfo(typeof(ClusterResponse)))
            )
            .WriteAsync(http);
}
