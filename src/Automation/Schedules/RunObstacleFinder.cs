using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.Power;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;

namespace Jarvis.Automation.Schedules;

/// <summary>Finds what a run must wait for, apart from other scheduled runs.</summary>
internal sealed class RunObstacleFinder(
    RunningWorkReader workReader,
    LiveClusters clusters,
    BackupJobTimetable timetable,
    PowerSequenceStore sequences,
    TimeProvider time
)
{
    /// <summary>A backup job that has started takes this long to appear in the task list.</summary>
    private static readonly TimeSpan JobStartDelay = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan SnapshotDuration = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan UpdateDuration = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Returns an obstacle while the cluster's state is unknown, as it is right after the server's start.
    /// </summary>
    public RunObstacle? FindUnreadCluster(string key) =>
        clusters.Find(key) is { Entry.Paused: false, Current.View.Header: var header }
        && (header.ObservedAt is null || header.UnreachableSince is not null)
            ? new("The cluster is not responding.")
            : null;

    /// <summary>
    /// Finds a shutdown of the cluster, or of a guest's node, whose start has not ended. A scheduled start would undo
    /// it, and a backup would lock a guest that must stop.
    /// </summary>
    public async Task<RunObstacle?> FindShutdownAsync(
        string key,
        ActionGuests? found,
        CancellationToken cancellationToken
    )
    {
        // After an incomplete start, the rest of the cluster must not wait for a node that may never return.
        var shutdown = (await sequences.ListAsync(key, cancellationToken)).Find(sequence =>
            sequence.State is not (PowerSequenceState.Incomplete or PowerSequenceState.Completed)
            && (sequence.Node is null || found?.Guests.Any(guest => guest.Node == sequence.Node) is true)
        );
        return shutdown is null || clusters.Find(key) is not { } cluster
            ? null
            : new($"The start after the shutdown of {shutdown.GetSubject(cluster)} has not finished.", IsWork: true);
    }

    /// <summary>Finds work in progress on the guests: an action in Jarvis or a task in Proxmox.</summary>
    public async Task<RunObstacle?> FindWorkAsync(
        ScheduledAction action,
        ActionGuests found,
        CancellationToken cancellationToken
    )
    {
        var work = workReader.Read(found.Cluster);
        // A node runs one backup at a time, and Proxmox gives up on a backup that has waited for three hours.
        var needsIdleNode = action.IsBackup || action.Facts.Has(ToolTraits.AffectsAllGuests);
        foreach (var guest in found.Guests)
        {
            var onGuest = work.OnGuest(guest);
            var onNode = work.OnNode(guest.Node);
            var nodeWide = onNode.Actions.Where(call => ToolFacts.Get(call.Tool).Has(ToolTraits.AffectsAllGuests));
            if (onGuest.Actions.Concat(nodeWide).FirstOrDefault() is { } running)
            {
                return new($"“{ToolTitles.Describe(running.Tool)}” is in progress for {guest.DisplayName}.", true);
            }

            if (onGuest.Tasks.Count > 0)
            {
                var task = guest.Lock is "backup" ? "A backup" : "A Proxmox task";
                return new($"{task} of {guest.DisplayName} is in progress.", IsWork: true);
            }

            if (needsIdleNode && onNode.Tasks.Any(IsBackup))
            {
                return new($"A backup is in progress on {guest.Node}.", IsWork: true);
            }
        }

        // A job fails for a guest that is locked by a snapshot, and its lock would stop an update halfway.
        return
            (action.IsSnapshot || action.IsUpdate)
            && await timetable.FindPendingGuestAsync(found, cancellationToken) is { } pending
            ? new($"A running backup job has yet to back up {pending.DisplayName}.", IsWork: true)
            : null;

        static bool IsBackup(TaskView task) => task.Type is BackupLog.TaskType;
    }

    /// <summary>Finds a reason to delay the run. If it outlasts the delay, the run is tried regardless.</summary>
    public async Task<RunObstacle?> FindDelayAsync(
        ScheduledAction action,
        ActionGuests found,
        CancellationToken cancellationToken
    )
    {
        foreach (var guest in found.Guests)
        {
            if (found.Cluster.Unfiltered.Node(guest.Node) is not { Status: NodeStatus.Online })
            {
                return new($"The node of {guest.DisplayName} is not online.");
            }

            if (GuestLockWaiter.IsBlocking(guest.Lock) && action.Tool is not "unlock_guest")
            {
                return new($"{guest.DisplayName} is locked ({guest.Lock}).");
            }
        }

        if (!action.IsSnapshot && !action.IsUpdate)
        {
            return null;
        }

        var now = time.GetUtcNow();
        var end = now + (action.IsUpdate ? UpdateDuration : SnapshotDuration);
        var jobs = await timetable.ListAsync(found, cancellationToken);
        return jobs.FirstOrDefault(job => job.Timing.GetNext(now - JobStartDelay) <= end) is { } starting
            ? new($"A backup job of {starting.Guest.DisplayName} is about to start.")
            : null;
    }
}
