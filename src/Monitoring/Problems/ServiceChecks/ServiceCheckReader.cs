using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Returns the checks that are in the current caller's scope, with their latest results.</summary>
internal sealed class ServiceCheckReader(ServiceCheckRegistry registry, LiveClusters clusters, TimeProvider time)
{
    private static readonly TimeSpan MaxResultDelay = TimeSpan.FromMinutes(1);

    /// <summary>Returns failing checks first, then unknown ones.</summary>
    public async Task<IReadOnlyList<ServiceCheckItem>> ListAsync(
        IReadOnlyList<LiveCluster> selected,
        int? vmid,
        bool includeSettings,
        CancellationToken cancellationToken
    )
    {
        var checks = await registry.GetAllAsync(cancellationToken);
        return
        [
            .. from cluster in selected
            join check in checks.Values on cluster.Key equals check.Definition.Cluster
            where (vmid is null || check.Definition.Vmid == vmid) && cluster.CanSeeGuest(check.Definition.Vmid)
            let item = Describe(check, includeSettings)
            orderby item.Status is not ServiceCheckStatus.Failing, item.Status
                is ServiceCheckStatus.Passing, item.Vmid, item.Name
            select item,
        ];
    }

    public async Task<TrackedCheck?> FindAsync(string id, CancellationToken cancellationToken) =>
        (await registry.GetAllAsync(cancellationToken)).TryGetValue(id, out var check)
        && clusters.Find(check.Definition.Cluster)?.CanSeeGuest(check.Definition.Vmid) is true
            ? check
            : null;

    public ServiceCheckItem Describe(TrackedCheck check, bool includeSettings)
    {
        var ((id, cluster, vmid, settings), state) = (check.Definition, check.State);
        var maxAge = TimeSpan.FromSeconds(settings.IntervalSeconds * 2) + MaxResultDelay;
        var (status, message) = state.Last switch
        {
            _ when !settings.Enabled => (ServiceCheckStatus.Unknown, "The check is paused."),
            null => (ServiceCheckStatus.Unknown, "The check has not run yet."),
            _ when time.GetUtcNow() - state.CheckedAt > maxAge => (
                ServiceCheckStatus.Unknown,
                "The check has not run recently."
            ),
            var last => (last.Status, last.Message),
        };
        return new(
            id,
            cluster,
            vmid,
            clusters.Find(cluster)?.Current.Guest(vmid)?.Name,
            settings.Name,
            settings.Kind,
            settings.Enabled,
            status,
            message,
            state.CheckedAt,
            status is ServiceCheckStatus.Passing ? state.Last?.DurationMs : null,
            state.CertificateExpiresAt,
            includeSettings ? settings : null,
            check.Version
        );
    }
}
