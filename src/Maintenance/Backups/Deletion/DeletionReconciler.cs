using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Finds out how an interrupted deletion ended, and completes or drops its record. It never deletes the guest: a
/// finished backup says nothing about whether the user still wants that.
/// </summary>
internal sealed class DeletionReconciler(
    DeletedGuestStore store,
    DeletionRecorder recorder,
    LiveClusters clusters,
    TargetResolver resolver,
    TimeProvider time
) : IRunReconciler
{
    /// <summary>How long Proxmox may still carry out a request that it has not answered.</summary>
    private static readonly TimeSpan RequestLifetime = TimeSpan.FromMinutes(2);

    private static readonly Reconciled NotDeleted = new(
        RunState.Failed,
        "The guest was not deleted. If its final backup was completed, that backup is kept as a protected one. "
            + DeletionRunner.KeptBackupAdvice
    );

    public bool Handles(string tool) => tool is "delete_guest";

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        try
        {
            if (await store.FindAsync(run.AuditId, cancellationToken) is not { } guest)
            {
                return NotDeleted;
            }

            if (guest.IsBeingBackedUp())
            {
                await store.DeleteAsync(guest.Id);
                var advice =
                    $"The Backup option of {string.Join(", ", guest.LostDisks!)} may still be on. "
                    + "Turn it off on the Hardware tab.";
                return NotDeleted with { Text = $"{NotDeleted.Text} {advice}" };
            }

            return guest.IsPending ? await ResolveAsync(guest, run, cancellationToken) : Completed(guest);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return new(RunState.Unknown, e.Message);
        }
    }

    private static Reconciled Completed(DeletionRecord guest) =>
        new(RunState.Completed, $"Deleted {guest.GetDisplayName()}.");

    private async Task<Reconciled> ResolveAsync(
        DeletionRecord guest,
        UnfinishedRun run,
        CancellationToken cancellationToken
    )
    {
        // Without quorum, a node's list of guests can be out of date.
        var cluster = clusters.Find(guest.Cluster);
        if (cluster is null || cluster.Current.View.Header is { ObservedAt: null } or { Quorate: false })
        {
            return new(RunState.Unknown, "The cluster is unreachable or has no quorum.");
        }

        var client = resolver.GetClient(cluster);
        if (!await client.IsVmidFreeAsync(guest.Vmid, cancellationToken))
        {
            if (await client.FindRunningTaskAsync(guest.Node, guest.Vmid, cancellationToken) is not null)
            {
                return new(RunState.Unknown, "A task of the guest is still running.");
            }

            if (await DeletionRecorder.ExistsAsync(cluster, guest, guest.Vmid, client, cancellationToken))
            {
                var wasAnswered = Upid.TryParse(run.Upid, out var task) && task.Type is "qmdestroy" or "vzdestroy";
                if (!wasAnswered && time.GetUtcNow() < guest.DeletedAt + RequestLifetime)
                {
                    return new(RunState.Unknown, "Proxmox may still carry out the request.");
                }

                await store.DeleteAsync(guest.Id);
                var kept = DeletionRunner.DescribeKeptBackup(guest.Volume);
                return new(RunState.Failed, $"{guest.GetDisplayName()} still exists.{kept}");
            }
        }

        await recorder.CompleteAsync(guest);
        return Completed(guest);
    }
}
