using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Takes the guests off a node for its maintenance, and brings them back.</summary>
internal sealed class NodeDrainer(
    TargetResolver resolver,
    MigrationSequencer sequencer,
    HaMoveWatcher haMoves,
    HaMaintenanceMode haMode,
    ManagedSnapshotService snapshots,
    EvacuationLog log
)
{
    /// <summary>If the run does not reach <see cref="ReturnAsync"/>, call <see cref="HaMaintenanceMode.EndEarlyAsync"/>.</summary>
    /// <exception cref="TaskFailedException">A guest has not left the node.</exception>
    public async Task<EvacuationReport> DrainAsync(
        LiveCluster cluster,
        Drain drain,
        SnapshotDeletionPolicy policy,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var batch = new MigrationBatch(cluster, drain.Node, policy, run) { Total = drain.Migrations.Count };
        var requested = drain.Migrations.Where(migration => migration.HaTargets.Count == 0).ToList();
        log.Record(cluster, drain.Node, requested, run);

        // HA guests leave before the mode starts, because HA would choose their nodes without any check.
        var first = requested.FindAll(m => drain.UsesHaMode && HaMigrationRules.IsRunningUnderHa(m.Handle.Guest));
        await sequencer.MigrateAsync(batch, first, cancellationToken);
        if (drain.UsesHaMode && !batch.HasFailed)
        {
            await StartHaModeAsync(batch, drain, cancellationToken);
        }

        await sequencer.MigrateAsync(batch, requested.Except(first), cancellationToken);
        batch.Report.RequireDone();
        return batch.Report;
    }

    /// <summary>Ends HA's maintenance mode, migrates the guests back, and starts those that are stopped on the node.</summary>
    /// <exception cref="TaskFailedException">A guest is not back.</exception>
    public async Task<EvacuationReport> ReturnAsync(
        MigrationBatch batch,
        IReadOnlyList<GuestView> guests,
        CancellationToken cancellationToken
    )
    {
        await haMode.EndAsync(batch.Cluster, batch.Node, batch.Run, cancellationToken);
        await sequencer.ReturnAndStartAsync(batch, guests, cancellationToken);
        batch.Report.RequireDone();
        return batch.Report;
    }

    private async Task StartHaModeAsync(MigrationBatch batch, Drain drain, CancellationToken cancellationToken)
    {
        var (cluster, run) = (batch.Cluster, batch.Run);
        var movedByHa = drain.Migrations.Where(migration => migration.HaTargets.Count > 0).ToList();
        foreach (var deletion in movedByHa.SelectMany(migration => migration.Deletions))
        {
            await snapshots.DeleteAsync(deletion.Handle, deletion.Snapshot, run, cancellationToken);
        }

        await haMode.StartAsync(cluster, drain.Node, run, cancellationToken);

        // This includes a guest that HA's load balancer has returned in the meantime.
        var managed = drain.Migrations.Where(migration => HaMigrationRules.IsRunningUnderHa(migration.Handle.Guest));
        foreach (var migration in managed)
        {
            var guest = migration.Handle.Guest;
            await haMoves.WaitUntilLeftAsync(resolver.CreateHandle(cluster, guest), drain.Node, run, cancellationToken);
            if (migration.HaTargets.Count > 0)
            {
                var deleted = migration.Deletions.Select(deletion => deletion.Snapshot.Name).ToList();
                var target = cluster.Current.Guest(guest.Vmid)?.Node;
                batch.Add(
                    new(guest.Vmid, guest.Name, target, EvacuationStep.Done, null)
                    {
                        DeletedSnapshots = deleted.Count == 0 ? null : deleted,
                    }
                );
            }
        }
    }
}
