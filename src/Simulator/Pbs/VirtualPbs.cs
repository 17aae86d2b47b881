using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Pbs;

/// <summary>One run of a job.</summary>
internal sealed record VirtualPbsTask(int Number, string Type, string WorkerId, string AuthId, DateTimeOffset StartedAt)
{
    public const string Node = "pbs";
    public const int Pid = 2604;
    public const int ProcessStart = 13_873_648;

    public DateTimeOffset EndsAt => StartedAt.AddSeconds(5);

    /// <summary>OK or the error. Null while the task runs.</summary>
    public string? Result { get; set; }

    public string Upid =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"UPID:{Node}:{Pid:X8}:{ProcessStart:X8}:{Number:X8}:{StartedAt.ToUnixTimeSeconds():X8}:{Type}:{EscapedId}:{AuthId}:"
        );

    private string EscapedId =>
        WorkerId.Replace("-", @"\x2d", StringComparison.Ordinal).Replace(":", @"\x3a", StringComparison.Ordinal);
}

/// <summary>A job, identified by its worker type and ID. A garbage collection job has the ID of its datastore.</summary>
internal sealed class VirtualPbsJob(string type, string id, VirtualDatastore store)
{
    public const string Verify = "verificationjob";
    public const string Prune = "prunejob";
    public const string Sync = "syncjob";
    public const string Gc = "garbage_collection";
    public const int KeepLast = 10;
    public const int KeepDaily = 14;
    public const int KeepWeekly = 8;

    public string Type => type;
    public string Id => id;
    public VirtualDatastore Store => store;

    /// <summary>The datastore that a sync job copies.</summary>
    public VirtualDatastore? Source { get; init; }

    /// <summary>The remote that a sync job pushes to. Such a job removes vanished snapshots there.</summary>
    public string? PushRemote { get; init; }

    /// <summary>The error with which every run fails.</summary>
    public string? Error { get; set; }

    public VirtualPbsTask? LastSuccess { get; set; }

    /// <summary>Why the job cannot open its datastore, or null.</summary>
    public string? OpenError => store.GetOpenError(forWriting: type != Verify && PushRemote is null);

    /// <summary>Null if the job has no schedule. All schedules are daily.</summary>
    public DateTimeOffset? NextRun { get; set; }
    public VirtualPbsTask? LastRun { get; set; }

    public string WorkerId =>
        type switch
        {
            Gc => id,
            Sync => $"-:{Source?.Name}:{store.Name}::{id}",
            _ => $"{store.Name}:{id}",
        };
}

/// <summary>The state of a simulated Proxmox Backup Server. Use it only inside <see cref="Enter"/>.</summary>
internal sealed class VirtualPbs
{
    private const int MaxTasks = 1000;
    private readonly Lock syncRoot = new();
    private readonly TimeProvider clock;
    private readonly Dictionary<VirtualStorageVolume, string> verificationTasks = [];
    private int taskCount;

    public VirtualPbs(PbsHostOptions options, TimeProvider clock)
    {
        this.clock = clock;
        IgnoreVerified = options.IgnoreVerified;
        var main = new VirtualDatastore("main");
        var offsite = new VirtualDatastore("offsite");
        Datastores = [main, offsite];
        Jobs = [new(VirtualPbsJob.Gc, main.Name, main), new(VirtualPbsJob.Gc, offsite.Name, offsite)];
        if (options.Jobs)
        {
            Jobs.Add(new(VirtualPbsJob.Verify, "verify-main", main));
            Jobs.Add(new(VirtualPbsJob.Prune, "prune-main", main));
            Jobs.Add(new(VirtualPbsJob.Sync, "sync-offsite", offsite) { Source = main });
            Jobs.ForEach(job => job.NextRun = GetMidnight(clock.GetUtcNow()));
        }
    }

    public IReadOnlyList<VirtualDatastore> Datastores { get; }

    public List<VirtualPbsJob> Jobs { get; }

    public List<VirtualPbsTask> Tasks { get; } = [];

    /// <summary>The token's privileges by ACL path. They propagate, and the longest matching path applies.</summary>
    public Dictionary<string, string[]> Acl { get; } =
        new(StringComparer.Ordinal)
        {
            ["/"] =
            [
                "Datastore.Audit",
                "Datastore.Backup",
                "Datastore.Modify",
                "Datastore.Prune",
                "Datastore.Verify",
                "Remote.Audit",
                "Remote.Read",
            ],
        };

    public bool IgnoreVerified { get; }

    public bool IsSchedulerStopped { get; set; }

    public DateTimeOffset Now => clock.GetUtcNow();

    public Lock.Scope Enter() => syncRoot.EnterScope();

    public string[] GetPrivileges(string path) =>
        Acl.Where(entry => $"{path}/".StartsWith($"{entry.Key.TrimEnd('/')}/", StringComparison.Ordinal))
            .OrderByDescending(entry => entry.Key.Length)
            .Select(entry => entry.Value)
            .FirstOrDefault([]);

    public bool HasAny(VirtualDatastore store, string ns, params string[] privileges) =>
        GetPrivileges($"/datastore/{store.Name}/{ns}").Intersect(privileges).Any();

    /// <summary>A snapshot that no job has verified yet counts as verified when it was created.</summary>
    public string GetVerificationUpid(VirtualStorageVolume volume) =>
        verificationTasks.GetValueOrDefault(volume)
        ?? new VirtualPbsTask(1, VirtualPbsJob.Verify, "main", "root@pam", volume.Created).Upid;

    /// <summary>Starts the jobs that are due and finishes the tasks whose time has passed.</summary>
    public void Advance()
    {
        var now = Now;
        foreach (var job in Jobs)
        {
            FinishIfDue(job, now);
            // A sync job opens its datastores only after it has started.
            var canStart = !IsSchedulerStopped && (job.Type == VirtualPbsJob.Sync || job.OpenError is null);
            if (canStart && job.NextRun <= now && job.LastRun is not { Result: null })
            {
                Start(job, "root@pam", GetMidnight(now));
                FinishIfDue(job, now);
            }
        }
    }

    public VirtualPbsTask Start(VirtualPbsJob job, string authId, DateTimeOffset at)
    {
        var task = new VirtualPbsTask(++taskCount, job.Type, job.WorkerId, authId, at);
        job.LastRun = task;
        job.NextRun = job.NextRun is null ? null : GetMidnight(at).AddDays(1);
        Tasks.Add(task);
        Tasks.RemoveRange(0, Math.Max(0, Tasks.Count - MaxTasks));
        return task;
    }

    public static DateTimeOffset GetMidnight(DateTimeOffset at) => new(at.UtcDateTime.Date, TimeSpan.Zero);

    private static void Prune(VirtualDatastore store)
    {
        var retention = string.Create(
            CultureInfo.InvariantCulture,
            $"keep-last={VirtualPbsJob.KeepLast},keep-daily={VirtualPbsJob.KeepDaily},keep-weekly={VirtualPbsJob.KeepWeekly}"
        );
        store.Remove(
            store
                .GetSnapshots()
                .GroupBy(snapshot => (snapshot.Namespace, snapshot.Type, snapshot.Id), snapshot => snapshot.Volume)
                .SelectMany(group => PruneRules.Mark(group, retention))
                .Where(mark => mark.Value == "remove")
                .Select(mark => mark.Key)
                .ToHashSet()
        );
    }

    private static void Sync(VirtualDatastore source, VirtualDatastore target, DateTimeOffset startedAt)
    {
        var existing = target.GetSnapshots().Select(s => (s.Namespace, s.Type, s.Id, s.Volume.Created)).ToHashSet();
        foreach (var snapshot in source.GetSnapshots().Where(s => s.Volume.Created <= startedAt))
        {
            var (ns, volume) = snapshot;
            if (existing.Add((ns, snapshot.Type, snapshot.Id, volume.Created)))
            {
                target.Add(ns, snapshot.Type, snapshot.Id, volume.Created, volume.Size, volume.Verification);
            }
        }
    }

    private void FinishIfDue(VirtualPbsJob job, DateTimeOffset now)
    {
        if (job.LastRun is { Result: null } task && task.EndsAt <= now)
        {
            task.Result = job.OpenError ?? job.Store.FileSystemError ?? job.Error ?? Run(job, task);
            job.LastSuccess = task.Result == "OK" ? task : job.LastSuccess;
        }
    }

    private string Run(VirtualPbsJob job, VirtualPbsTask task)
    {
        switch (job.Type)
        {
            case VirtualPbsJob.Verify:
                return Verify(job.Store, task) ? "OK" : "verification failed";
            case VirtualPbsJob.Prune:
                Prune(job.Store);
                break;
            case VirtualPbsJob.Sync when job.Source is not null:
                Sync(job.Source, job.Store, task.StartedAt);
                break;
        }

        return "OK";
    }

    private bool Verify(VirtualDatastore store, VirtualPbsTask task)
    {
        var volumes = store.GetSnapshots().Select(s => s.Volume).Where(v => v.Created <= task.StartedAt).ToList();
        volumes.RemoveAll(volume => IgnoreVerified && volume.Verification is not null);
        foreach (var volume in volumes)
        {
            volume.Verification ??= "ok";
            verificationTasks[volume] = task.Upid;
        }

        return volumes.TrueForAll(volume => volume.Verification == "ok");
    }
}
