using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Engine;

/// <summary>Stores the backup jobs and runs them on schedule.</summary>
internal sealed class BackupJobScheduler(VirtualCluster cluster)
{
    private readonly SortedDictionary<string, VirtualBackupJob> jobs = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, VirtualBackupJob> All => jobs;

    /// <summary>Whether a job's time passes without a run.</summary>
    public bool SkipsRuns { get; set; }

    public void Seed(VirtualBackupJob job) => jobs.Add(job.Id, job);

    /// <summary>Schedules the first run of the scenario's jobs.</summary>
    public void Start()
    {
        foreach (var job in jobs.Values)
        {
            ScheduleNextRun(job);
        }
    }

    /// <summary>Removes a destroyed guest from all jobs, and deletes those that list no other guest.</summary>
    public void Purge(VirtualGuest guest)
    {
        foreach (var job in jobs.Values.ToList())
        {
            job.Exclude.Remove(guest.VmId);
            if (job.Guests.Remove(guest.VmId) && job.Guests.Count == 0)
            {
                jobs.Remove(job.Id);
            }
        }
    }

    public VirtualBackupJob Add(VirtualBackupJob job)
    {
        cluster.Quorum.Require(cluster.Ha.Master);
        cluster.GetStorage(job.Storage);
        if (!jobs.TryAdd(job.Id, job))
        {
            throw PveException.Failed($"Job '{job.Id}' already exists");
        }

        ScheduleNextRun(job);
        return job;
    }

    public VirtualBackupJob Get(string id) =>
        jobs.GetValueOrDefault(id) ?? throw PveException.InvalidParameter("id", $"No such job '{id}'");

    /// <summary>Recomputes the next run after a job's properties were changed.</summary>
    public void Reschedule(string id) => ScheduleNextRun(Get(id));

    public void Remove(string id)
    {
        cluster.Quorum.Require(cluster.Ha.Master);
        if (!jobs.Remove(id))
        {
            throw PveException.Failed("400 Parameter verification failed.");
        }
    }

    /// <summary>Guests that no enabled backup job covers.</summary>
    public IEnumerable<VirtualGuest> GetGuestsWithoutBackupJob() =>
        cluster.Guests.Values.Where(g => !g.Template && !jobs.Values.Any(j => j.Enabled && j.Covers(g)));

    private void ScheduleNextRun(VirtualBackupJob job)
    {
        var next = BackupJobSchedule.GetNextRun(job.Schedule, cluster.Now);
        job.NextRun = next;
        cluster.ScheduleAt(next, () =>
        {
            if (jobs.GetValueOrDefault(job.Id) == job && job.NextRun == next)
            {
                if (!SkipsRuns)
                {
                    Run(job);
                }

                ScheduleNextRun(job);
            }
        });
    }

    private void Run(VirtualBackupJob job)
    {
        foreach (
            var node in cluster.Nodes.Values.Where(n =>
                job.Enabled && n.IsResponding && (job.Node is null || job.Node == n.Name)
            )
        )
        {
            var vmids = cluster.GuestsOn(node.Name).Where(job.Covers).Select(g => g.VmId).ToArray();
            if (vmids.Length > 0)
            {
                cluster.Journal.RunAndLogErrors(() =>
                    cluster.Backups.Backup(
                        node.Name,
                        vmids,
                        new BackupOptions
                        {
                            Storage = job.Storage,
                            Mode = job.Mode,
                            Notes = job.NotesTemplate,
                            Prune = job.Prune.Length == 0 ? null : job.Prune,
                            JobId = job.Id,
                        },
                        Principal.Root
                    )
                );
            }
        }
    }
}
