using System.Collections.Immutable;
using System.Data.Common;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Supplies the time, the planned downtime and the service checks for an evaluation.</summary>
internal sealed class EvaluationContextFactory(
    RemediationRuleStore rules,
    ServiceCheckRegistry serviceChecks,
    TimeProvider time
)
{
    private readonly long _startedAt = time.GetTimestamp();

    public async Task<EvaluationContext> CreateAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        var key = state.Cluster.Key;
        var windows = rules.GetCachedWindows();
        var checks = await GetServiceChecksAsync(cancellationToken);
        var now = time.GetUtcNow();
        var downtime = state.Cluster.PlannedDowntime;
        var rebooting = downtime.RebootingNodes;
        var shutDown = downtime.GetCoverage(state.Cluster.Current, now);
        var ongoing = downtime with { Shutdowns = [.. downtime.Shutdowns.Where(shutdown => shutdown.IsOpen)] };
        return new(time.GetElapsedTime(_startedAt), now)
        {
            IsInWindow = (target, node) => windows.Any(w => w.Covers(key, target, node, now)),
            IsInTimedWindow = (target, node) => windows.Any(w => !w.MarksOff && w.Covers(key, target, node, now)),
            HasOwnWindow = target =>
                windows.Any(w => w.Target == target && w.Repeat is null && w.Covers(key, target, null, now)),
            FindShutdown = CreateLookup(shutDown),
            FindOngoingShutdown = CreateLookup(ongoing.GetCoverage(state.Cluster.Current, now)),
            HasServiceCheck = vmid =>
                checks.Any(c => c.Definition.Vmid == vmid && c.Definition.Cluster == key && c.Settings.Enabled),
            RebootingNodes = rebooting,
            IsClusterShutDown = shutDown.IsWholeCluster,
            IsShutDown = shutDown.Covers,
            ReadsSensors = node => state.Cluster.Temperatures.IsPolled(node, now),
        };

        Func<string, string?, string?> CreateLookup(ShutdownCoverage coverage) =>
            (target, node) =>
                FindReboot(rebooting, target, node) ?? (coverage.Covers(target, node) ? "a shutdown by Jarvis" : null);
    }

    /// <summary>
    /// A reboot by Jarvis is a maintenance window for the node, and for cluster-wide checks such as Ceph's health. The
    /// node's guests are still expected to return.
    /// </summary>
    private static string? FindReboot(ImmutableList<string> rebooting, string target, string? node)
    {
        if (rebooting.Count == 0 || ResourceRef.Parse(target).Kind is ResourceKind.Guest)
        {
            return null;
        }

        return target is "cluster" || (node is not null && rebooting.Contains(node)) ? "a reboot by Jarvis" : null;
    }

    private async Task<IEnumerable<TrackedCheck>> GetServiceChecksAsync(CancellationToken cancellationToken)
    {
        try
        {
            return (await serviceChecks.GetAllAsync(cancellationToken)).Select(entry => entry.Value);
        }
        catch (DbException)
        {
            // The database reports its own errors. Detection must continue without it.
            return [];
        }
    }
}
