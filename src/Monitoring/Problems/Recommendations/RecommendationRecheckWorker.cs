using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Updates a cluster's recommendations after a tool or a change of a guest that may have fixed one.</summary>
internal sealed class RecommendationRecheckWorker(
    EventLog events,
    LiveClusters clusters,
    HealthScanWorker scans,
    TimeProvider time,
    WorkerSupervisor supervisor
) : EventConsumer(events, supervisor, "checks of fixed recommendations")
{
    /// <summary>The kinds whose verdict or command depends on the guest's node.</summary>
    private static readonly string[] NodeBoundKinds =
    [
        "container-unconfined",
        "guest-missing-bridge",
        "guest-missing-storage",
        "ha-local-disk",
        "vm-too-many-cpus",
    ];

    private readonly Dictionary<string, DateTimeOffset> _checkedAt = new(StringComparer.Ordinal);

    protected override async Task HandleAsync(EventRow row, CancellationToken cancellationToken)
    {
        if (CreateFilter(row.Event) is not { } isAffected)
        {
            return;
        }

        var keys = scans
            .Recommendations.Open.Where(recommendation => recommendation.State is not RecommendationState.Dismissed)
            .Where(isAffected)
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
        var isProposed = recommendation.ListFixes().Any(call => call.Tool == action.Tool);
        var isAffected = recommendation.Target == ResourceRef.Cluster || action.Affects(recommendation.Target);
        return (isProposed && isAffected) || ToolFacts.Get(action.Tool).Has(ToolTraits.RechecksRecommendations);
    }

    /// <summary>Whether only a new check can tell the effect of a guest's event. Names and counts follow by themselves.</summary>
    internal static bool MayChange(string eventType, int vmid, Recommendation recommendation)
    {
        var isTarget = recommendation.Target == ResourceRef.Guest(vmid);
        if (eventType is "guest.migrated")
        {
            return isTarget && NodeBoundKinds.Contains(recommendation.Kind);
        }

        // Such evidence relates guests to each other, for example by a shared name or MAC address.
        return recommendation.Evidence.Any(item =>
            item.Mentions is not null && (isTarget || RecommendationRenderer.Names(item.Mentions, vmid))
        );
    }

    /// <summary>Returns null for an event that affects no recommendation.</summary>
    private static Func<Recommendation, bool>? CreateFilter(NewEvent change) =>
        change.Type switch
        {
            ActionHistory.EndedEvent when change.Data?.Deserialize(ActivityJson.Default.ActionRecord) is { } action =>
                recommendation => action.MayBeIn(recommendation.Cluster) && MayFix(action, recommendation),
            "guest.migrated"
            or "guest.renamed"
            or "guest.destroyed" when ResourceRef.Parse(change.Target).Vmid is { } vmid => recommendation =>
                recommendation.Cluster == change.Cluster && MayChange(change.Type, vmid, recommendation),
            _ => null,
        };
}
