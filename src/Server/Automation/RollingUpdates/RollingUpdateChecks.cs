using System.Collections.Concurrent;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Operations.Nodes;

namespace Jarvis.Server.Automation.RollingUpdates;

/// <summary>The checks that a rolling update makes in its plan, and again when it reaches each node.</summary>
internal sealed class RollingUpdateChecks(
    LiveStateReader stateReader,
    CephRebootGuard ceph,
    EvacuationTools evacuations
)
{
    private const int MaxParallelReads = 4;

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

    /// <summary>
    /// Assigns the guests to online nodes by memory, storage and HA rules. The node that is updated next receives none.
    /// </summary>
    public async Task<(
        IReadOnlyList<PreparedMigration> Migrations,
        IReadOnlyList<UnmovableGuest> Unmovable
    )> AssignAsync(
        LiveCluster cluster,
        List<GuestView> guests,
        IEnumerable<string> candidates,
        string? nextNode,
        SnapshotDeletionPolicy policy,
        CancellationToken cancellationToken
    )
    {
        var receivers = candidates
            .Where(name => name != nextNode && !guests.Exists(g => g.Node == name))
            .Select(cluster.Current.Node)
            .OfType<NodeView>()
            .Where(n => n is { Missing: false, Status: NodeStatus.Online })
            .ToList();
        if (receivers.Count > 0 && guests.Count > 0)
        {
            return await evacuations.AssignTargetsAsync(cluster, guests, receivers, policy, cancellationToken);
        }

        var reason = nextNode is null
            ? "No other node is online."
            : $"The only other online node, {nextNode}, is updated next.";
        return ([], [.. guests.Select(g => new UnmovableGuest(g, reason))]);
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
        var facts = evacuations.CreateFactsReader(cluster);
        var results = new Result<PreparedMigration, UnmovableGuest>[guests.Count];
        await Parallel.ForAsync(
            0,
            guests.Count,
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = cancellationToken },
            async (i, token) => results[i] = await TryPrepareAsync(guests[i], token)
        );
        var warnings = results
            .Select(r => r.Error)
            .OfType<UnmovableGuest>()
            .Select(r => new PlanWarning($"{r.Guest.DisplayName} cannot return to {node.Name} right now. {r.Reason}")
            {
                Cause = r.Cause,
            });
        return ([.. results.Select(r => r.Value).OfType<PreparedMigration>()], [.. warnings]);

        async Task<Result<PreparedMigration, UnmovableGuest>> TryPrepareAsync(GuestView guest, CancellationToken token)
        {
            try
            {
                return await evacuations.TryPrepareAsync(cluster, guest, node.Name, policy, facts, token);
            }
            catch (Proxmox.ProxmoxException e)
            {
                return new UnmovableGuest(guest, e.Message);
            }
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
        var stopped = cluster.Current.View.Guests.Where(g =>
            g is { Missing: false, Template: false, Status: GuestStatus.Stopped, HaState: null or "ignored" }
            && nodes.Contains(g.Node)
        );
        var client = stateReader.GetClient(cluster);
        ConcurrentBag<GuestView> starting = [];
        var (_, error) = await OptionalPlanRead.TryAsync(
            async token =>
            {
                await Parallel.ForEachAsync(
                    stopped,
                    new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = token },
                    ReadAsync
                );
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
            var type = LookupService.GetApiGuestType(guest);
            if ((await client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, token)).OnBoot)
            {
                starting.Add(guest);
            }
        }
    }

    /// <summary>Returns the guests that a reboot of the node would interrupt, largest first.</summary>
    public static List<GuestView> GetRunningGuests(LiveCluster cluster, string node) =>
        [
            .. cluster
                .Current.View.Guests.Where(g => g.Node == node && !g.Template && g.MayBeRunning())
                .OrderByDescending(g => g.MaxMemory)
                .ThenBy(g => g.Vmid),
        ];

    public static List<string> GetOnlineNodes(LiveCluster cluster) =>
        [
            .. cluster
                .Current.View.Nodes.Where(n => n is { Missing: false, Status: NodeStatus.Online })
                .Select(n => n.Name),
        ];

    public static string DescribeUnmovable(IEnumerable<UnmovableGuest> unmovable) =>
        string.Join(' ', unmovable.Select(u => $"{u.Guest.DisplayName} cannot migrate. {u.Reason}"));
}
