using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Scenarios;

/// <summary>
/// Generates the task history of a new cluster: nightly backups, daily package list updates and occasional manual
/// actions.
/// </summary>
internal sealed class HistoryGenerator(VirtualCluster cluster, Scenario scenario)
{
    private readonly DateTimeOffset now = cluster.Now;

    public void Generate()
    {
        for (var day = scenario.HistoryDays; day >= 1; day--)
        {
            var date = new DateTimeOffset(now.UtcDateTime.Date, TimeSpan.Zero).AddDays(-day + 1);
            foreach (var spec in scenario.BackupJobs.Where(j => j.Enabled))
            {
                AddNightlyBackup(spec, cluster.BackupJobs.All[spec.Id], date, day);
            }

            foreach (var node in cluster.Nodes.Values)
            {
                AddDailyTasks(node, date);
            }
        }

        foreach (var job in cluster.BackupJobs.All.Values)
        {
            PruneOld(job);
        }

        foreach (
            var guest in cluster.Guests.Values.Where(g => g.StartedAt > now - TimeSpan.FromDays(scenario.HistoryDays))
        )
        {
            var node = cluster.GetNode(guest.Node);
            AddFinishedTask(
                node,
                guest.WorkerPrefix + "start",
                VirtualGuest.FormatVmId(guest.VmId),
                "root@pam",
                (guest.StartedAt ?? now) - TimeSpan.FromSeconds(2),
                TimeSpan.FromSeconds(2),
                []
            );
        }

        cluster.Tasks.Sort();
    }

    private void AddNightlyBackup(BackupJobSpec spec, VirtualBackupJob job, DateTimeOffset date, int nightsAgo)
    {
        var at = date + TimeSpan.Parse(job.Schedule, CultureInfo.InvariantCulture);
        if (at > now)
        {
            return;
        }

        var storage = cluster.GetStorage(job.Storage);
        foreach (var node in cluster.Nodes.Values)
        {
            var coveredGuests = cluster.GuestsOn(node.Name).Where(g => job.Covers(g) && g.Created < at).ToArray();
            if (coveredGuests.Length == 0)
            {
                continue;
            }

            var log = new List<string>
            {
                $"INFO: starting new backup job: vzdump {string.Join(' ', coveredGuests.Select(g => g.VmId))} "
                    + $"--storage {storage.Id} --mode {job.Mode} --quiet 1",
            };
            var time = at + TimeSpan.FromSeconds(3);
            var failed = false;
            foreach (var guest in coveredGuests)
            {
                var fails = spec.FailingNights.GetValueOrDefault(VirtualGuest.FormatVmId(guest.VmId)) >= nightsAgo;
                failed |= fails;
                time += AddGuestBackup(guest, storage, time, fails, log);
            }

            log.Add(failed ? "INFO: Backup job finished with errors" : "INFO: Backup job finished successfully");
            AddFinishedTask(
                node,
                "vzdump",
                coveredGuests.Length == 1 ? VirtualGuest.FormatVmId(coveredGuests[0].VmId) : "",
                "root@pam",
                at,
                time - at,
                log,
                failed ? "job errors" : null
            );
        }
    }

    private TimeSpan AddGuestBackup(
        VirtualGuest guest,
        VirtualStorage storage,
        DateTimeOffset at,
        bool fails,
        List<string> log
    )
    {
        var bytes = guest.Config.Disks().Sum(d => (long)(d.Size * guest.Load.DiskFill));
        var speed = (120 + (Key($"{guest.VmId}{at.Day}") % 90)) * (double)ByteSizes.MiB;
        var duration = TimeSpan.FromSeconds(fails ? 41 : Math.Max(4, Math.Round(bytes / speed)));
        log.Add($"INFO: Starting Backup of {guest.TypeLabel} {guest.VmId} ({guest.TypeName})");
        log.Add($"INFO: Backup started at {at.UtcDateTime:yyyy-MM-dd HH:mm:ss}");
        log.Add($"INFO: {guest.TypeLabel} Name: {guest.Name}");
        if (fails)
        {
            log.Add(
                $"ERROR: Backup of {guest.TypeLabel} {guest.VmId} failed - vma_queue_write: write error - Broken pipe"
            );
            log.Add($"INFO: Failed at {(at + duration).UtcDateTime:yyyy-MM-dd HH:mm:ss}");
            return duration;
        }

        var size = (long)(bytes * (storage.Type == "pbs" ? 1 : .46));
        storage.Add(
            BackupService.CreateBackupVolume(
                storage,
                guest,
                at,
                BackupService.GetBackupVolumeId(storage, guest, at, "zstd"),
                size,
                guest.Name
            )
        );
        log.Add(
            string.Create(
                CultureInfo.InvariantCulture,
                $"INFO: transferred {ByteSizes.FormatReadable(bytes)} in {duration.TotalSeconds:F0} seconds ({ByteSizes.FormatReadable(speed)}/s)"
            )
        );
        log.Add($"INFO: Finished Backup of {guest.TypeLabel} {guest.VmId} ({duration:hh\\:mm\\:ss})");
        return duration;
    }

    private void PruneOld(VirtualBackupJob job)
    {
        var storage = cluster.GetStorage(job.Storage);
        var groups = storage
            .Volumes.Where(v => v.Content == "backup")
            .GroupBy(v => (v.Node, v.Subtype, v.VmId))
            .ToArray();
        foreach (
            var old in groups.SelectMany(g => PruneRules.Mark(g, job.Prune)).Where(m => m.Value == "remove").ToArray()
        )
        {
            storage.Remove(old.Key);
        }
    }

    private void AddDailyTasks(VirtualNode node, DateTimeOffset date)
    {
        var key = Key(node.Name + date.DayOfYear);
        var at = date + TimeSpan.FromSeconds(10_000 + (key % 9000));
        if (at < now && at > node.BootedAt - TimeSpan.FromDays(60))
        {
            AddFinishedTask(
                node,
                "aptupdate",
                "",
                "root@pam",
                at,
                TimeSpan.FromSeconds(3 + (key % 6)),
                [
                    "starting apt-get update",
                    "Hit:1 http://deb.debian.org/debian trixie InRelease",
                    "Reading package lists...",
                ]
            );
        }

        var shellOpenedAt = date + TimeSpan.FromSeconds(64_000 + (key % 12_000));
        if (key % 5 == 0 && shellOpenedAt < now)
        {
            AddFinishedTask(
                node,
                "vncshell",
                "",
                "root@pam",
                shellOpenedAt,
                TimeSpan.FromSeconds(60 + (key % 1500)),
                []
            );
        }
    }

    private void AddFinishedTask(
        VirtualNode node,
        string type,
        string id,
        string user,
        DateTimeOffset at,
        TimeSpan duration,
        IEnumerable<string> log,
        string? error = null
    )
    {
        var jiffies = Math.Max(0, (long)((at - node.BootedAt).TotalSeconds * 100));
        var task = cluster.Tasks.Register(
            new VirtualUpid(node.Name, cluster.Tasks.NextPid(node), jiffies, at.ToUnixTimeSeconds(), type, id, user),
            at
        );
        foreach (var line in log)
        {
            task.Write(line);
        }

        task.End(at + duration < now ? at + duration : now, error);
    }

    private ulong Key(string text) => Noise.Key(cluster.Seed, text);
}
