using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Updates a cluster's recommendations after a run of a tool that may have fixed one, so that it disappears.</summary>
internal sealed class RecommendationRecheckWorker(
    EventLog events,
    LiveClusters clusters,
    HealthScanWorker scans,
    TimeProvider time,
    WorkerSupervisor supervisor
) : EventConsumer(events, supervisor, "checks of fixed recommendations")
{
    private readonly Dictionary<string, DateTimeOffset> _checkedAt = new(StringComparer.Ordinal);

    protected override async Task HandleAsync(EventRow row, CancellationToken cancellationToken)
    {
        if (
            row.Event.Type is not ActionHistory.EndedEvent
            || row.Event.Data?.Deserialize(ActivityJson.Default.ActionRecord) is not { } action
        )
        {
            return;
        }

        var keys = scans
            .Recommendations.Open.Where(recommendation => recommendation.State is not RecommendationState.Dismissed)
            .Where(recommendation => action.MayBeIn(recommendation.Cluster) && MayFix(action, recommendation))
            .Select(recommendation => recommendation.Cluster)
            .Distinct();
        foreach (var cluster in keys.Select(clusters.Find).OfType<LiveCluster>().ToList())
        {
            // One check covers all runs that ended before it began.
            var checkedAt = _checkedAt.GetValueOrDefault(cluster.Key);
            if (checkedAt <= row.At || checkedAt > time.GetUtcNow())
            {
                _checkedAt[cluster.Key] = time.GetUtcNow();
                await RunStepAsync(token => scans.RecheckAsync(cluster, token), cancellationToken);
            }
        }
    }

    internal static bool MayFix(ActionRecord action, Recommendation recommendation)
    {
        var isProposed = recommendation
            .Proposals.Prepend(recommendation.Proposal)
            .Any(call => call?.Tool == action.Tool);
        var isAffected = recommendation.Target == ResourceRef.Cluster || action.Affects(recommendation.Target);
        return (isProposed && isAffected) || ToolFacts.Get(action.Tool).Has(ToolTraits.RechecksRecommendations);
    }
}
