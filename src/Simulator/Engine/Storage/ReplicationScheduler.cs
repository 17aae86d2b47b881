using Jarvis.Simulator.Engine.Guests;

namespace Jarvis.Simulator.Engine.Storage;

/// <summary>Stores the replication jobs and runs them on schedule.</summary>
internal sealed class ReplicationScheduler(VirtualCluster cluster)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(15);
    private readonly SortedDictionary<string, ReplicationJob> jobs = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, ReplicationJob> All => jobs;

    public void Seed(ReplicationJob job) => jobs.Add(job.Id, job);

    /// <summary>Schedules the first run of the scenario's jobs.</summary>
    public void Start()
    {
        foreach (var job in jobs.Values)
        {
            ScheduleNextRun(job);
        }
    }

    /// <summary>Removes the jobs of a destroyed guest.</summary>
    public void Purge(VirtualGuest guest)
    {
        foreach (var job in jobs.Values.Where(r => r.VmId == guest.VmId).ToArray())
        {
            jobs.Remove(job.Id);
        }
    }

    private void ScheduleNextRun(ReplicationJob job)
    {
        var ticks = Interval.Ticks;
        var next = new DateTimeOffset(((cluster.Now.UtcTicks / ticks) + 1) * ticks, TimeSpan.Zero);
        job.NextSync = next;
        cluster.ScheduleAtWithoutRefresh(next, () =>
        {
            if (jobs.GetValueOrDefault(job.Id) == job)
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
            || !cluster.Guests.TryGetValue(job.VmId, out var guest)
            || !cluster.Nodes[guest.Node].IsResponding
            || guest.Node == job.Target
        )
        {
            return;
        }

        job.LastTry = cluster.Now;
        if (FindError(job) is { } error)
        {
            job.FailCount++;
            job.Error = error;
            cluster.Journal.Write(
                cluster.Nodes[guest.Node],
                "pvescheduler",
                $"{job.Id}: got unexpected replication job error - {job.Error}",
                3
            );
            return;
        }

        job.FailCount = 0;
        job.Error = null;
        job.LastSync = cluster.Now;
        job.Duration = Math.Round(cluster.Random.Between(1.8, 9.0), 3);
    }

    private string? FindError(ReplicationJob job)
    {
        var target = cluster.Nodes[job.Target];
        if (!target.IsResponding || !target.IsMember)
        {
            return "command 'set -o pipefail && pvesm export ...' failed: exit code 255: ssh: "
                + $"connect to host {target.Ip} port 22: No route to host";
        }

        return cluster
            .Faults.FindGuestFault("replication-fail", job.VmId)
            ?.Parameters.GetValueOrDefault("error", "No common base to restore the job state");
    }
}
