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

    private JobAnswer Describe(VirtualPbsJob job)
    {
        var isPrune = job.Type == VirtualPbsJob.Prune;
        return new(job.Id, job.Store.Name)
        {
            Schedule = job.NextRun is null ? null : "daily",
            NextRun = job.NextRun?.ToUnixTimeSeconds(),
            LastRunUpid = job.LastRun?.Upid,
            LastRunState = job.LastRun?.Result,
            LastRunEndtime = GetEndTime(job.LastRun),
            IgnoreVerified = job.Type == VirtualPbsJob.Verify ? pbs.IgnoreVerified : null,
            KeepLast = isPrune ? VirtualPbsJob.KeepLast : null,
            KeepDaily = isPrune ? VirtualPbsJob.KeepDaily : null,
            KeepWeekly = isPrune ? VirtualPbsJob.KeepWeekly : null,
            Remote = job.PushRemote,
            RemoteStore = job.PushRemote is null ? job.Source?.Name : job.Store.Name,
            SyncDirection = job.PushRemote is null ? null : "push",
            RemoveVanished = job.PushRemote is null ? null : true,
        };
    }

    private GcJobAnswer DescribeGc(VirtualPbsJob job)
    {
        // Until one run has succeeded, the server reports no run and counts the next one from now.
        if (job.LastSuccess is null)
        {
            return new(job.Store.Name)
            {
                Schedule = job.NextRun is null ? null : "daily",
                NextRun = job.NextRun is null ? null : VirtualPbs.GetMidnight(pbs.Now).AddDays(1).ToUnixTimeSeconds(),
            };
        }

        var status = GetGcStatus(job.Store, job.LastSuccess);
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
            ("GET", ["status", "datastore-usage"]) => pbs
                .Datastores.Where(store => store.IsMounted is false || CanSee(store))
                .Select(GetUsage)
                .ToList(),
            ("GET", ["admin", "datastore"]) => pbs.Datastores.Where(CanSee).Select(DescribeDatastore).ToList(),
            ("GET", ["admin", "datastore", var store, "status"]) => GetStatus(Open(store)),
            ("GET", ["admin", "datastore", var store, "namespace"]) => ListNamespaces(Open(store)),
            ("GET", ["admin", "datastore", var store, "snapshots"]) => ListSnapshots(
                Open(store),
                request.Query["ns"].ToString()
            ),
            ("GET", ["admin", "verify"]) => FindJobs(VirtualPbsJob.Verify, Audit, Verify).ConvertAll(Describe),
            ("GET", ["admin", "prune"]) => FindJobs(VirtualPbsJob.Prune, Audit, Modify).ConvertAll(Describe),
            ("GET", ["admin", "sync"]) => FindJobs(VirtualPbsJob.Sync, Audit).ConvertAll(Describe),
            ("GET", ["admin", "gc"]) when version >= new Version(3, 2) => FindJobs(VirtualPbsJob.Gc, Audit, Modify)
                .FindAll(job => job.Store.GetOpenError() is null)
                .ConvertAll(DescribeGc),
            ("POST", ["admin", "verify", var id, "run"]) => Start(VirtualPbsJob.Verify, id, Verify),
            ("POST", ["admin", "prune", var id, "run"]) => Start(VirtualPbsJob.Prune, id, Modify),
            ("POST", ["admin", "sync", var id, "run"]) => Start(VirtualPbsJob.Sync, id, Backup, Modify),
            ("POST", ["admin", "datastore", var store, "gc"]) => Start(VirtualPbsJob.Gc, store, Modify),
            ("GET", ["nodes", _, "tasks"]) => ListTasks(request.Query),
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
        var answer = new UsageAnswer(store.Name, store.MountStatus, store.BackendType);
        if (store.IsMounted is false || !pbs.HasAny(store, "", Audit, Backup))
        {
            return version.Major < 3 ? answer with { Total = -1, Used = -1, Avail = -1 } : answer;
        }

        if (store.GetOpenError() is { } error)
        {
            return answer with { Error = error };
        }

        // A file system that cannot be read fails the whole list.
        var (total, used) = Open(store.Name).GetUsage();
        return answer with
        {
            Total = total,
            Used = used,
            Avail = total - used,
            // Zero means that usage is flat.
            EstimatedFullDate = store.FullAt?.ToUnixTimeSeconds() ?? 0,
            GcStatus = GetGcStatus(
                store,
                pbs.Jobs.First(j => j.Type == VirtualPbsJob.Gc && j.Store == store).LastSuccess
            ),
        };
    }

    private VirtualDatastore Open(string name)
    {
        var store = pbs.Datastores.FirstOrDefault(s => s.Name == name)
            ?? throw new BadHttpRequestException($"no such datastore '{name}'");
        return (store.GetOpenError() ?? store.FileSystemError) is { } error
            ? throw new BadHttpRequestException(error)
            : store;
    }

    private static DatastoreAnswer DescribeDatastore(VirtualDatastore store)
    {
        var message = store.MaintenanceMessage is { } text ? $",message=\"{Uri.EscapeDataString(text)}\"" : "";
        var maintenance = store.MaintenanceMode is null ? null : $"type={store.MaintenanceMode}{message}";
        return new(store.Name, store.MountStatus, store.BackendType, maintenance);
    }

    private DatastoreStatusAnswer GetStatus(VirtualDatastore store)
    {
        if (!CanSee(store))
        {
            throw Forbidden();
        }

        var (total, used) = pbs.HasAny(store, "", Audit, Backup) ? store.GetUsage() : default;
        return new(total, used, total - used);
    }

    /// <summary>A token sees its own tasks and those of the jobs that it could run.</summary>
    private List<TaskListAnswer> ListTasks(IQueryCollection query)
    {
        var store = query["store"].ToString();
        var tasks =
            from task in Enumerable.Reverse(pbs.Tasks)
            let job = pbs.Jobs.First(j => j.Type == task.Type && j.WorkerId == task.WorkerId)
            where
                task.AuthId == tokenId || pbs.HasAny(job.Store, "", job.Type == VirtualPbsJob.Verify ? Verify : Modify)
            where task.Type.Contains(query["typefilter"].ToString(), StringComparison.Ordinal)
            where store.Length == 0 || store == job.Store.Name
            select new TaskListAnswer(task.Upid, task.StartedAt.ToUnixTimeSeconds(), GetEndTime(task), task.Result)
            {
                WorkerType = task.Type,
                WorkerId = task.WorkerId,
            };
        return [.. tasks.Take(int.TryParse(query["limit"], CultureInfo.InvariantCulture, out var limit) ? limit : 50)];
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

        var remotePrivileges = pbs.GetPrivileges($"/remote/{job.PushRemote}/{job.Store.Name}");
        if (
            job.PushRemote is not null
            && !(
                remotePrivileges.Contains("Remote.DatastoreBackup")
                && remotePrivileges.Contains("Remote.DatastorePrune")
            )
        )
        {
            throw Forbidden();
        }

        if (type != VirtualPbsJob.Sync && job.OpenError is { } error)
        {
            throw new BadHttpRequestException(error);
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
