using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Maintenance.Backups;

/// <summary>Checks of backup jobs and of what they leave out.</summary>
internal sealed class BackupChecks : IAuditCheckSet
{
    public const string NoJobKind = "backup-no-job";

    public IReadOnlyList<AuditCheck> All =>
        [
            ForCluster(NoJobKind, c => When(c.Facts.Guests.Any() && !GetEnabledJobs(c).Any(), "enabled jobs", "0")),
            ForCluster("backup-job-disabled", c =>
                c.List(AuditSource.BackupJobs)
                    .Where(job => job["enabled"].IsOff)
                    .Select(job => Describe(job, "disabled"))
            ),
            ForCluster("backup-job-storage", FindJobsWithUnusableStorage),
            ForCluster("backup-no-retention", FindJobsWithoutRetention),
            ForCluster("backup-uncompressed", c =>
                from job in GetStorageJobs(c)
                where job["compress"].Text is "0" && GetStorage(c, job)["type"].Text is not "pbs"
                select Describe(job, "no compression")
            ),
            ForCluster("backup-root-disk-only", FindRootDiskJobs),
            ForCluster("backup-job-removed-guest", FindRemovedGuests),
            ForGuests("backup-guest-no-job", null, (c, g) =>
                    When(IsInNoJob(c, g.Guest), "backup job", "missing")
                        .Select(evidence => evidence with { Item = FindJobForAnyGuest(c) })
                )
                .Merged(),
            ForGuests("backup-disk-excluded", null, (_, g) =>
                g
                    .Volumes.Where(disk => disk is { CanBeBackedUp: true, IsBackedUp: false })
                    .Select(disk => Evidence.ForDisk(disk.Slot, disk.Source))
            ),
            ForGuests("backup-bind-mount", GuestType.Container, (_, g) =>
                    g.DataDisks.Where(disk => disk.IsHostPath).Select(disk => Evidence.ForDisk(disk.Slot, disk.Source))
                )
                .Merged(),
        ];

    private static IEnumerable<ApiValue> GetEnabledJobs(AuditContext context) =>
        context.List(AuditSource.BackupJobs).Where(job => !job["enabled"].IsOff);

    /// <summary>Leaves out jobs that write to a directory or to the node's default storage.</summary>
    private static IEnumerable<ApiValue> GetStorageJobs(AuditContext context) =>
        GetEnabledJobs(context).Where(job => job["storage"].Exists);

    private static ApiValue GetStorage(AuditContext context, ApiValue job) => context.FindStorage(job["storage"].Text);

    private static Evidence Describe(ApiValue job, string problem)
    {
        var schedule = job["schedule"].Exists ? job["schedule"].Text : job["starttime"].Text;
        var storage = job["storage"].Exists ? job["storage"].Text : null;
        return new($"job \"{ScheduledBackup.GetName(job["comment"].Text, schedule, storage)}\"", problem)
        {
            Item = new(job["id"].Text),
        };
    }

    private static IEnumerable<Evidence> FindJobsWithUnusableStorage(AuditContext context) =>
        from job in GetStorageJobs(context)
        let obstacle = FindObstacle(context, job)
        where obstacle is not null
        select Describe(job, $"{job["storage"].Text} {obstacle}");

    private static string? FindObstacle(AuditContext context, ApiValue job)
    {
        var storage = GetStorage(context, job);
        if (!storage.Exists)
        {
            return "does not exist";
        }

        var config = new Jarvis.Proxmox.Wire.StorageConfig
        {
            Storage = job["storage"].Text,
            Content = storage["content"].Text,
            Nodes = storage["nodes"].Text,
            Disable = storage["disable"].IsOn,
        };
        var mayBeDisabled = job["script"].Exists || context.Facts.SometimesOffStorages.Contains(config.Storage);
        var selection = new BackupSelection(job["pool"].Text, job["vmid"].Text, job["all"].IsOn, job["exclude"].Text);
        return context
            .Facts.View.Guests.Where(guest => !guest.Missing && selection.Includes(guest))
            .Select<GuestView, string?>(guest => guest.Node)
            .Where(node => !job["node"].Exists || node == job["node"].Text)
            .Distinct()
            .DefaultIfEmpty()
            .Select(node => BackupStorageRules.FindObstacle(config, node, mayBeDisabled))
            .FirstOrDefault(obstacle => obstacle is not null);
    }

    /// <summary>A job's retention overrides the storage's. A Proxmox Backup Server usually prunes by itself.</summary>
    private static IEnumerable<Evidence> FindJobsWithoutRetention(AuditContext context) =>
        from job in GetStorageJobs(context)
        let storage = GetStorage(context, job)
        let retention = job["prune-backups"].Exists ? job["prune-backups"] : storage["prune-backups"]
        let hasLegacyLimit = job["maxfiles"].Number > 0 || storage["maxfiles"].Number > 0
        where storage.Exists && storage["type"].Text is not "pbs"
        where retention.Exists ? ApiValue.IsTrue(retention.GetOption("keep-all")) : !hasLegacyLimit
        select Describe(job, $"keeps every backup on {job["storage"].Text}");

    private static IEnumerable<Evidence> FindRootDiskJobs(AuditContext context)
    {
        var jobs = GetEnabledJobs(context).ToList();
        return jobs.TrueForAll(job => GetStorage(context, job)["path"].Text is "/var/lib/vz")
            ? jobs.Select(job => Describe(job, job["storage"].Text))
            : [];
    }

    private static IEnumerable<Evidence> FindRemovedGuests(AuditContext context)
    {
        if (!context.Facts.SeesAllGuests)
        {
            context.MarkIncomplete();
        }

        var vmids = context
            .Facts.View.Guests.Where(guest => !guest.Missing)
            .Select(guest => guest.Vmid.ToString(CultureInfo.InvariantCulture))
            .ToHashSet();
        return from job in GetEnabledJobs(context)
            from vmid in job["vmid"].Words
            where !vmids.Contains(vmid)
            let remaining = string.Join(',', job["vmid"].Words.Where(vmids.Contains))
            select Describe(job, $"guest {vmid}") with
            {
                Item = new(job["id"].Text) { Value = remaining },
            };
    }

    /// <summary>A job of a pool or a node cannot take every guest.</summary>
    private static AlertItem? FindJobForAnyGuest(AuditContext context) =>
        GetEnabledJobs(context)
            .Where(job => !job["pool"].Exists && !job["node"].Exists)
            .OrderByDescending(job => job["all"].IsOn ? int.MaxValue : job["vmid"].Words.Count)
            .ThenBy(job => job["id"].Text, StringComparer.Ordinal)
            .Select(job => new AlertItem(job["id"].Text))
            .FirstOrDefault();

    /// <summary>Without any job, <c>backup-no-job</c> reports the problem.</summary>
    private static bool IsInNoJob(AuditContext context, GuestView guest) =>
        GetEnabledJobs(context).Any()
        && context.List(AuditSource.UncoveredGuests).Any(row => (int?)row["vmid"].Number == guest.Vmid);
}
