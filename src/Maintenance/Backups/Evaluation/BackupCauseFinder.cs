using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Finds the gaps in the backups of one cluster's guests.</summary>
internal sealed class BackupCauseFinder(ClusterView view, BackupStatus status)
{
    private readonly Dictionary<string, string?> _nodesByStorage = view
        .Storages.DistinctBy(storage => storage.Id)
        .ToDictionary(storage => storage.Id, storage => storage.Node);

    /// <summary>
    /// Returns the jobs that list the guest by its ID but run on another node, unless another job writes the guest to
    /// the same storage. Proxmox skips such a guest without an error.
    /// </summary>
    public static IEnumerable<ScheduledBackup> FindJobsLeftBehind(
        GuestView guest,
        IReadOnlyList<ScheduledBackup> jobs
    ) =>
        jobs.Where(job =>
            job.WillRun
            && job.Selection.Lists(guest)
            && !job.Covers(guest)
            && !jobs.Any(other => other.WillRun && other.Storage == job.Storage && other.Covers(guest))
        );

    public IEnumerable<BackupCause> Find(
        GuestView guest,
        List<BackupFile> backups,
        IReadOnlyList<BackupTargetCoverage> targets,
        RestoreTestResult? latestTest
    )
    {
        foreach (var cause in status.ListedAt is null ? [] : FindJobCauses(guest, targets))
        {
            yield return cause;
        }

        var excluded = status.Config.ExcludedDisks[guest.Vmid];
        if (excluded.Any(disk => disk.LeavesNoDisk))
        {
            yield return new(
                BackupCauseKind.AllDisksExcluded,
                "All disks are excluded, so backups hold only the settings."
            );
        }

        foreach (var disk in excluded)
        {
            yield return disk switch
            {
                { CanInclude: false } => new(
                    BackupCauseKind.DiskExcluded,
                    $"{disk.Key} is a bind mount or device, which is never backed up."
                ),
                { NeedsRoot: true } => new(
                    BackupCauseKind.DiskExcluded,
                    $"Disk {disk.Key} is excluded from backups. It is a device of {guest.Node}, "
                        + "so only root@pam can include it: enable its Backup option in Proxmox."
                ),
                _ => new(BackupCauseKind.DiskExcluded, $"Disk {disk.Key} is excluded from backups.")
                {
                    Disk = disk.Key,
                },
            };
        }

        foreach (var locked in backups.Where(backup => backup.LacksKey).GroupBy(backup => backup.Storage))
        {
            yield return new(
                BackupCauseKind.KeyMissing,
                $"{locked.Key} lacks the encryption key of {Plural.Format(locked.Count(), "backup")}. {BackupDamageCheck.KeyAdvice}"
            );
        }

        if (DescribeLocalCopies(guest, backups, targets) is { } local)
        {
            yield return new(BackupCauseKind.SameNode, local);
        }

        if (latestTest is { Error: { } error })
        {
            yield return new(BackupCauseKind.RestoreTestFailed, $"The last restore test failed: {error}");
        }
    }

    private IEnumerable<BackupCause> FindJobCauses(GuestView guest, IReadOnlyList<BackupTargetCoverage> targets)
    {
        if (!status.AreJobsKnown)
        {
            yield return new(
                BackupCauseKind.NotChecked,
                "Cannot read the backup jobs. The API token needs Sys.Audit on /."
            );
            yield break;
        }

        var jobs = status.Jobs.Where(job => job.Covers(guest)).ToList();
        if (!jobs.Exists(job => job.WillRun))
        {
            yield return jobs.Find(job => !job.Enabled) is { } disabled
                ? CreateJobCause(BackupCauseKind.JobDisabled, disabled, "is disabled") with
                {
                    Job = disabled.Id,
                }
                : new(BackupCauseKind.NoJob, "No backup job includes this guest.");
        }
        else if (status.Config.Error is { } error)
        {
            yield return new(BackupCauseKind.NotChecked, $"Cannot check for excluded disks: {error}");
        }

        foreach (var job in FindJobsLeftBehind(guest, status.Jobs))
        {
            yield return CreateJobCause(
                BackupCauseKind.JobOnOtherNode,
                job,
                $"runs only on {job.Node}, but the guest is on {guest.Node}"
            );
        }

        foreach (var job in jobs.Where(job => job.WillRun && job.Storage is not null))
        {
            if (FindStorageObstacle(job, guest) is { } obstacle)
            {
                yield return CreateJobCause(BackupCauseKind.JobStorage, job, $"cannot work: {job.Storage} {obstacle}");
            }
            // A guest without any backup needs no such remark.
            else if (
                targets.Any(target => target.Copies > 0)
                && targets.Any(target => target.Storage == job.Storage && target.Protection is BackupProtection.None)
            )
            {
                yield return CreateJobCause(
                    BackupCauseKind.NoCopyOnTarget,
                    job,
                    $"has not stored a backup of this guest on {job.Storage}"
                );
            }
        }
    }

    private static BackupCause CreateJobCause(BackupCauseKind kind, ScheduledBackup job, string predicate) =>
        new(kind, $"Backup job \"{job.Name}\" {predicate}.")
        {
            QuotesJobComment = ScheduledBackup.IsFreeText(job.Comment),
        };

    private string? FindStorageObstacle(ScheduledBackup job, GuestView guest)
    {
        if (status.Storages.TryGetValue(job.Storage!, out var storage))
        {
            var mayBeDisabled = job.HasHookScript || status.SometimesOffStorages.Contains(storage.Storage);
            return BackupStorageRules.FindObstacle(storage, guest.Node, mayBeDisabled);
        }

        var isAbsent = status.Storages.Count > 0 && view.Storages.All(s => s.Name != job.Storage || s.Missing);
        return isAbsent ? "does not exist, unless it is hidden from the API token" : null;
    }

    /// <summary>Copies elsewhere do not count once their job has stopped renewing them.</summary>
    private string? DescribeLocalCopies(
        GuestView guest,
        List<BackupFile> backups,
        IReadOnlyList<BackupTargetCoverage> targets
    )
    {
        var copies = backups
            .Where(backup => backup.IsRestorable)
            .ToLookup(backup => _nodesByStorage.GetValueOrDefault(backup.StorageId) == guest.Node);
        if (
            !copies[true].Any()
            || status.Inventory.GetUnreadableStorages(guest).Count > 0
            || targets.Any(target => target.Protection is BackupProtection.Unknown)
        )
        {
            return null;
        }

        if (!copies[false].Any())
        {
            return $"All backups are on the guest's own node, {guest.Node}.";
        }

        bool IsRecent(BackupFile backup) =>
            !targets.Any(target => target.Storage == backup.Storage && target.Protection is BackupProtection.Overdue);

        return copies[true].Any(IsRecent) && !copies[false].Any(IsRecent)
            ? $"All recent backups are on the guest's own node, {guest.Node}."
            : null;
    }
}
