using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Predicts whether a call would lose quorum, stop the last running replica or delete a guest's newest backup.
/// </summary>
internal sealed class ImpactAnalyzer(
    LiveClusters clusters,
    LiveStateReader facts,
    BackupVolumeReader backups,
    HaReplicaReader ha
)
{
    public async ValueTask<IReadOnlyList<Consequence>> AnalyzeAsync(Intended call, CancellationToken cancellationToken)
    {
        var tool = ToolFacts.Get(call.Tool);
        if (tool.Has(ToolTraits.StopsCluster))
        {
            return [];
        }

        if (!tool.Has(ToolTraits.OneTargetAtATime))
        {
            return await AnalyzeTogetherAsync(call, cancellationToken);
        }

        List<Consequence> consequences = [];
        foreach (var target in call.Touched)
        {
            consequences.AddRange(await AnalyzeTogetherAsync(call with { Touched = [target] }, cancellationToken));
        }

        return [.. consequences.Distinct()];
    }

    private async Task<IReadOnlyList<Consequence>> AnalyzeTogetherAsync(
        Intended call,
        CancellationToken cancellationToken
    )
    {
        List<Consequence> consequences = [];
        foreach (
            var targets in call
                .Touched.Where(t => t.Effect >= Effect.Interrupts)
                .GroupBy(t => t.State.Target.Cluster, StringComparer.Ordinal)
        )
        {
            if (clusters.Find(targets.Key) is not { } cluster)
            {
                continue;
            }

            consequences.AddRange(
                await CheckQuorumAsync(
                    cluster,
                    [.. targets.Where(t => t.State.Target.Kind is Kind.Node).Select(t => t.State.Target.Id)],
                    cancellationToken
                )
            );
            consequences.AddRange(
                await CheckReplicasAsync(cluster, [.. targets.SelectMany(GetAffectedVmids)], cancellationToken)
            );
            // A backup that prunes deletes old backups only after the new one exists.
            if (call.Tool is "backup_guest")
            {
                continue;
            }

            foreach (var volume in targets.Where(t => t is { State.Target.Kind: Kind.Volume, Effect: Effect.Removes }))
            {
                if (await CheckNewestBackupAsync(cluster, volume.State, cancellationToken) is { } consequence)
                {
                    consequences.Add(consequence);
                }
            }
        }

        return consequences;
    }

    // The guest itself, or the guests that stop with their node.
    private static IEnumerable<int> GetAffectedVmids(Touched target) =>
        (
            target.State.Target.Kind switch
            {
                Kind.Guest => [target.State],
                Kind.Node => target.State.Holds,
                _ => [],
            }
        ).Select(s => int.Parse(s.Target.Id, CultureInfo.InvariantCulture));

    private async Task<IReadOnlyList<Consequence>> CheckQuorumAsync(
        LiveCluster cluster,
        HashSet<string> stoppedNodes,
        CancellationToken cancellationToken
    )
    {
        var nodes = cluster.Current.View.Nodes.Count(n => !n.Missing);
        // If the quorum state is unknown, assume that there is a quorum to lose.
        if (stoppedNodes.Count == 0 || nodes < 2 || cluster.Current.View.Header.Quorate is false)
        {
            return [];
        }

        var votes = await QuorumVotes.ReadAsync(facts, cluster, stoppedNodes, cancellationToken);
        if (votes.Remaining >= votes.Needed)
        {
            return [];
        }

        var unit = votes.Expected == nodes ? "nodes" : "votes";
        var shortfall = $"{votes.Remaining} of {votes.Expected} {unit} would remain, but {votes.Needed} are needed";
        return
        [
            new(
                ConsequenceKind.LosesQuorum,
                $"{cluster.Entry.Name} would lose quorum: {shortfall}. {votes.Note}".TrimEnd()
            ),
        ];
    }

    private async Task<List<Consequence>> CheckReplicasAsync(
        LiveCluster cluster,
        HashSet<int> interrupted,
        CancellationToken cancellationToken
    )
    {
        var guests = cluster.Current.View.Guests;
        if (!guests.Any(g => interrupted.Contains(g.Vmid) && g.HaState is not null))
        {
            return [];
        }

        List<Consequence> consequences = [];
        foreach (
            var set in (await ha.GetReplicaSetsAsync(cluster, cancellationToken)).Where(s =>
                s.Vmids.Any(interrupted.Contains)
            )
        )
        {
            // The cached guest list may not show a guest that was just stopped, so ask the nodes.
            var members = guests.Where(g => !g.Missing && set.Vmids.Contains(g.Vmid)).ToList();
            var isRunning = await Task.WhenAll(
                members.Select(g => facts.IsRunningAsync(cluster, g, cancellationToken))
            );
            var runningVmids = members.Where((_, i) => isRunning[i]).Select(g => g.Vmid).ToList();
            if (runningVmids.Count == 0 || !runningVmids.TrueForAll(interrupted.Contains))
            {
                continue;
            }

            consequences.Add(
                new(
                    ConsequenceKind.StopsLastReplica,
                    $"No replica of {set.Name} would be left running: "
                        + $"{string.Join(", ", runningVmids)} {(runningVmids.Count == 1 ? "is the last" : "are the last")}."
                )
            );
        }

        return consequences;
    }

    private async Task<Consequence?> CheckNewestBackupAsync(
        LiveCluster cluster,
        TargetState volume,
        CancellationToken cancellationToken
    )
    {
        if (
            await backups.FindAsync(cluster, volume.Target.Id, volume.Node, cancellationToken)
            is not [{ Vmid: { } vmid } backup, ..]
        )
        {
            return null;
        }

        var others = (await backups.GetForGuestAsync(cluster, vmid, cancellationToken))
            .Where(b => b.IsOfEarlierGuest == backup.IsOfEarlierGuest)
            .Where(b => b.Type == backup.Type && (b.VolId, b.Storage.Id) != (backup.VolId, backup.Storage.Id))
            .ToList();
        if (others.Exists(b => b.At > backup.At))
        {
            return null;
        }

        var fallback = others.Find(b => b.At is not null) is { At: { } at }
            ? $"the next newest is from {Timestamps.Format(at)}"
            : "there is no other backup";
        var guest = backup.IsOfEarlierGuest
            ? $"the deleted guest {vmid}"
            : ResourceRef.Guest(vmid).Describe(cluster.Current);
        return new(ConsequenceKind.DeletesNewestBackup, $"This is the newest backup of {guest}; {fallback}.");
    }
}
