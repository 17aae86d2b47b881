using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Hosts;

/// <summary>The last poll of a node's sensors.</summary>
/// <param name="Sensors">Empty if there is no current reading.</param>
/// <param name="Ups">The UPSes that power the node.</param>
/// <param name="Hints">Why sensors are missing, and what to do about it.</param>
public sealed record NodeSensors(
    IReadOnlyList<SensorReading> Sensors,
    IReadOnlyList<SharedPower> Ups,
    IReadOnlyList<string> Hints
);

/// <summary>A sensor's averages over time. Null means unknown.</summary>
public sealed record SensorHistory(IReadOnlyList<DateTimeOffset> Times, IReadOnlyList<double?> Values);

/// <summary>The endpoints of a node's sensors. They run nothing on the node.</summary>
internal static class SensorsApi
{
    [Limit("History of a sensor")]
    private const int MaxHours = 90 * 24;
    private const int MaxHistoryPoints = 360;

    public static void MapSensorsApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/clusters/{key}/nodes/{node}/sensors")
            .WithTags("Cluster")
            .RequireAuthorization("viewer")
            .ProducesProblem(404);
        api.MapGet("", Get).WithSummary("A node's temperatures, fans and power, from the last poll.");
        api.MapGet("/{sensor}/history", GetHistoryAsync)
            .ProducesProblem(503)
            .WithSummary("A sensor's values in the last hours.");
    }

    private static Results<Ok<NodeSensors>, ProblemHttpResult> Get(
        string key,
        string node,
        LiveClusters clusters,
        SshHostResolver hosts,
        SensorService sensors,
        ISharedPowerSource sharedPower,
        TimeProvider time
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (cluster.Current.Node(node) is not { Missing: false } view)
        {
            return DescribeUnknownNode(cluster);
        }

        var reading = cluster.Temperatures.FindCurrent(view, time.GetUtcNow());
        List<SensorReading> listed =
        [
            .. (reading?.MainSensors ?? []).OrderBy(s => s.Kind).ThenBy(s => s.Name, StringComparer.Ordinal),
        ];
        var hints = reading?.Hints ?? [];
        return TypedResults.Ok(
            new NodeSensors(
                listed,
                sharedPower.List(cluster.Key, node),
                listed.Count + hints.Count > 0 ? hints : [DescribeMissingReading()]
            )
        );

        string DescribeMissingReading() =>
            view switch
            {
                _ when cluster.Entry.Paused => "The cluster is paused.",
                { Status: not NodeStatus.Online } => $"{node} is not online.",
                _ when hosts.IsSimulated(cluster.Key) && !sensors.IsSimulated(cluster) =>
                    "Only the nodes of the homelab demo have simulated sensors.",
                _ when !sensors.IsSimulated(cluster) && hosts.Find(cluster.Key, node) is null =>
                    SshHostResolver.DescribeNotSetUp(node),
                _ when cluster.Temperatures.Find(node) is null => $"The sensors of {node} have not been read yet.",
                _ => $"{node} has no sensors, as is usual in a virtual machine, or cannot be reached over SSH. "
                    + "An administrator can test the node under Settings → SSH.",
            };
    }

    private static async Task<Results<Ok<SensorHistory>, ProblemHttpResult>> GetHistoryAsync(
        string key,
        string node,
        [MaxLength(40)] string sensor,
        [Range(1, MaxHours)] int? hours,
        LiveClusters clusters,
        MetricHistory history,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var (cluster, lookupError) = ClusterApi.Find(clusters, key);
        if (cluster is null)
        {
            return lookupError!.ToProblem();
        }

        if (cluster.Current.Node(node) is null)
        {
            return DescribeUnknownNode(cluster);
        }

        try
        {
            var now = time.GetUtcNow();
            var series = await history.ReadGaugeAsync(
                cluster.Key,
                NodeTemperatures.GetHistoryTarget(node, sensor),
                (now.AddHours(-(hours ?? 24)), now),
                MaxHistoryPoints,
                cancellationToken
            );
            return TypedResults.Ok(new SensorHistory(series.Times, series.Values));
        }
        catch (HistoryUnavailableException e)
        {
            return ApiError.Unavailable("HISTORY_UNAVAILABLE", $"Cannot read the history: {e.Message}").ToProblem();
        }
    }

    private static ProblemHttpResult DescribeUnknownNode(LiveCluster cluster) =>
        ApiError.NotFound("NODE_UNKNOWN", $"{cluster.Entry.Name} has no such node.").ToProblem();
}
