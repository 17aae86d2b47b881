using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Reads the HA and replication state. The page and each guest get it from the same evaluators.</summary>
internal sealed class HaStateReader(TargetResolver resolver, DependencyService dependencies, TimeProvider time)
{
    public async Task<HaOverview> ReadClusterAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var jobs = TryAsync(() => ReadJobsAsync(cluster, vmid: null, cancellationToken));
        var (ha, haError) = await TryAsync(async () =>
        {
            var quorumRisk = FindQuorumRiskAsync(cluster, cancellationToken);
            var configuration = await NodeLossReader.ReadHaAsync(resolver, cluster, cancellationToken);
            return new HaStateEvaluator(cluster.Current, configuration).Evaluate(await quorumRisk);
        });
        var (replication, replicationError) = await jobs;
        return new(ha, haError, replication, replicationError);
    }

    public async Task<GuestHaState> ReadGuestAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        var jobs = TryAsync(() => ReadJobsAsync(cluster, guest.Vmid, cancellationToken));
        var (configuration, haError) = await TryAsync(() =>
            NodeLossReader.ReadHaAsync(resolver, cluster, cancellationToken)
        );
        var ha = configuration is null
            ? null
            : new HaStateEvaluator(cluster.Unfiltered, configuration)
                .Evaluate(quorumRisk: null)
                .Guests.FirstOrDefault(g => g.Vmid == guest.Vmid);
        var (replication, replicationError) = await jobs;

        // The placement and the prediction describe nodes and guests that can be outside a scope.
        if (!cluster.CanSeeAll())
        {
            return new(ha is null ? null : ha with { Placement = [] }, haError, replication, replicationError, null);
        }

        var recovery = ha is null ? null : await PredictAsync(cluster, guest, cancellationToken);
        return new(ha, haError, replication, replicationError, recovery);
    }

    private static async Task<Result<T, string>> TryAsync<T>(Func<Task<T>> read)
        where T : class
    {
        try
        {
            return await read();
        }
        catch (ReadFailedException e)
        {
            return e.Message;
        }
    }

    private async Task<GuestRecovery?> PredictAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Current.Node(guest.Node)?.Status is not NodeStatus.Online)
        {
            return null;
        }

        var (input, _) = await TryAsync(() =>
            NodeLossReader.ReadAsync(resolver, dependencies, cluster, guest.Node, guest.Vmid, cancellationToken)
        );
        return input is null ? null : NodeLossPredictor.Predict(input).Guests.FirstOrDefault(g => g.Vmid == guest.Vmid);
    }

    private async Task<string?> FindQuorumRiskAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var nodes = cluster.Current.View.Nodes.Where(n => !n.Missing).ToList();
        if (nodes.Find(n => n.Status is NodeStatus.Online) is not { } node)
        {
            return null;
        }

        var votes = await NodeLossReader.ReadVotesAsync(resolver, cluster, node.Name, cancellationToken);
        return HaStateEvaluator.DescribeQuorumRisk(nodes.Count, votes);
    }

    /// <summary>Only the cluster's list includes the jobs of offline nodes, and only a node knows the state of its jobs.</summary>
    private async Task<IReadOnlyList<ReplicationJobView>> ReadJobsAsync(
        LiveCluster cluster,
        int? vmid,
        CancellationToken cancellationToken
    )
    {
        var jobs = await resolver.QueryAsync(
            cluster,
            client => client.GetReplicationJobsNowAsync(cancellationToken),
            cancellationToken
        );
        var snapshot = cluster.Current;
        var byNode = jobs.Where(job => vmid is null || job.Guest == vmid)
            .Select(job => (Job: job, Guest: snapshot.Guest(job.Guest ?? 0)))
            .GroupBy(row => row.Guest?.Node);
        var views = await Task.WhenAll(
            byNode.Select(async rows =>
            {
                var (statuses, error) = await ReadStatusesAsync(cluster, rows.Key, cancellationToken);
                return rows.Select(row =>
                    ReplicationEvaluator.Evaluate(
                        row.Job,
                        row.Guest,
                        statuses?.FirstOrDefault(status => status.Id == row.Job.Id),
                        error,
                        time.GetUtcNow()
                    )
                );
            })
        );
        return [.. views.SelectMany(rows => rows).OrderBy(job => job.State).ThenBy(job => job.Vmid)];
    }

    private async Task<Result<IReadOnlyList<ReplicationJob>, string>> ReadStatusesAsync(
        LiveCluster cluster,
        string? node,
        CancellationToken cancellationToken
    )
    {
        if (node is null)
        {
            return "Proxmox does not list the guest.";
        }

        return cluster.Current.Node(node)?.Status is NodeStatus.Online
            ? await TryAsync(() => NodeLossReader.ReadReplicationAsync(resolver, cluster, node, cancellationToken))
            : $"{node} is not online.";
    }
}
