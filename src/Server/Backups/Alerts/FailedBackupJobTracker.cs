using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>
/// Tracks backup jobs that failed without naming a guest, until later tasks have made up for them. A task does not say
/// which job started it, so jobs are told apart by storage, guests and time of day. Stateful: one instance per cluster.
/// </summary>
internal sealed class FailedBackupJobTracker(IEnumerable<AlertCondition> active)
{
    public static readonly TimeSpan MaxAge = TimeSpan.FromDays(2);

    private const int MaxListed = 4;
    private static readonly TimeSpan StartTolerance = TimeSpan.FromMinutes(5);

    /// <summary>Proxmox lists only about 25 tasks per node, so unresolved failures are remembered.</summary>
    private List<TaskView> _failed = [.. active.SelectMany(Restore)];

    public bool Contains(string upid) => _failed.Exists(task => task.Upid == upid);

    /// <param name="view">The cluster.</param>
    /// <param name="jobs">The configured backup jobs.</param>
    /// <param name="readLog">Returns a task's log, or null if it cannot be read.</param>
    /// <returns>One condition for each node with unresolved failures.</returns>
    public async Task<IReadOnlyList<AlertCondition>> CheckAsync(
        ClusterView view,
        IReadOnlyList<ScheduledBackup> jobs,
        Func<TaskView, Task<BackupLog?>> readLog
    )
    {
        var latest = view.Tasks.Max(task => task.EndedAt);
        var finished = view.Tasks.Where(task => task is { Type: "vzdump", EndedAt: not null }).ToList();
        var candidates = finished
            .Where(task => task is { Target: "", State: TaskState.Failed })
            .Concat(_failed)
            .DistinctBy(task => task.Upid)
            .Where(task => !(latest - task.EndedAt > MaxAge) && view.Nodes.Any(n => n.Name == task.Node && !n.Missing));
        List<TaskView> unresolved = [];
        foreach (var task in candidates)
        {
            var log = await readLog(task);
            var later = finished.Where(t => t.Node == task.Node && t.StartedAt > task.StartedAt);
            if (!NamesFailedGuest(log) && !await IsResolvedAsync(Describe(task, log, view, jobs), later, readLog))
            {
                unresolved.Add(task);
            }
        }

        _failed = unresolved;
        return
        [
            .. unresolved.OrderByDescending(task => task.EndedAt).GroupBy(task => task.Node).Select(CreateCondition),
        ];
    }

    /// <summary>Such a guest has its own alert. A deleted guest that a job still lists cannot have one.</summary>
    private static bool NamesFailedGuest(BackupLog? log) =>
        log is not null
        && log.ErrorsByVmid.Values.Any(error =>
            error?.StartsWith("unable to find VM", StringComparison.Ordinal) is false
        );

    private static Failure Describe(
        TaskView task,
        BackupLog? log,
        ClusterView view,
        IReadOnlyList<ScheduledBackup> jobs
    )
    {
        var guests = view.Guests.Where(guest => guest.Node == task.Node && !guest.Missing && !guest.Template);
        var storage = log?.Command?.Storage ?? VzdumpCommand.FindStorageInError(task.ExitStatus);
        var affected = log?.Command is { } command
            ? guests.Where(command.Selection.Includes)
            : guests.Where(guest =>
                jobs.Any(job => job.Enabled && (storage is null || job.Storage == storage) && job.Covers(guest))
            );
        return new(task, storage, [.. affected.Select(guest => guest.Vmid)], IsExact: log?.Command is not null);
    }

    private static async Task<bool> IsResolvedAsync(
        Failure failure,
        IEnumerable<TaskView> laterTasks,
        Func<TaskView, Task<BackupLog?>> readLog
    )
    {
        var pending = failure.Guests.ToHashSet();
        foreach (var task in laterTasks)
        {
            var log = await readLog(task);
            var succeeded = task.State is TaskState.Ok or TaskState.Warning;
            var isOtherStorage =
                failure.Storage is not null && log?.Command is { } command && command.Storage != failure.Storage;
            if (isOtherStorage || !(succeeded || NamesFailedGuest(log)))
            {
                continue;
            }

            if (!failure.IsExact && IsSameTimeOnLaterDay(failure.Task, task))
            {
                return true;
            }

            if (log is null || failure is { Storage: null, Guests.Count: 0 })
            {
                continue;
            }

            pending.ExceptWith(log.ErrorsByVmid.Keys);
            if (pending.Count == 0)
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsSameTimeOnLaterDay(TaskView earlier, TaskView later)
    {
        var gap = later.StartedAt - earlier.StartedAt;
        var days = Math.Round(gap.TotalDays);
        return days >= 1 && (gap - TimeSpan.FromDays(days)).Duration() <= StartTolerance;
    }

    private static AlertCondition CreateCondition(IGrouping<string, TaskView> failures) =>
        new(
            AlertKinds.BackupFailed,
            ResourceRef.Node(failures.Key),
            failures.Key,
            failures.Key,
            AlertSeverity.Warning,
            $"A backup job on {failures.Key} failed: {GetError(failures.First())}",
            [
                .. failures
                    .Take(MaxListed)
                    .SelectMany(task =>
                        new Evidence[]
                        {
                            new("backup job", GetError(task), "OK", task.EndedAt),
                            new("task", task.Upid, null, task.StartedAt),
                        }
                    ),
            ]
        )
        {
            Facts = AlertFacts.Write(
                new FailedJobFacts([
                    .. failures
                        .Take(MaxListed)
                        .Select(task => new FailedJobTask(task.Upid, task.StartedAt, task.EndedAt, GetError(task))),
                ])
            ),
        };

    private static string GetError(TaskView task) => task.ExitStatus ?? "no exit status";

    private static IEnumerable<TaskView> Restore(AlertCondition condition) =>
        condition.Resource.NodeName is { } node && condition.GetFacts<FailedJobFacts>() is { } facts
            ? facts.Tasks.Select(task => new TaskView(
                task.Upid,
                node,
                "vzdump",
                "",
                "",
                task.StartedAt,
                task.EndedAt,
                TaskState.Failed,
                task.Error
            ))
            : [];

    /// <summary>Unless <c>IsExact</c>, the guests are those of every job that the task could have been.</summary>
    private sealed record Failure(TaskView Task, string? Storage, IReadOnlyList<int> Guests, bool IsExact);
}
