namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Supports code that changes a cluster: checks the token's privileges and exempts requests from the polling budget.
/// </summary>
internal sealed class WriteAccess(ClusterReaders readers, ClusterClients clients)
{
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Excludes later requests of the calling async method, and of the methods that it calls, from the polling budget.
    /// Background work still uses the reserve.
    /// </summary>
    public void ExemptFromPollingBudget(LiveCluster cluster) => clients.Find(cluster)?.Budget.MarkAsAction();

    /// <summary>
    /// Whether the token can control the power of any guest or node. Null if the permissions cannot be read.
    /// </summary>
    public async Task<bool?> HasPowerPrivilegeAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        (
            await readers
                .For(cluster, CallerScope.Jarvis)
                .ReadAsync(CacheDuration, client => client.GetPermissionsAsync(cancellationToken), cancellationToken)
        ).Value
            is { } permissions
            ? permissions.Values.Any(granted =>
                granted.ContainsKey("VM.PowerMgmt") || granted.ContainsKey("Sys.PowerMgmt")
            )
            : null;
}
