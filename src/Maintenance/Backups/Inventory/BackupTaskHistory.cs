using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Keeps each node's finished backup tasks and their logs. The cluster's task list holds only about 25 tasks per node,
/// so it is used only as a free source of news: the node's own list is read regularly, and whenever a task may have
/// been missed. The result is not filtered by the caller's scope.
/// </summary>
internal sealed class BackupTaskHistory(
    BackupDataReader backupData,
    AlertStore alerts,
    CheckPacing pacing,
    TimeProvider time
)
{
    [Limit("Newest backup tasks that are read per node")]
    private const int MaxTasksPerNode = 200;

    [Limit("Logs of unsuccessful backup tasks that are read per node")]
    private const int MaxFailedLogsPerNode = 16;

    [Limit("Logs of successful backup tasks that are read per node")]
    private const int MaxSuccessfulLogsPerNode = 8;

    /// <summary>With this many new tasks between two polls, others may have come and gone.</summary>
    private const int OverflowTaskCount = 10;

    /// <summary>Spreads the regular reads, so that they leave the call budget to a task that has just ended.</summary>
    private const int NodesPerRegularRead = 15;

    [Limit("Time between two reads of a node's backup tasks")]
    private static readonly TimeSpan ReadInterval = TimeSpan.FromMinutes(5);

    private readonly ConditionalWeakTable<LiveCluster, Dictionary<string, NodeHistory>> _clusters = [];
    private readonly Lock _lock = new();

    /// <summary>Leaves out a task whose log is about to be read: without it, a cancellation can look like a failure.</summary>
    public IReadOnlyList<BackupRun> GetRuns(LiveCluster cluster)
    {
        lock (_lock)
        {
            return
            [
                .. from node in _clusters.GetOrCreateValue(cluster).Values
                let pending = node.IsOnline ? SelectUnreadLogs(cluster, node) : []
                from run in node.Runs.Values
                where !pending.Contains(run.Task.Upid)
                select run,
            ];
        }
    }

    /// <summary>Whether <see cref="GetRuns"/> leaves out a task.</summary>
    public bool HasUnreadLogs(LiveCluster cluster)
    {
        lock (_lock)
        {
            return _clusters
                .GetOrCreateValue(cluster)
                .Values.Any(node => node.IsOnline && SelectUnreadLogs(cluster, node).Count > 0);
        }
    }

    /// <summary>Makes no call unless a backup has ended, tasks may have been missed, or a regular read is due.</summary>
    public async Task RefreshAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var nodes = Observe(cluster);
        var isBursting = pacing.IsBursting(cluster);
        var maxParallel = isBursting ? ParallelReads.Max : 1;
        await ParallelReads.ForEachAsync(
            nodes,
            maxParallel,
            async (node, token) => await RefreshAsync(cluster, node, node.MayHaveGap, token),
            cancellationToken
        );

        var due = nodes.Where(node => HasElapsed(node.ReadAt, ReadInterval)).OrderBy(node => node.ReadAt);
        var limit = isBursting ? nodes.Count : 1 + (nodes.Count / NodesPerRegularRead);
        await ParallelReads.ForEachAsync(
            due.Take(limit).ToList(),
            maxParallel,
            async (node, token) => await RefreshAsync(cluster, node, readTasks: true, token),
            cancellationToken
        );
    }

    /// <summary>Takes over the cluster's task list, and returns the nodes that can be queried.</summary>
    private List<NodeHistory> Observe(LiveCluster cluster)
    {
        lock (_lock)
        {
            var snapshot = cluster.Unfiltered;
            var histories = _clusters.GetOrCreateValue(cluster);
            foreach (var name in histories.Keys.Where(name => snapshot.Node(name) is null).ToList())
            {
                histories.Remove(name);
            }

            var tasks = snapshot.View.Tasks.ToLookup(task => task.Node, StringComparer.Ordinal);
            foreach (var node in snapshot.View.Nodes)
            {
                histories.TryAdd(node.Name, new(node.Name));
                var history = histories[node.Name];
                history.IsOnline = node is { Status: NodeStatus.Online, Missing: false };
                history.Observe([.. tasks[node.Name]]);
                if (HasElapsed(history.LogFailedAt, ReadInterval))
                {
                    history.UnreadableLogs.Clear();
                }
            }

            return [.. histories.Values.Where(history => history.IsOnline)];
        }
    }

    private async Task RefreshAsync(
        LiveCluster cluster,
        NodeHistory node,
        bool readTasks,
        CancellationToken cancellationToken
    )
    {
        if (readTasks)
        {
            var gaps = node.Gaps;
            var tasks = await backupData.GetBackupTasksAsync(cluster, node.Name, MaxTasksPerNode, cancellationToken);
            lock (_lock)
            {
                node.Add(tasks ?? []);
                node.ReadAt = time.GetTimestamp();
                node.ClosedGaps = gaps;
            }
        }

        foreach (var upid in SelectUnreadLogs(cluster, node))
        {
            var log = await backupData.GetBackupLogAsync(cluster, upid, cancellationToken);
            lock (_lock)
            {
                if (log is null)
                {
                    node.LogFailedAt = time.GetTimestamp();
                    node.UnreadableLogs.Add(upid);
                }
                else if (node.Runs.TryGetValue(upid, out var run))
                {
                    node.Runs[upid] = run with { Log = log };
                }
            }
        }
    }

    /// <summary>The log of a successful task is needed only if the task may have ended a failure or an overdue backup.</summary>
    private List<string> SelectUnreadLogs(LiveCluster cluster, NodeHistory node)
    {
        var hasAlert = alerts.Active.Any(alert =>
            alert.Kind is AlertKinds.BackupFailed or AlertKinds.BackupOverdue
            && alert.Cluster == cluster.Key
            && alert.Node == node.Name
        );
        lock (_lock)
        {
            var runs = node.Runs.Values.OrderByDescending(run => run.Task.StartedAt).ToList();
            var failed = runs.Where(run => !run.Succeeded).Take(MaxFailedLogsPerNode).ToList();
            var firstFailureAt = failed.LastOrDefault()?.Task.StartedAt;
            var succeeded = runs.Where(run => run.Succeeded && (hasAlert || run.Task.StartedAt >= firstFailureAt))
                .Take(MaxSuccessfulLogsPerNode);
            return
            [
                .. failed
                    .Concat(succeeded)
                    .Where(run => run.Log is null && !node.UnreadableLogs.Contains(run.Task.Upid))
                    .Select(run => run.Task.Upid),
            ];
        }
    }

    private bool HasElapsed(long? timestamp, TimeSpan interval) =>
        timestamp is not { } start || time.GetElapsedTime(start) >= interval;

    private sealed class NodeHistory(string name)
    {
        private HashSet<string> _listed = [];
        private List<string> _running = [];

        public string Name => name;

        public Dictionary<string, BackupRun> Runs { get; } = new(StringComparer.Ordinal);

        public HashSet<string> UnreadableLogs { get; } = new(StringComparer.Ordinal);

        public bool IsOnline { get; set; }

        public long? LogFailedAt { get; set; }

        public long? ReadAt { get; set; }

        /// <summary>Counts the times that tasks may have been missed. One can occur during a read.</summary>
        public int Gaps { get; private set; }

        public int ClosedGaps { get; set; } = -1;

        public bool MayHaveGap => ClosedGaps != Gaps;

        public void Observe(List<TaskView> tasks)
        {
            var listed = tasks.Select(task => task.Upid).ToHashSet(StringComparer.Ordinal);
            var finished = tasks.FindAll(task => task.State is not TaskState.Running);
            var newCount = finished.Count(task => !_listed.Contains(task.Upid));
            // A large cluster's list is cut off, and can hold fewer tasks of a node than the limit.
            var isReplaced = newCount > 0 && newCount == finished.Count;
            if (newCount >= OverflowTaskCount || isReplaced || !_running.TrueForAll(listed.Contains))
            {
                Gaps++;
            }

            _listed = listed;
            _running = [.. tasks.Where(t => t is { Type: "vzdump", State: TaskState.Running }).Select(t => t.Upid)];
            Add(finished);
        }

        public void Add(IEnumerable<TaskView> tasks)
        {
            foreach (var task in tasks.Where(t => t is { Type: "vzdump", State: not TaskState.Running }))
            {
                Runs.TryAdd(task.Upid, new(task, null));
            }

            foreach (var run in Runs.Values.OrderByDescending(r => r.Task.StartedAt).Skip(MaxTasksPerNode).ToList())
            {
                Runs.Remove(run.Task.Upid);
            }
        }
    }
}
