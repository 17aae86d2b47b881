using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The checks that a rolling update makes in its plan, and again when it reaches each node.</summary>
internal sealed class RollingUpdateChecks(LiveStateReader stateReader, CephRebootGuard ceph, TargetAssigner assigner)
{
    /// <summary>Returns the warnings about Ceph.</summary>
    /// <exception cref="WrongStateException">Rebooting the node is not safe for quorum or for Ceph.</exception>
    public async Task<IReadOnlyList<PlanWarning>> RequireSafeToRebootAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        if (TargetResolver.GetReadProblem(cluster) is not null || cluster.Current.View.Header.Quorate is not true)
        {
            throw new WrongStateException($"Cannot update {node}: the cluster is unreachable or has no quorum.")
            {
                Cause = CauseCode.NoQuorum,
            };
        }

        var votes = await QuorumVotes.ReadAsync(
            stateReader,
            cluster,
            new HashSet<string>(StringComparer.Ordinal) { node },
            cancellationToken
        );
        if (votes.Remaining < votes.Needed)
        {
            throw new WrongStateException(
                $"Cannot update {node}: the cluster would lose quorum during the reboot. {votes.Remaining} of "
                    + $"{votes.Expected} votes would remain, but {votes.Needed} are needed."
            )
            {
                Cause = CauseCode.NoQuorum,
            };
        }

        return await ceph.PlanAsync(cluster, node, cancellationToken);
    }

    /// <summary>The node that is updated next receives only the guests that no other node can take.</summary>
    public static AssignmentRequest CreateDrainRequest(
        LiveCluster cluster,
        string node,
        List<GuestView> guests,
        IReadOnlyCollection<string> candidates,
        string? nextNode,
        SnapshotDeletionPolicy policy
    )
    {
        var targets = TargetAssigner.GetTargetNodes(cluster, node, null).FindAll(n => candidates.Contains(n.Name));
        return new(cluster, guests, targets, policy) { LastChoice = nextNode };
    }

    /// <summary>
    /// Checks the return of the guests that an unfinished update left on other nodes, where they may have received a
    /// snapshot. An obstacle is only a warning, because the run retries.
    /// </summary>
    public async Task<(
        IReadOnlyList<PreparedMigration> Migrations,
        IReadOnlyList<PlanWarning> Warnings
    )> PlanReturnAsync(
        LiveCluster cluster,
        RollingUpdateNode? node,
        SnapshotDeletionPolicy policy,
        CancellationToken cancellationToken
    )
    {
        if (node is null)
        {
            return ([], []);
        }

        var guests = node
            .MigratedGuests.Select(cluster.Current.Guest)
            .OfType<GuestView>()
            .Where(g => g.Node != node.Name && !g.Missing)
            .ToList();
        try
        {
            var (migrations, unmovable) = await assigner.AssignAsync(
                new(cluster, guests, [cluster.Current.Node(node.Name)!], policy) { HasNamedTargets = true },
                cancellationToken
            );
            return (migrations, [.. unmovable.Select(u => u.Describe($"cannot return to {node.Name} right now"))]);
        }
        catch (Proxmox.ProxmoxException e)
        {
            return ([], [$"Could not check whether the guests can return to {node.Name}: {e.Message}"]);
        }
    }

    /// <summary>Warns of stopped guests with "Start at boot", which Proxmox starts when their node reboots.</summary>
    public async Task<IReadOnlyList<PlanWarning>> DescribeStartAtBootAsync(
        LiveCluster cluster,
        IReadOnlyList<string> nodes,
        CancellationToken cancellationToken
    )
    {
        // HA keeps its own guests in their requested state.
        var stopped = cluster
            .Current.View.Guests.Where(g =>
                g is { Missing: false, Template: false, Status: GuestStatus.Stopped, HaState: null or "ignored" }
                && nodes.Contains(g.Node)
            )
            .ToList();
        var maxAge = GuestConfigCache.GetOverviewAge(stopped.Count);
        var client = stateReader.GetClient(cluster);
        ConcurrentBag<GuestView> starting = [];
        var (_, error) = await OptionalPlanRead.TryAsync(
            async token =>
            {
                await ParallelReads.ForEachAsync(stopped, ReadAsync, token);
                return true;
            },
            OptionalPlanRead.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        List<PlanWarning> warnings =
        [
            .. starting
                .OrderBy(g => g.Vmid)
                .Select(g =>
                    $"{g.DisplayName} is stopped, but has \"Start at boot\" on. "
                    + $"Proxmox will start it when {g.Node} reboots."
                ),
        ];
        if (error is not null)
        {
            warnings.Add($"Could not check every stopped guest ({error}). A reboot starts those that start at boot.");
        }

        return warnings;

        async ValueTask ReadAsync(GuestView guest, CancellationToken token)
        {
            if ((await cluster.Configs.GetAsync(client, guest, maxAge, token)).OnBoot)
            {
                starting.Add(guest);
            }
        }
    }

    /// <summary>Returns the guests that a reboot of the node would interrupt, largest first.</summary>
    public static List<GuestView> GetRunningGuests(LiveCluster cluster, string node) =>
        TargetAssigner.GetGuests(cluster, node).FindAll(guest => guest.MayBeRunning());
}
