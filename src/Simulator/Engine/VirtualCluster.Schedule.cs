using Jarvis.Simulator.Access;
using System.Globalization;
using Jarvis.Simulator.Engine.Guests;
using Jarvis.Simulator.Engine.Storage;

namespace Jarvis.Simulator.Engine;

internal sealed partial class VirtualCluster
{
    private static readonly TimeSpan ReplicationInterval = TimeSpan.FromMinutes(15);

    private void ScheduleRecurringWork()
    {
        ScheduleAtWithoutRefresh(Now + HaCycleInterval, HaLoop);
        foreach (var job in backupJobs.Values)
        {
            ScheduleNextRun(job);
        }

        foreach (var job in replicationJobs.Values)
        {
            ScheduleNextRun(job);
        }
    }

    public BackupJob AddBackupJob(BackupJob job)
    {
        RequireQuorum(HaMaster);
        GetStorage(job.Storage);
        if (!backupJobs.TryAdd(job.Id, job))
        {
            throw PveException.Failed($"Job '{job.Id}' already exists");
        }

        ScheduleNextRun(job);
        return job;
    }

    public BackupJob FindBackupJob(string id) =>
        backupJobs.GetValueOrDefault(id) ?? throw PveException.Failed($"No such job '{id}'");

    /// <summary>Recomputes the next run after a job's properties were changed.</summary>
    public void UpdateBackupJob(string id) => ScheduleNextRun(FindBackupJob(id));

    public void RemoveBackupJob(string id)
    {
        RequireQuorum(HaMaster);
        backupJobs.Remove(FindBackupJob(id).Id);
    }

    /// <summary>Guests that no enabled backup job covers.</summary>
    public IEnumerable<VirtualGuest> GetGuestsWithoutBackupJob() =>
        guests.Values.Where(g => !g.Template && !backupJobs.Values.Any(j => j.Enabled && j.Covers(g)));

    private void ScheduleNextRun(BackupJob job)
    {
        var time =
            TimeSpan.TryParse(job.Schedule, CultureInfo.InvariantCulture, out var at) && at < TimeSpan.FromDays(1)
                ? at
                : new TimeSpan(2, 30, 0);
        var next = new DateTimeOffset(Now.UtcDateTime.Date, TimeSpan.Zero) + time;
        if (next <= Now)
        {
            next += TimeSpan.FromDays(1);
        }

        job.NextRun = next;
        ScheduleAt(next, () =>
        {
            if (backupJobs.GetValueOrDefault(job.Id) == job && job.NextRun == next)
            {
                RunBackupJob(job);
                ScheduleNextRun(job);
            }
        });
    }

    private void RunBackupJob(BackupJob job)
    {
        foreach (
            var node in nodes.Values.Where(n =>
                job.Enabled && n.IsResponding && (job.Node is null || job.Node == n.Name)
            )
        )
        {
            var vmids = GuestsOn(node.Name).Where(job.Covers).Select(g => g.VmId).ToArray();
            if (vmids.Length > 0)
            {
                RunAndLogErrors(() =>
                    Backup(
                        node.Name,
                        vmids,
                        new BackupOptions
                        {
                            Storage = job.Storage,
                            Mode = job.Mode,
                            Notes = job.NotesTemplate,
                            Prune = job.Prune,
                            JobId = job.Id,
                        },
                        Principal.Root
                    )
                );
            }
        }
    }

    private void ScheduleNextRun(ReplicationJob job)
    {
        var ticks = ReplicationInterval.Ticks;
        var next = new DateTimeOffset(((Now.UtcTicks / ticks) + 1) * ticks, TimeSpan.Zero);
        job.NextSync = next;
        ScheduleAtWithoutRefresh(next, () =>
        {
            if (replicationJobs.GetValueOrDefault(job.Id) == job)
            {
                Replicate(job);
                ScheduleNextRun(job);
            }
        });
    }

    private void Replicate(ReplicationJob job)
    {
        if (
            job.Disabled
            || !guests.TryGetValue(job.VmId, out var guest)
            || !nodes[guest.Node].IsResponding
            || guest.Node == job.Target
        )
        {
            return;
        }

        job.LastTry = Now;
        var target = nodes[job.Target];
        if (!target.IsResponding || !target.IsMember)
        {
            job.FailCount++;
            job.Error =
                $"command 'set -o pipefail && pvesm export ...' failed: exit code 255: ssh: "
                + $"connect to host {target.Ip} port 22: No route to host";
            WriteJournal(
                nodes[guest.Node],
                "pvescheduler",
                $"{job.Id}: got unexpected replication job error - {job.Error}",
                3
            );
            return;
        }

        job.FailCount = 0;
        job.Error = null;
        job.LastSync = Now;
        job.Duration = Math.Round(random.Between(1.8, 9.0), 3);
    }
}
