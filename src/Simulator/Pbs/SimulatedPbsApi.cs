using System.Globalization;
using System.Text.Json;

namespace Jarvis.Simulator.Pbs;

/// <summary>The part of the Proxmox Backup Server API that Jarvis uses. Errors are plain text, as on a real server.</summary>
internal sealed class SimulatedPbsApi(VirtualPbs pbs, Version version, string tokenId, string secret)
{
    private const string Audit = "Datastore.Audit";
    private const string Backup = "Datastore.Backup";
    private const string Modify = "Datastore.Modify";
    private const string Verify = "Datastore.Verify";
    private const long ChunkSize = 4 << 20;

    public async Task ServeAsync(HttpContext http)
    {
        object answer;
        try
        {
            answer = Handle(http.Request);
        }
        catch (BadHttpRequestException refusal)
        {
            http.Response.StatusCode = refusal.StatusCode;
            await http.Response.WriteAsync(refusal.Message, http.RequestAborted);
            return;
        }

        http.Response.ContentType = "application/json;charset=UTF-8";
        var data = JsonSerializer.Serialize(answer, answer.GetType(), PbsAnswerJson.Default);
        await http.Response.WriteAsync($$"""{"data":{{data}}}""", http.RequestAborted);
    }

    private static BadHttpRequestException Forbidden() => new("permission check failed", 403);

    private static long? GetEndTime(VirtualPbsTask? task) =>
        task is { Result: not null } ? task.EndsAt.ToUnixTimeSeconds() : null;

    private static GcStatusAnswer GetGcStatus(VirtualDatastore store, VirtualPbsTask? lastRun)
    {
        var volumes = lastRun is null ? [] : store.GetSnapshots().ConvertAll(snapshot => snapshot.Volume);
        var diskBytes = volumes.Sum(volume => volume.Used);
        return new()
        {
            Upid = lastRun?.Upid,
            IndexFileCount = volumes.Count,
            IndexDataBytes = volumes.Sum(volume => volume.Size),
            DiskBytes = diskBytes,
            DiskChunks = diskBytes / ChunkSize,
        };
    }

    private static JobAnswer Describe(VirtualPbsJob job)
    {
        var isPrune = job.Type == VirtualPbsJob.Prune;
        return new(job.Id, job.Store.Name)
        {
            Schedule = job.NextRun is null ? null : "daily",
            NextRun = job.NextRun?.ToUnixTimeSeconds(),
            LastRunUpid = job.LastRun?.Upid,
            LastRunState = job.LastRun?.Result,
            LastRunEndtime = GetEndTime(job.LastRun),
            IgnoreVerified = job.Type == VirtualPbsJob.Verify ? false : null,
            KeepLast = isPrune ? VirtualPbsJob.KeepLast : null,
            KeepDaily = isPrune ? VirtualPbsJob.KeepDaily : null,
            KeepWeekly = isPrune ? VirtualPbsJob.KeepWeekly : null,
            RemoteStore = job.Source?.Name,
        };
    }

    private static GcJobAnswer DescribeGc(VirtualPbsJob job)
    {
        var status = GetGcStatus(job.Store, job.LastRun);
        return new(job.Store.Name)
        {
            Upid = status.Upid,
            IndexFileCount = status.IndexFileCount,
            IndexDataBytes = status.IndexDataBytes,
            DiskBytes = status.DiskBytes,
            DiskChunks = status.DiskChunks,
            Schedule = job.NextRun is null ? null : "daily",
            NextRun = job.NextRun?.ToUnixTimeSeconds(),
            LastRunState = job.LastRun?.Result,
            LastRunEndtime = GetEndTime(job.LastRun),
        };
    }

    private object Handle(HttpRequest request)
    {
        var path = request.Path.Value ?? "";
        if (path == "/api2/json/ping")
        {
            return new PingAnswer(true);
        }

        var authorization = request.Headers.Authorization.ToString();
        if (authorization != $"PBSAPIToken={tokenId}:{secret}" && authorization != $"PBSAPIToken {tokenId}:{secret}")
        {
            throw new BadHttpRequestException("authentication failed", 401);
        }

        if (request.Query.ContainsKey("sync-direction") && version < new Version(3, 3))
        {
            throw new BadHttpRequestException("parameter 'sync-direction': unknown parameter");
        }

        using var scope = pbs.Enter();
        pbs.Advance();
        var route = path.Split('/') is ["", "api2", "json", .. var rest] ? rest : [];
        return (request.Method, route) switch
        {
            ("GET", ["version"]) => new VersionAnswer(
                version.ToString(2),
                version.Build.ToString(CultureInfo.InvariantCulture),
                "simulated"
            ),
            ("GET", ["access", "permissions"]) => ListPermissions(),
            ("GET", ["status", "datastore-usage"]) => pbs.Datastores.Where(CanSee).Select(GetUsage).ToList(),
            ("GET", ["admin", "datastore", var store, "namespace"]) => ListNamespaces(Open(store)),
            ("GET", ["admin", "datastore", var store, "snapshots"]) => ListSnapshots(
                Open(store),
                request.Query["ns"].ToString()
            ),
            ("GET", ["admin", "verify"]) => FindJobs(VirtualPbsJob.Verify, Audit, Verify).ConvertAll(Describe),
            ("GET", ["admin", "prune"]) => FindJobs(VirtualPbsJob.Prune, Audit, Modify).ConvertAll(Describe),
            ("GET", ["admin", "sync"]) => FindJobs(VirtualPbsJob.Sync, Audit).ConvertAll(Describe),
            ("GET", ["admin", "gc"]) when version >= new Version(3, 2) => FindJobs(VirtualPbsJob.Gc, Audit, Modify)
                .FindAll(job => job.Store.Error is null)
                .ConvertAll(DescribeGc),
            ("POST", ["admin", "verify", var id, "run"]) => Start(VirtualPbsJob.Verify, id, Verify),
            ("POST", ["admin", "prune", var id, "run"]) => Start(VirtualPbsJob.Prune, id, Modify),
            ("POST", ["admin", "sync", var id, "run"]) => Start(VirtualPbsJob.Sync, id, Backup, Modify),
            ("POST", ["admin", "datastore", var store, "gc"]) => Start(VirtualPbsJob.Gc, store, Modify),
            ("GET", ["nodes", _, "tasks", var upid, "status"]) => GetTask(upid),
            _ => throw new BadHttpRequestException($"Path '{path}' not found.", 404),
        };
    }

    private Dictionary<string, Dictionary<string, bool>> ListPermissions() =>
        pbs
            .Acl.Keys.Union(["/", "/access", "/datastore", "/remote", "/system"])
            .Where(path => pbs.GetPrivileges(path).Length > 0)
            .ToDictionary(path => path, path => pbs.GetPrivileges(path).ToDictionary(name => name, _ => true));

    private bool CanSee(VirtualDatastore store) => store.Namespaces.Any(ns => pbs.HasAny(store, ns, Audit, Backup));

    private UsageAnswer GetUsage(VirtualDatastore store)
    {
        var answer = new UsageAnswer(store.Name, "nonremovable", "filesystem");
        if (!pbs.HasAny(store, "", Audit, Backup))
        {
            return answer;
        }

        if (store.Error is not null)
        {
            return answer with { Error = store.Error };
        }

        var (total, used) = store.GetUsage();
        return answer with
        {
            Total = total,
            Used = used,
            Avail = total - used,
            // Zero means that usage is flat.
            EstimatedFullDate = 0,
            GcStatus = GetGcStatus(store, pbs.Jobs.First(j => j.Type == VirtualPbsJob.Gc && j.Store == store).LastRun),
        };
    }

    private VirtualDatastore Open(string name)
    {
        var store = pbs.Datastores.FirstOrDefault(s => s.Name == name)
            ?? throw new BadHttpRequestException($"no such datastore '{name}'");
        return store.Error is null ? store : throw new BadHttpRequestException(store.Error);
    }

    private List<NamespaceAnswer> ListNamespaces(VirtualDatastore store)
    {
        var visible = store.Namespaces.Where(ns => pbs.HasAny(store, ns, Audit, Modify, Backup)).ToList();
        return visible.Count > 0 ? visible.ConvertAll(ns => new NamespaceAnswer(ns)) : throw Forbidden();
    }

    private List<SnapshotAnswer> ListSnapshots(VirtualDatastore store, string ns)
    {
        if (!pbs.HasAny(store, ns, Audit))
        {
            // Datastore.Backup lists only the token's own groups, and it owns none.
            return pbs.HasAny(store, ns, Backup) ? [] : throw Forbidden();
        }

        return store.GetSnapshots().FindAll(snapshot => snapshot.Namespace == ns).ConvertAll(DescribeSnapshot);
    }

    private SnapshotAnswer DescribeSnapshot(VirtualSnapshot snapshot)
    {
        var volume = snapshot.Volume;
        var archive = snapshot.Type == "vm" ? "drive-scsi0.img.fidx" : "root.pxar.didx";
        return new(snapshot.Type, snapshot.Id, volume.Created.ToUnixTimeSeconds(), volume.Protected)
        {
            Files = [new(archive, volume.Size, "none")],
            Size = volume.Size,
            Owner = "backup@pbs",
            Comment = volume.Notes?.Split('\n')[0],
            Verification = volume.Verification is { } state ? new(state, pbs.GetVerificationUpid(volume)) : null,
        };
    }

    private List<VirtualPbsJob> FindJobs(string type, params string[] anyPrivilege) =>
        pbs.Jobs.FindAll(job => job.Type == type && pbs.HasAny(job.Store, "", anyPrivilege));

    private string Start(string type, string id, params string[] privileges)
    {
        var job = pbs.Jobs.Find(j => j.Type == type && j.Id == id)
            ?? throw new BadHttpRequestException($"no such job '{id}'");
        if (!Array.TrueForAll(privileges, privilege => pbs.HasAny(job.Store, "", privilege)))
        {
            throw Forbidden();
        }

        return job.LastRun is { Result: null }
            ? throw new BadHttpRequestException($"unable to acquire the lock of job '{id}'")
            : pbs.Start(job, tokenId, pbs.Now).Upid;
    }

    private TaskAnswer GetTask(string upid)
    {
        var task = pbs.Tasks.Find(t => t.Upid == upid) ?? throw new BadHttpRequestException("no such task");
        var authId = task.AuthId.Split('!');
        return new(
            upid,
            VirtualPbsTask.Node,
            VirtualPbsTask.Pid,
            VirtualPbsTask.ProcessStart,
            task.StartedAt.ToUnixTimeSeconds(),
            task.Type
        )
        {
            Status = task.Result is null ? "running" : "stopped",
            User = authId[0],
            Tokenid = authId.ElementAtOrDefault(1),
            Id = task.WorkerId,
            Exitstatus = task.Result,
        };
    }
}
