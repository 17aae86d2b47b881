using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.HealthChecks;

namespace Jarvis.Server.Backups;

/// <summary>Decides the backup state of a cluster's guests, by the same rules as alerts and health checks.</summary>
internal sealed class BackupCoverageEvaluator(
    ClusterView view,
    BackupStatus status,
    BackupAttempts attempts,
    MonitorSettings settings,
    IReadOnlyList<Finding> findings,
    DateTimeOffset now
)
{
    private readonly ILookup<string, Finding> _dismissed = findings
        .Where(f => f.Cluster == view.Key && f is { Kind: "no-backup", State: FindingState.Dismissed })
        .ToLookup(f => f.Target, StringComparer.Ordinal);

    private readonly HashSet<string> _visibleStorages = [.. view.Storages.Where(s => !s.Missing).Select(s => s.Name)];

    public GuestBackupCoverage Evaluate(GuestView guest)
    {
        var restorable = status.Inventory.GetBackups(guest).Where(b => !b.FailedVerification).ToList();
        var last = restorable.FirstOrDefault();
        var attempt = attempts.FindLatest(guest);
        // A backup that was taken during or after a failed task makes up for it.
        var failure = attempt is { Error: not null } && !(last?.CreatedAt >= attempt.StartedAt) ? attempt : null;
        var running = attempts.FindRunning(guest);
        var (state, reason) = GetState(guest, failure);
        return new()
        {
            Cluster = view.Key,
            Vmid = guest.Vmid,
            Name = guest.Name,
            Node = guest.Node,
            Type = guest.Type,
            State = state,
            Reason = reason,
            LastBackupAt = last?.CreatedAt,
            LastVerifiedAt = restorable.Max(b => b.VerifiedAt),
            LastRestoreTestAt = null,
            Copies = restorable.Count,
            SizeBytes = last?.SizeBytes,
            Storage = last?.Storage,
            LastResult = (running, failure) switch
            {
                (not null, _) => BackupResult.Running,
                (_, not null) => BackupResult.Failed,
                _ when last is not null || attempt is not null => BackupResult.Ok,
                _ => null,
            },
            LastTask = running?.Upid ?? failure?.Upid,
        };
    }

    private (BackupCoverageState State, string? Reason) GetState(GuestView guest, BackupAttempt? failure)
    {
        if (status.Error is { } error)
        {
            return (BackupCoverageState.Unknown, error);
        }

        var jobs = status.Jobs.Where(job => job.Covers(guest)).ToList();
        if (DescribeUnreadableStorage(guest, jobs) is { } unreadable)
        {
            return (BackupCoverageState.Unknown, unreadable);
        }

        if (failure is not null)
        {
            return (BackupCoverageState.Failed, $"The last backup failed: {failure.Error}");
        }

        if (BackupConditions.CheckVerification(guest, status.Inventory) is { } damaged)
        {
            return (BackupCoverageState.Damaged, damaged.Summary);
        }

        var target = $"guest/{guest.Vmid}";
        var times = status.Inventory.GetRestorableTimes(guest);
        var threshold = settings.GetThreshold(Measure.BackupAge, view.Key, target);
        if (BackupAgeCheck.Check(guest, times, jobs, now, threshold) is { } overdue)
        {
            return (BackupCoverageState.Overdue, overdue.Summary);
        }

        var isScheduled = jobs.Exists(job => job.WillRun);
        var missing = HealthScan.DescribeMissingBackups($"{guest.Name} ({guest.Vmid})", times, now);
        if (missing is null || (times.Count > 0 && isScheduled))
        {
            return (BackupCoverageState.Ok, null);
        }

        if (_dismissed[target].FirstOrDefault() is { } finding)
        {
            return (BackupCoverageState.Ignored, $"Ignored by {finding.By}: {finding.Reason}");
        }

        return (times.Count == 0 ? BackupCoverageState.None : BackupCoverageState.Overdue, missing);
    }

    /// <summary>Describes a storage that may hold backups of the guest but could not be listed.</summary>
    private string? DescribeUnreadableStorage(GuestView guest, List<ScheduledBackup> jobs)
    {
        if (status.Inventory.GetUnreadableStorages(guest) is [var id, ..])
        {
            var cause = status.UnreadableStorages.First(s => s.Storage == id).Why;
            return $"Cannot list the backups on {id}: {cause}";
        }

        return
            jobs.Find(job => job.WillRun && job.Storage is { } name && !_visibleStorages.Contains(name)) is { } hidden
            ? $"Backup job {hidden.Id} writes to {hidden.Storage}, which is disabled or hidden from the API token."
            : null;
    }
}
