using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The alert loop for a problem of Jarvis itself. Its alerts belong to the primary cluster.</summary>
internal abstract class SelfAlertWorker(LiveClusters clusters, AlertWorkerServices services, string job)
    : AlertWorker(services, job)
{
    protected sealed override IReadOnlySet<string> Kinds => field ??= AlertCatalog.GetDeclaredKinds(GetType());

    protected sealed override IEnumerable<string> Clusters => clusters.All.Select(cluster => cluster.Key);

    protected static AlertCondition CreateWarning(
        string kind,
        LiveCluster primary,
        string summary,
        IReadOnlyList<Evidence> evidence
    ) => new(kind, ResourceRef.Cluster, null, primary.Entry.Name, AlertSeverity.Warning, summary, evidence);

    /// <summary>Returns the current problems, or null to leave the alerts as they are.</summary>
    protected abstract IReadOnlyList<AlertCondition>? Evaluate(LiveCluster primary);

    protected sealed override Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    )
    {
        var primary = clusters.Primary;
        return Task.FromResult(primary?.Key == cluster ? Evaluate(primary) : []);
    }
}
