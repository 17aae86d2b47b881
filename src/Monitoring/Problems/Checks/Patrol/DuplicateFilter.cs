using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Decides whether another alert or a recommendation already reports a known error.</summary>
internal sealed class DuplicateFilter(AlertStore alerts)
{
    private const int MaxClearedAlerts = 200;

    /// <summary>An alert can begin and end between an error and the pass that reads it.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(10);

    /// <summary>Returns the alerts that are open, or were around a time.</summary>
    public async Task<List<Alert>> ListAlertsAsync(
        string cluster,
        DateTimeOffset since,
        CancellationToken cancellationToken
    )
    {
        var cleared = await alerts.Entries.ListAsync(cluster, false, null, MaxClearedAlerts, cancellationToken);
        return
        [
            .. alerts.Active.Where(alert => alert.Cluster == cluster),
            .. cleared.Where(alert => alert.ClearedAt >= since - Tolerance),
        ];
    }

    /// <summary>
    /// A cause that the health check looks for is left to it, even before its first run. A node's outage also causes
    /// errors on the other nodes.
    /// </summary>
    public static bool IsCovered(ErrorExplanation error, string node, List<Alert> recent) =>
        error.CoveredBy.Any(kind => RecommendationKind.All.ContainsKey(kind) && !AlertCatalog.Kinds.ContainsKey(kind))
        || recent.Exists(alert =>
            error.CoveredBy.Contains(alert.Kind)
            && (alert.Node is null || alert.Node == node || ProblemKind.Get(alert.Kind).IsNodeOutage)
            && HasSameSubject(alert, error)
        );

    /// <summary>An alert's kind does not say which disks, pools or services of a node it is about.</summary>
    private static bool HasSameSubject(Alert alert, ErrorExplanation error) =>
        alert switch
        {
            { Kind: AlertKinds.PoolHealth or AlertKinds.DiskHealth, Node: null } => error.Id!.StartsWith(
                "ceph",
                StringComparison.Ordinal
            ),
            { Kind: AlertKinds.PoolHealth or AlertKinds.DiskHealth } => !ComponentFacts.NamesComponent(error.Line)
                || alert.GetFacts<ComponentFacts>()?.IsAbout(error.Line) is true,
            { Kind: AlertKinds.Disk } => ResourceRef.Parse(alert.Target).Kind is ResourceKind.Node,
            { Kind: AlertKinds.ServiceFailed } when error.CauseKey.Split('/') is [_, var service] => ListsService(
                alert,
                service
            ),
            _ => true,
        };

    private static bool ListsService(Alert alert, string service)
    {
        var failed = alert.GetFacts<ItemFacts>()?.Items ?? [];
        return failed.Any(item => item.Name.Contains(service, StringComparison.Ordinal));
    }
}
