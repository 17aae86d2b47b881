using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.Power;
using Jarvis.Maintenance.Updates;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Server.StartPages;

/// <summary>Collects what monitoring has already evaluated, within the caller's scope. Makes no call to Proxmox.</summary>
internal sealed class StatusReader(
    LiveClusters clusters,
    HealthSource health,
    ProblemService problems,
    MonitoredBackups backups,
    HealthScanWorker healthScans,
    PendingUpdateCache guestUpdates,
    IUpsStatusSource upses,
    SafetyKernel kernel,
    FixApprovals fixes
)
{
    private const int MaxApprovals = 500;

    /// <param name="selected">One cluster, or null for all.</param>
    /// <param name="seesApprovals">Whether the caller's role may list approval requests.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    public async Task<StatusInputs> ReadAsync(
        LiveCluster? selected,
        bool seesApprovals,
        CancellationToken cancellationToken
    )
    {
        IReadOnlyList<LiveCluster> included = selected is null ? clusters.All : [selected];

        // Read before the problems, so that "finished" is never combined with the problems of an earlier moment.
        var states = included.Select(ReadCluster).ToList();
        return new(states, await problems.ListOpenAsync(selected, cancellationToken))
        {
            MayLackProblems = problems.Error is not null,
            PendingApprovals = seesApprovals ? CountApprovals() : null,
            Upses = await ListUpsesAsync(selected, cancellationToken),
        };
    }

    private ClusterStatusInputs ReadCluster(LiveCluster cluster) =>
        new(cluster.Current.View, health.GetHealth(cluster).State)
        {
            IsCurrent = !cluster.Entry.Paused && TargetResolver.GetReadProblem(cluster) is null,
            Backups = backups
                .GetVerdicts(cluster)
                .ToDictionary(verdict => verdict.Guest.Vmid, verdict => verdict.Coverage.Protection),
            NodeUpdates = ReadNodeUpdates(cluster),
            GuestUpdates = guestUpdates
                .List(cluster)
                .Items.Where(check => check.Total is not null)
                .ToDictionary(check => check.Vmid, check => check.Total > 0),
        };

    private Dictionary<string, bool> ReadNodeUpdates(LiveCluster cluster)
    {
        Dictionary<string, bool> hasUpdates = new(StringComparer.Ordinal);
        if (!cluster.CanSeeAll())
        {
            return hasUpdates;
        }

        var recommendations = healthScans
            .Recommendations.Open.Where(recommendation => recommendation.Cluster == cluster.Key)
            .ToLookup(recommendation => (recommendation.Kind, recommendation.Target));
        foreach (var node in cluster.Current.View.Nodes)
        {
            // A health check never closes a dismissed recommendation, so that one says nothing about the node.
            var recommendation = recommendations[(HealthScan.UpdatesKind, node.Ref)].FirstOrDefault();
            var isKnown = recommendation is null
                ? healthScans.WasCheckedForUpdates(cluster, node.Ref)
                : recommendation.State is not RecommendationState.Dismissed;
            if (isKnown)
            {
                hasUpdates[node.Name] = recommendation is not null;
            }
        }

        return hasUpdates;
    }

    private int? CountApprovals()
    {
        try
        {
            return kernel
                    .Approvals.List(openOnly: true, MaxApprovals)
                    .Count(approval => approval.State is ApprovalState.Requested) + fixes.List().Count();
        }
        catch (StoreUnavailableException)
        {
            return null;
        }
    }

    /// <summary>A UPS that is assigned to no cluster is listed with each. A caller with a scope sees none.</summary>
    private async Task<IReadOnlyList<UpsStatus>> ListUpsesAsync(
        LiveCluster? selected,
        CancellationToken cancellationToken
    )
    {
        if (AmbientScope.Current is not null)
        {
            return [];
        }

        await upses.LoadAsync(cancellationToken);
        return [.. upses.All.Where(ups => selected is null || ups.Cluster is null || ups.Cluster == selected.Key)];
    }
}
