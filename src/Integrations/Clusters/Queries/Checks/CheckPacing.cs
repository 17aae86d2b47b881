namespace Jarvis.Integrations.Clusters;

/// <summary>Sets the priority that the reads of the calling async method have in a cluster's <see cref="CallBudget"/>.</summary>
internal sealed class CheckPacing(ClusterClients clients)
{
    /// <inheritdoc cref="CallBudget.MarkAsBurst"/>
    public void BeginBurst(LiveCluster cluster) => clients.Find(cluster)?.Budget.MarkAsBurst();

    /// <inheritdoc cref="CallBudget.MarkAsUrgent"/>
    public void BeginUrgentReads(LiveCluster cluster) => clients.Find(cluster)?.Budget.MarkAsUrgent();

    /// <inheritdoc cref="CallBudget.MarkAsFirstReads"/>
    public void BeginFirstReads(LiveCluster cluster) => clients.Find(cluster)?.Budget.MarkAsFirstReads();

    /// <inheritdoc cref="CallBudget.MarkAsScan"/>
    public void BeginScan(LiveCluster cluster) => clients.Find(cluster)?.Budget.MarkAsScan();

    public bool IsBursting(LiveCluster cluster) => clients.Find(cluster)?.Budget.IsBursting is true;
}
