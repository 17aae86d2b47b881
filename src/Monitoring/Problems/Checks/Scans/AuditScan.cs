namespace Jarvis.Monitoring.Problems;

/// <summary>Reads the cluster's configuration, and runs every <see cref="AuditCheck"/> on it.</summary>
internal sealed class AuditScan(HealthDataReader healthData, ExpectedStorageStates expectedStates) : IHealthScanStep
{
    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        var facts = await healthData.GetAuditFactsAsync(scan.Cluster, cancellationToken) with
        {
            SometimesOffStorages = await expectedStates.ListSometimesOffAsync(scan.Cluster, cancellationToken),
        };
        var outcome = AuditEvaluator.Evaluate(facts);
        scan.Recommendations.AddRange(outcome.Recommendations);
        scan.Checked.UnionWith(outcome.Checked);
        scan.SuppliedNodes.UnionWith(RepositoryChecks.FindSuppliedNodes(facts));
        scan.Unread.AddRange(facts.Unread);
        scan.SeesAllGuests = facts.SeesAllGuests;
    }
}
