using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Runs checks and records their results.</summary>
internal sealed class ServiceCheckRunner(
    ServiceCheckRegistry registry,
    LiveClusters clusters,
    ServiceProber prober,
    ServiceCheckHistoryStore history,
    ServiceCheckAlerter alerter,
    TimeProvider time
) : IGuestServiceChecks
{
    [Limit("Time after a guest's start in which failed service checks are not counted")]
    internal static readonly TimeSpan BootTime = TimeSpan.FromMinutes(3);

    public async Task<IReadOnlyList<ServiceCheckSummary>> ListAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        (await GetEnabledAsync(cluster, vmid, cancellationToken)).ConvertAll(check => new ServiceCheckSummary(
            check.Definition.Id,
            check.Settings.Name,
            check.Settings.Kind
        ));

    public async Task<IReadOnlyList<ServiceCheckRun>> RunAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        await Task.WhenAll(
            (await GetEnabledAsync(cluster, vmid, cancellationToken)).Select(async check =>
            {
                var result = await RunCheckAsync(check, probeIfStopped: true, cancellationToken);
                return new ServiceCheckRun(check.Definition.Id, check.Settings.Name, result.Status, result.Message)
                {
                    Settings = check.Settings,
                };
            })
        );

    public IDisposable SuppressAlerts(string cluster, int vmid) => alerter.Suppress(cluster, vmid);

    /// <param name="check">The check to run. Runs of the same check take turns.</param>
    /// <param name="probeIfStopped">For a caller that has just started the guest, which the poller may not have seen yet.</param>
    /// <param name="cancellationToken">Cancels the run without recording a result.</param>
    public async Task<ProbeResult> RunCheckAsync(
        TrackedCheck check,
        bool probeIfStopped,
        CancellationToken cancellationToken
    )
    {
        await check.RunLock.WaitAsync(cancellationToken);
        try
        {
            var (result, isExpected) = await GetResultAsync(check.Definition, probeIfStopped, cancellationToken);
            var previous = check.State;
            var now = time.GetUtcNow();
            var inOutage =
                clusters.Find(check.Definition.Cluster)?.Current.Guest(check.Definition.Vmid) is { } guest
                && alerter.FindOutage(check.Definition.Cluster, guest) is not null;
            check.State = previous.Apply(result, now, isExpected, inOutage);
            history.Record(check.Definition.Id, result, now, isChange: previous.Last?.Status != result.Status);
            return result;
        }
        finally
        {
            check.RunLock.Release();
        }
    }

    private async Task<(ProbeResult Result, bool IsExpected)> GetResultAsync(
        ServiceCheck check,
        bool probeIfStopped,
        CancellationToken cancellationToken
    )
    {
        if (clusters.Find(check.Cluster) is not { Current.View.Header.ObservedAt: not null } cluster)
        {
            return (ProbeResult.Unknown("The cluster has not been read yet."), true);
        }

        if (cluster.Current.Guest(check.Vmid) is not { } guest)
        {
            return (ProbeResult.Unknown("The guest no longer exists."), true);
        }

        var isStopped = ServiceCheckConditions.IsStopped(guest);
        if (isStopped && !probeIfStopped)
        {
            return alerter.HasOwnOutage(check.Cluster, guest)
                ? (ProbeResult.Fail("The guest is down."), false)
                : (ProbeResult.Unknown("The guest is not running."), true);
        }

        var result = await prober.RunAsync(cluster, guest, check.Settings, cancellationToken);
        return (result, isStopped || IsDowntimeExpected(cluster, guest));
    }

    /// <summary>Whether the guest is booting, or a task or a planned reboot of its node has taken it down.</summary>
    private bool IsDowntimeExpected(LiveCluster cluster, GuestView guest)
    {
        var now = time.GetUtcNow();
        var snapshot = cluster.Current;
        // A node that is offline unexpectedly has an alert.
        var isNodeShutDown =
            snapshot.Node(guest.Node)?.Status is NodeStatus.Offline && alerter.FindOutage(cluster.Key, guest) is null;
        return now - guest.StartedAt < BootTime
            || isNodeShutDown
            || cluster.PlannedDowntime.RebootingNodes.Contains(guest.Node)
            || RecentTaskTracker.IsInterrupting(snapshot.View, guest, now);
    }

    private async Task<List<TrackedCheck>> GetEnabledAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await registry.GetAllAsync(cancellationToken))
                .Values.Where(c => c.Definition.Cluster == cluster && c.Definition.Vmid == vmid && c.Settings.Enabled)
                .OrderBy(c => c.Settings.Name, StringComparer.OrdinalIgnoreCase),
        ];
}
