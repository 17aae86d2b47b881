using Jarvis.Server.Backups.Alerts;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks;

namespace Jarvis.Server.Backups.Coverage;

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

    public BackupConfig Config { get; init; } = BackupConfig.Empty;

    public IReadOnlySet<SharedBackupGroup> SharedGroups { get; init; } = new HashSet<SharedBackupGroup>();

    /// <summary>The restore tests by VMID, newest first.</summary>
    public ILookup<int, RestoreTestResult>? RestoreTests { get; init; }

    private BackupCauseFinder CauseFinder => field ??= new(view, status, Config);

    public GuestBackupCoverage Evaluate(GuestView guest)
    {
        var backups = status.Inventory.GetBackups(guest).ToList();
        var restorable = backups.FindAll(b => !b.FailedVerification);
        var last = restorable.FirstOrDefault();
        var attempt = attempts.FindLatest(guest);
        // A backup that was taken during or after a failed task makes up for it.
        var failure = attempt is { Error: not null } && !(last?.CreatedAt >= attempt.StartedAt) ? attempt : null;
        var running = attempts.FindRunning(guest);
        var (state, reason) = GetState(guest, backups, failure);
        var tests = RestoreTests?[guest.Vmid].ToList() ?? [];
        var causes = CauseFinder.Find(guest, tests.FirstOrDefault()).ToList();
        if (
            state is BackupCoverageState.Ok
            && tests is [{ BackupAt: { } testedBackupAt }, ..]
            && testedBackupAt == last?.CreatedAt
            && causes.Find(c => c.Kind is BackupCauseKind.RestoreTestFailed) is { } failedTest
        )
        {
            state = BackupCoverageState.Damaged;
            reason = failedTest.Message;
        }

        if (
            state is BackupCoverageState.None or BackupCoverageState.Overdue
            && causes.Find(c => c.Kind is BackupCauseKind.NoJob or BackupCauseKind.JobDisabled) is { } cause
        )
        {
            reason = $"{reason} {cause.Message}";
        }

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
            LastRestoreTestAt = tests.Find(test => test.Error is null)?.FinishedAt,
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
            Causes = causes,
            Calendar = BackupCalendar.Create(
                backups,
                failure?.StartedAt,
                state is not BackupCoverageState.Unknown,
                now.ToOffset(Config.UtcOffset)
            ),
        };
    }

    private (BackupCoverageState State, string? Reason) GetState(
        GuestView guest,
        List<BackupFile> backups,
        BackupAttempt? failure
    )
    {
        if (status.Error is { } error)
        {
            return (BackupCoverageState.Unknown, error);
        }

        var jobs = status.Jobs.Where(job => job.Covers(guest)).ToList();
        var result = GetListedState(guest, jobs, failure);
        if (result.State is BackupCoverageState.Ignored)
        {
            return result;
        }

        // A missing backup may be on any storage, unless a job says where it should be.
        var anyStorageMatters =
            backups.Count == 0 || (result.State is BackupCoverageState.Overdue && !jobs.Exists(job => job.WillRun));
        var doubt = DescribeUnreadableStorage(guest, jobs, backups, anyStorageMatters)
            ?? (failure is null ? DescribeSharedGroup(guest, backups) : null);
        return doubt is null ? result : (BackupCoverageState.Unknown, doubt);
    }

    /// <summary>Returns the state that follows from the backups that could be listed.</summary>
    private (BackupCoverageState State, string? Reason) GetListedState(
        GuestView guest,
        List<ScheduledBackup> jobs,
        BackupAttempt? failure
    )
    {
        if (failure is not null)
        {
            return (BackupCoverageState.Failed, $"The last backup failed: {failure.Error}");
        }

        if (BackupConditions.CheckVerification(guest, status.Inventory) is { } damaged)
        {
            return (BackupCoverageState.Damaged, damaged.Summary);
        }

        var target = guest.Ref;
        var times = status.Inventory.GetRestorableTimes(guest);
        var threshold = settings.GetThreshold(Measure.BackupAge, view.Key, target);
        if (BackupAgeCheck.Check(guest, times, jobs, now, threshold) is { } overdue)
        {
            return (BackupCoverageState.Overdue, overdue.Summary);
        }

        var isScheduled = jobs.Exists(job => job.WillRun);
        var missing = MissingBackupScan.DescribeMissingBackups(guest.DisplayName, times, now);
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

    private string? DescribeSharedGroup(GuestView guest, List<BackupFile> backups) =>
        backups is [var newest, ..] && SharedGroups.Contains(new(newest.Storage, guest.Type, guest.Vmid))
            ? $"Another cluster uses the same namespace as {newest.Storage} and also has a guest {guest.Vmid}, so the "
                + "backups may be of that guest. Give each cluster its own namespace."
            : null;

    /// <summary>Describes a storage that the guest's state depends on but that could not be listed.</summary>
    private string? DescribeUnreadableStorage(
        GuestView guest,
        List<ScheduledBackup> jobs,
        List<BackupFile> backups,
        bool anyStorageMatters
    )
    {
        // The ID of a local storage is NODE/NAME. A job without a storage uses the node's default, which is unknown.
        bool Matters(string storageId) =>
            anyStorageMatters
            || jobs.Exists(job => job.WillRun && (job.Storage is null || job.Storage == storageId.Split('/')[^1]))
            || backups.Exists(backup => backup.StorageId == storageId);

        if (status.Inventory.GetUnreadableStorages(guest).FirstOrDefault(Matters) is { } id)
        {
            var cause = status.UnreadableStorages.First(s => s.Storage == id).Reason;
            return $"Cannot list the backups on {id}: {cause}";
        }

        return
            jobs.Find(job => job.WillRun && job.Storage is { } name && !_visibleStorages.Contains(name)) is { } hidden
            ? $"Backup job {hidden.Id} writes to {hidden.Storage}, which is disabled or hidden from the API token."
            : null;
    }
}
