using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>A gap in a guest's backups. A guest with a current backup can still have some.</summary>
public sealed record BackupCause(BackupCauseKind Kind, string Message)
{
    /// <summary>The ID of the disabled job.</summary>
    public string? Job { get; init; }

    /// <summary>The key of the excluded disk, such as <c>scsi1</c>. Null if it cannot be included.</summary>
    public string? Disk { get; init; }
}

public enum BackupCauseKind
{
    NoJob,
    JobDisabled,
    DiskExcluded,
    SameNode,
    RestoreTestFailed,
    NotChecked,
}

/// <summary>Finds the gaps in the backups of one cluster's guests.</summary>
internal sealed class BackupCauseFinder(ClusterView view, BackupStatus status, BackupConfig config)
{
    private readonly Dictionary<string, string?> _nodesByStorage = view
        .Storages.DistinctBy(storage => storage.Id)
        .ToDictionary(storage => storage.Id, storage => storage.Node);

    public IEnumerable<BackupCause> Find(GuestView guest, RestoreTestResult? latestTest)
    {
        if (status.ListedAt is not null && FindJobCause(guest) is { } jobCause)
        {
            yield return jobCause;
        }

        foreach (var disk in config.ExcludedDisks[guest.Vmid])
        {
            yield return disk.CanInclude
                ? new(BackupCauseKind.DiskExcluded, $"Disk {disk.Key} is excluded from backups.") { Disk = disk.Key }
                : new(BackupCauseKind.DiskExcluded, $"{disk.Key} is a bind mount or device, which is never backed up.");
        }

        if (HasOnlyLocalCopies(guest))
        {
            yield return new(BackupCauseKind.SameNode, $"All backups are on the guest's own node, {guest.Node}.");
        }

        if (latestTest is { Error: { } error })
        {
            yield return new(BackupCauseKind.RestoreTestFailed, $"The last restore test failed: {error}");
        }
    }

    private BackupCause? FindJobCause(GuestView guest)
    {
        if (!status.AreJobsKnown)
        {
            return new(BackupCauseKind.NotChecked, "Cannot read the backup jobs. The API token needs Sys.Audit on /.");
        }

        var jobs = status.Jobs.Where(job => job.Covers(guest)).ToList();
        if (jobs.Exists(job => job.WillRun))
        {
            return config.Error is null
                ? null
                : new(BackupCauseKind.NotChecked, $"Cannot check for excluded disks: {config.Error}");
        }

        return jobs.Find(job => !job.Enabled) is { } disabled
            ? new(BackupCauseKind.JobDisabled, $"Backup job {disabled.Id} is disabled.") { Job = disabled.Id }
            : new(BackupCauseKind.NoJob, "No backup job includes this guest.");
    }

    private bool HasOnlyLocalCopies(GuestView guest)
    {
        var copies = status.Inventory.GetBackups(guest).Where(backup => !backup.FailedVerification);
        return copies
                .Select(backup => _nodesByStorage.GetValueOrDefault(backup.StorageId))
                .DefaultIfEmpty()
                .All(node => node == guest.Node)
            && status.Inventory.GetUnreadableStorages(guest).Count == 0;
    }
}
