using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Upid = Jarvis.Proxmox.Upid;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>
/// Reports the rollbacks that users make in Proxmox, and every restore over a guest, to each
/// <see cref="IRollbackRecorder"/>.
/// </summary>
internal sealed class ExternalRollbackWorker(
    EventLog events,
    LiveClusters clusters,
    ClusterReaders readers,
    BackupVolumeReader backups,
    IEnumerable<IRollbackRecorder> recorders,
    WorkerSupervisor supervisor
) : EventConsumer(events, supervisor, "tracking of rollbacks")
{
    private const int RestoreLogLines = 50;

    protected override async Task HandleAsync(EventRow row, CancellationToken cancellationToken)
    {
        if (
            row.Event is { Type: "task.finished", Cluster: { } key }
            && Upid.TryParse(row.Event.Correlation, out var task)
            && clusters.Find(key) is { } cluster
        )
        {
            if (task.Type is "qmrestore" or "vzrestore")
            {
                await RunStepAsync(token => RecordRestoreAsync(cluster, task, token), cancellationToken);
            }
            else if (task.Type is "qmrollback" or "vzrollback" && task.User != readers.GetTokenId(cluster))
            {
                await RunStepAsync(token => RecordAsync(cluster, task, token), cancellationToken);
            }
        }
    }

    /// <summary>A task does not name its snapshot. That is the guest's parent snapshot, until the next such task.</summary>
    private static bool HasLaterSnapshotTask(LiveCluster cluster, Upid rollback) =>
        cluster.Current.View.Tasks.Any(task =>
            task.Target == rollback.Id
            && task.StartedAt > rollback.StartTime
            && task.Type is "qmdelsnapshot" or "vzdelsnapshot" or "qmrollback" or "vzrollback"
        );

    private async Task RecordAsync(LiveCluster cluster, Upid task, CancellationToken cancellationToken)
    {
        if (
            !int.TryParse(task.Id, CultureInfo.InvariantCulture, out var vmid)
            || cluster.Current.Guest(vmid) is not { } guest
            || cluster.Ledger.IsOfEarlierGuest(vmid, task.StartTime)
        )
        {
            return;
        }

        var listing = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync(
                TimeSpan.Zero,
                client => client.GetSnapshotsAsync(guest.Node, guest.GetApiType(), vmid, cancellationToken),
                cancellationToken
            );
        var snapshots = listing.Value ?? [];
        var parent = snapshots.FirstOrDefault(snapshot => snapshot.Name is "current")?.Parent;
        var takenAt = snapshots.FirstOrDefault(snapshot => snapshot.Name == parent)?.SnapTime ?? 0;
        var isEarlier = takenAt > 0 && takenAt <= task.StartTime.ToUnixTimeSeconds();
        if (parent is null || !isEarlier || HasLaterSnapshotTask(cluster, task))
        {
            return;
        }

        var rollback = new GuestRollback(cluster.Key, vmid, parent, DateTimeOffset.FromUnixTimeSeconds(takenAt))
        {
            StartedAt = task.StartTime,
        };
        await ReportAsync(rollback);
    }

    /// <summary>Only the log of a restore names its backup: by volume ID, or by a path that ends like that ID.</summary>
    private async Task RecordRestoreAsync(LiveCluster cluster, Upid task, CancellationToken cancellationToken)
    {
        if (
            !int.TryParse(task.Id, CultureInfo.InvariantCulture, out var vmid)
            || cluster.Ledger.IsOfEarlierGuest(vmid, task.StartTime)
        )
        {
            return;
        }

        var log = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync(
                TimeSpan.Zero,
                client => client.GetTaskLogAsync(task, 0, RestoreLogLines, cancellationToken),
                cancellationToken
            );
        var text = string.Join('\n', (log.Value ?? []).Select(line => line.T));

        // Avoids listing the storages for a restore test or a copy, whose backup has another VMID.
        if (
            !text.Contains($"-{task.Id}-", StringComparison.Ordinal)
            && !text.Contains($"/{task.Id}/", StringComparison.Ordinal)
        )
        {
            return;
        }

        var candidates = await backups.GetForGuestAsync(cluster, vmid, cancellationToken);
        var backup = candidates.FirstOrDefault(candidate =>
            text.Contains(candidate.VolId.Split('/', 2)[^1], StringComparison.Ordinal)
        );
        if (backup is not null)
        {
            await ReportAsync(
                new(cluster.Key, vmid, backup.VolId, backup.At) { IsRestore = true, StartedAt = task.StartTime }
            );
        }
    }

    private async Task ReportAsync(GuestRollback rollback)
    {
        foreach (var recorder in recorders)
        {
            await recorder.RecordRollbackAsync(rollback);
        }
    }
}
