namespace Jarvis.Simulator.Engine;

/// <summary>Starts, lists and stops the worker tasks of all nodes.</summary>
internal sealed class TaskRunner(VirtualCluster cluster)
{
    private const int MaxTasks = 6000;
    private readonly List<VirtualTask> tasks = [];
    private readonly Dictionary<string, VirtualTask> tasksById = new(StringComparer.Ordinal);

    /// <summary>All nodes' tasks, oldest first.</summary>
    public IReadOnlyList<VirtualTask> All => tasks;

    public string LaunchForGuest(VirtualGuest guest, string verb, string user, Action<TaskContext> body)
    {
        // Proxmox spells this one task type with a single m.
        var type = guest.Kind == GuestKind.Qemu && verb == "migrate" ? "qmigrate" : guest.WorkerPrefix + verb;
        return Launch(cluster.GetLiveNode(guest.Node), type, VirtualGuest.FormatVmId(guest.VmId), user, body);
    }

    public VirtualTask? Find(string upid) => tasksById.GetValueOrDefault(upid);

    public IEnumerable<VirtualTask> OnNode(string node) => tasks.Where(t => t.Upid.Node == node);

    /// <summary>Sends SIGTERM to a worker.</summary>
    public void Stop(string upid)
    {
        var task = Find(upid) ?? throw PveException.InvalidParameter("upid", "no such task");
        cluster.GetLiveNode(task.Upid.Node);
        if (task.Running)
        {
            task.OnAbort?.Invoke();
            task.Write("received interrupt");
            task.End(cluster.Now, "interrupted by signal");
        }
    }

    public int NextPid(VirtualNode node)
    {
        node.NextPid += cluster.Random.Between(2, 41);
        if (node.NextPid >= 4_194_304)
        {
            node.NextPid = 1200;
        }

        return node.NextPid;
    }

    /// <summary>
    /// Starts a worker task and returns its UPID. The body runs immediately, and a Proxmox error that it throws fails
    /// the task.
    /// </summary>
    public string Launch(VirtualNode node, string type, string id, string user, Action<TaskContext> body)
    {
        var jiffies = (long)((cluster.Now - node.BootedAt).TotalSeconds * 100);
        var task = Register(
            new VirtualUpid(node.Name, NextPid(node), Math.Max(0, jiffies), cluster.UnixTime, type, id, user),
            cluster.Now
        );
        cluster.Journal.Write(node, "pvedaemon", $"<{user}> starting task {task.Id}");
        var run = new TaskContext(cluster, task);
        run.RunStep(() => body(run));
        return task.Id;
    }

    public VirtualTask Register(VirtualUpid upid, DateTimeOffset started)
    {
        var task = new VirtualTask(upid, started);
        tasks.Add(task);
        tasksById[task.Id] = task;
        if (tasks.Count > MaxTasks)
        {
            var finished = tasks.FindAll(t => !t.Running);
            foreach (var evicted in finished.Take(MaxTasks / 6))
            {
                tasksById.Remove(evicted.Id);
            }

            tasks.RemoveAll(t => !tasksById.ContainsKey(t.Id));
        }

        return task;
    }

    public void Sort() => tasks.Sort((a, b) => a.Started.CompareTo(b.Started));

    /// <summary>
    /// Kills the tasks of a node that lost power. They write no final log line and leave their locks behind.
    /// </summary>
    public void KillAllOn(string node)
    {
        foreach (var task in tasks.Where(t => t.Running && t.Upid.Node == node))
        {
            task.Kill(cluster.Now);
        }
    }
}
