using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Stores the replication jobs and runs them on schedule.</summary>
internal sealed class ReplicationScheduler(VirtualCluster cluster)
{
    private static readonly TimeSpan DefaultInterval = TimeSpan.FromMinutes(15);

    /// <summary>Proxmox looks for due jobs once a minute.</summary>
    private static readonly TimeSpan StartDelay = TimeSpan.FromSeconds(8);
    private readonly SortedDictionary<string, VirtualReplicationJob> jobs = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, VirtualReplicationJob> All => jobs;

    public void Seed(VirtualReplicationJob job) => jobs.Add(job.Id, job);

    /// <summary>Schedules the first run of the scenario's jobs.</summary>
    public void Start()
    {
        foreach (var job in jobs.Values)
        {
            ScheduleNextRun(job);
        }
    }

    public VirtualReplicationJob Get(string id) =>
        jobs.GetValueOrDefault(id) ?? throw PveException.Failed($"no such replication job '{id}'");

    /// <summary>Like Proxmox, this does not check the target's storages. A new job is due at once.</summary>
    public void Add(VirtualReplicationJob job)
    {
        var guest = cluster.FindGuest(job.VmId) ?? throw PveException.Failed($"Guest '{job.VmId}' does not exist.");
        var error = job switch
        {
            _ when !cluster.Nodes.ContainsKey(job.Target) => $"Target '{job.Target}' does not exist.",
            _ when job.Target == guest.Node => "Source and target must not be identical",
            _ when FindVolumeError(guest) is { } volumeError => volumeError,
            _ when jobs.ContainsKey(job.Id) => $"replication job '{job.Id}' already exists",
            _ when jobs.Values.Any(j => j.VmId == job.VmId && j.Target == job.Target) =>
                $"replication job for guest '{job.VmId}' to target 'local/{job.Target}' already exists",
            _ => null,
        };
        if (error is not null)
        {
            throw PveException.Failed(error);
        }

        jobs.Add(job.Id, job);
        ScheduleNextRun(job);
        RunSoon(job);
    }

    public void Remove(string id) => jobs.Remove(id);

    /// <summary>The job's next run removes it, even if the job is disabled.</summary>
    public void MarkForRemoval(string id, bool keepReplica)
    {
        var job = jobs.GetValueOrDefault(id) ?? throw PveException.Failed($"no such job '{id}'");
        job.Removal = keepReplica ? "local" : "full";
        RunSoon(job);
    }

    public void RunSoon(VirtualReplicationJob job)
    {
        job.LastTry = null;
        cluster.ScheduleAfter(StartDelay, () => Replicate(job));
    }

    /// <summary>Removes the jobs of a destroyed guest.</summary>
    public void Purge(VirtualGuest guest)
    {
        foreach (var job in jobs.Values.Where(r => r.VmId == guest.VmId).ToArray())
        {
            jobs.Remove(job.Id);
        }
    }

    /// <summary>Follows schedules of the form <c>*/MINUTES</c>. Any other schedule runs every 15 minutes.</summary>
    private static TimeSpan GetInterval(string schedule) =>
        schedule.Split('/') is ["*", var step]
        && int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var minutes)
        && minutes > 0
            ? TimeSpan.FromMinutes(minutes)
            : DefaultInterval;

    private List<VirtualGuestDisk> GetLocalDisks(VirtualGuest guest) =>
        [
            .. guest
                .Config.Disks()
                .Where(disk => !disk.IsCdrom && !disk.HasOption("replicate=0"))
                .Where(disk => cluster.Storages.GetValueOrDefault(disk.Storage)?.Shared is not true),
        ];

    private string? FindVolumeError(VirtualGuest guest)
    {
        var disks = GetLocalDisks(guest);
        return disks.Find(disk => cluster.Storages.GetValueOrDefault(disk.Storage)?.Type != "zfspool") switch
        {
            null => disks.Count == 0 ? "No replicatable volumes found" : null,
            { IsHostPath: true } when guest.Kind == GuestKind.Lxc => "unable to replicate mountpoint type 'bind'",
            { IsHostPath: true } disk => $"unable to replicate local file/device '{disk.Volume}'",
            var disk => $"missing replicate feature on volume '{disk.Volume}'",
        };
    }

    private void ScheduleNextRun(VirtualReplicationJob job)
    {
        var ticks = GetInterval(job.Schedule).Ticks;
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

    private void Replicate(VirtualReplicationJob job)
    {
        if (
            jobs.GetValueOrDefault(job.Id) != job
            || !cluster.Guests.TryGetValue(job.VmId, out var guest)
            || !cluster.Nodes[guest.Node].IsResponding
        )
        {
            return;
        }

        if (job.Removal is not null)
        {
            jobs.Remove(job.Id);
            return;
        }

        if (job.Disabled || guest.Node == job.Target)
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

    private string? FindError(VirtualReplicationJob job)
    {
        var target = cluster.Nodes[job.Target];
        if (!target.IsResponding || !target.IsMember)
        {
            return "command 'set -o pipefail && pvesm export ...' failed: exit code 255: ssh: "
                + $"connect to host {target.Ip} port 22: No route to host";
        }

        var missing = GetLocalDisks(cluster.Guests[job.VmId])
            .Find(disk => cluster.Storages.GetValueOrDefault(disk.Storage)?.IsConfiguredOn(job.Target) is false);
        if (missing is not null)
        {
            return $"storage '{missing.Storage}' is not available on node '{job.Target}'";
        }

        return cluster
            .Faults.FindGuestFault("replication-fail", job.VmId)
            ?.Parameters.GetValueOrDefault("error", "No common base to restore the job state");
    }
}
