using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>A finished attempt to back up a guest. <c>Storage</c> is null if the task did not name it.</summary>
internal sealed record BackupAttempt(int Vmid, BackupResult Result, DateTimeOffset StartedAt, string? Storage)
{
    public string? Upid { get; init; }

    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>Proxmox's error, if the attempt failed.</summary>
    public string? Error { get; init; }

    /// <summary>Null if the log was not read, or has no part about the guest.</summary>
    public ErrorExplanation? Explanation { get; init; }

    /// <summary>Whether the whole job failed before it reached the guest.</summary>
    public bool IsJobFailure { get; init; }
}

/// <summary>Attributes a cluster's backup tasks to guests and storages, and decides which failures still matter.</summary>
internal sealed class BackupAttempts
{
    /// <summary>How long a failed task matters if it cannot be attributed to any guest.</summary>
    [Limit("Duration of the alert for a failed backup task that names no guest")]
    private static readonly TimeSpan MaxJobFailureAge = TimeSpan.FromDays(2);

    /// <summary>How long a failure matters that no job is going to repeat.</summary>
    [Limit("Duration of the alert for a failed backup that no job repeats")]
    private static readonly TimeSpan MaxOneOffFailureAge = TimeSpan.FromDays(7);

    private static readonly TimeSpan StartTolerance = TimeSpan.FromMinutes(5);

    private readonly ClusterView _view;
    private readonly BackupStatus _status;
    private readonly DateTimeOffset _now;
    private readonly List<BackupRun> _runs;
    private readonly ILookup<string, GuestView> _guestsByNode;
    private readonly ILookup<int, BackupAttempt> _attempts;
    private readonly List<BackupRun> _running;

    /// <param name="view">The whole cluster.</param>
    /// <param name="status">The backups and jobs.</param>
    /// <param name="runs">The finished backup tasks.</param>
    /// <param name="active">The active alerts, which remember failures that Proxmox no longer lists.</param>
    /// <param name="now">The current time.</param>
    public BackupAttempts(
        ClusterView view,
        BackupStatus status,
        IReadOnlyList<BackupRun> runs,
        IReadOnlyList<AlertCondition> active,
        DateTimeOffset now
    )
    {
        _view = view;
        _status = status;
        _now = now;
        _guestsByNode = view.Guests.Where(g => !g.Missing).ToLookup(g => g.Node, StringComparer.Ordinal);
        _running =
        [
            .. view
                .Tasks.Where(task => task is { Type: "vzdump", State: TaskState.Running })
                .Select(task => new BackupRun(task, null)),
        ];
        var alerts = active.Where(alert => alert.Kind is AlertKinds.BackupFailed).ToList();
        _runs = [.. runs.Concat(alerts.SelectMany(RestoreRuns)).DistinctBy(run => run.Task.Upid)];

        // An alert can know more than a task whose log has not been read, and less than one whose log has.
        var withLog = runs.Where(run => run.Log is not null).ToList();
        _attempts = withLog
            .SelectMany(GetAttempts)
            .Concat(alerts.SelectMany(RestoreAttempts))
            .Concat(_runs.Where(run => run.Log is null).SelectMany(GetAttempts))
            .DistinctBy(attempt => (attempt.Vmid, attempt.Upid))
            .OrderByDescending(attempt => attempt.StartedAt)
            .ThenByDescending(attempt => attempt.EndedAt)
            .ToLookup(attempt => attempt.Vmid);
    }

    /// <summary>Replaces the exit status of a job with several guests, because it can name any of them.</summary>
    public bool HideJobErrors { get; init; }

    /// <summary>Returns the task that is backing up the guest now, if any.</summary>
    public TaskView? FindRunning(GuestView guest) =>
        // A job with several guests has no target, and locks one guest at a time.
        _running
            .Find(run =>
                run.Vmid is { } vmid ? vmid == guest.Vmid : guest.Lock == "backup" && run.Task.Node == guest.Node
            )
            ?.Task;

    /// <summary>Returns the guest's attempts, newest first. A stored backup counts as a successful one.</summary>
    public List<BackupAttempt> Get(GuestView guest, IEnumerable<BackupFile> backups) =>
        [
            .. backups
                .Select(backup => new BackupAttempt(
                    guest.Vmid,
                    BackupResult.Ok,
                    backup.CreatedAt!.Value,
                    backup.Storage
                ))
                .Concat(
                    _attempts[guest.Vmid]
                        .Where(attempt => !IsOfEarlierGuest(attempt))
                        .Select(attempt =>
                            attempt.IsJobFailure && HideJobErrors
                                ? attempt with
                                {
                                    Error = "the job ended before it reached this guest",
                                }
                                : attempt
                        )
                )
                .OrderByDescending(attempt => attempt.StartedAt),
        ];

    /// <summary>
    /// Returns the newest failure that no later backup has made up for. The failure of a job's storage needs a backup
    /// to that storage, so that a second job cannot hide it.
    /// </summary>
    /// <param name="attempts">The guest's attempts, newest first.</param>
    /// <param name="jobs">The jobs that cover the guest.</param>
    public BackupAttempt? FindOpenFailure(List<BackupAttempt> attempts, IReadOnlyList<ScheduledBackup> jobs)
    {
        HashSet<string?> succeeded = [];
        foreach (var attempt in attempts)
        {
            if (attempt.Result is BackupResult.Ok)
            {
                succeeded.Add(attempt.Storage);
            }
            else if (attempt.Result is BackupResult.Failed && IsOpen(attempt))
            {
                return attempt;
            }
        }

        return null;

        bool IsOpen(BackupAttempt failure)
        {
            var isScheduled = !_status.AreJobsKnown || jobs.Any(job => job.WillRun && job.MayWriteTo(failure.Storage));
            if (!isScheduled)
            {
                return succeeded.Count == 0 && _now - failure.StartedAt <= MaxOneOffFailureAge;
            }

            return failure.Storage is null ? succeeded.Count == 0 : !succeeded.Contains(failure.Storage);
        }
    }

    /// <summary>Returns the failed tasks that are no guest's own failure and still matter, newest first.</summary>
    /// <param name="openFailures">The guests' open failures.</param>
    public List<BackupRun> FindFailedJobs(IEnumerable<BackupAttempt> openFailures)
    {
        var open = openFailures.Where(failure => failure.IsJobFailure).Select(failure => failure.Upid).ToHashSet();
        return
        [
            .. _runs
                .Where(run => open.Contains(run.Task.Upid) || IsUnattributedFailure(run) && !WasRepeated(run))
                .Where(run => _view.Nodes.Any(node => node.Name == run.Task.Node && !node.Missing))
                .OrderByDescending(run => run.Task.StartedAt),
        ];
    }

    /// <summary>Returns the name of the only job that has the task's storage and guests, or null.</summary>
    public string? FindJobName(BackupRun run)
    {
        var selected = GetSelectedGuests(run).Select(guest => guest.Vmid).ToHashSet();
        var guests = _guestsByNode[run.Task.Node].Where(guest => !guest.Template).ToList();
        var jobs = _status
            .Jobs.Where(job => job.Storage == run.Storage && selected.Count > 0)
            .Where(job => selected.SetEquals(guests.Where(job.Covers).Select(guest => guest.Vmid)))
            .ToList();
        return jobs is [{ Comment.Length: > 0 } only] ? only.Name : null;
    }

    /// <summary>The error for a removed guest says more than the task's "job errors".</summary>
    public static string GetJobError(BackupRun run) =>
        run.Log?.ErrorsByVmid.Values.FirstOrDefault(error => BackupErrors.FindRemovedGuest(error) is not null)
        ?? run.Error;

    private static IEnumerable<BackupRun> RestoreRuns(AlertCondition alert) =>
        alert.Resource.NodeName is { } node && alert.GetFacts<FailedJobFacts>() is { } facts
            ? facts.Tasks.Select(task => new BackupRun(
                new(task.Upid, node, "vzdump", "", "", task.StartedAt, task.EndedAt, TaskState.Failed, task.Error),
                null
            ))
            : [];

    private static IEnumerable<BackupAttempt> RestoreAttempts(AlertCondition alert)
    {
        if (alert.Resource.Vmid is { } vmid && alert.GetFacts<FailedBackupFacts>() is { } facts)
        {
            var result = BackupErrors.IsInterruption(facts.Error) ? BackupResult.Cancelled : BackupResult.Failed;
            yield return new(vmid, result, facts.StartedAt, facts.Storage)
            {
                Upid = facts.Upid,
                EndedAt = facts.EndedAt,
                Error = facts.Error,
                IsJobFailure = facts.IsJobFailure,
            };
        }
    }

    private bool IsOfEarlierGuest(BackupAttempt attempt) =>
        _status.Inventory.Ledger.IsOfEarlierGuest(attempt.Vmid, attempt.StartedAt);

    private IEnumerable<BackupAttempt> GetAttempts(BackupRun run)
    {
        var results = run.Log?.ErrorsByVmid ?? new Dictionary<int, string?>();
        foreach (var (vmid, error) in results.Where(result => BackupErrors.FindRemovedGuest(result.Value) is null))
        {
            yield return Create(vmid, error);
        }

        var current = run.Vmid ?? (run.Log is { IsComplete: true } log ? log.UnfinishedVmid : null);
        if (current is { } currentVmid && !results.ContainsKey(currentVmid))
        {
            var attempt = Create(currentVmid, run.Succeeded ? null : run.Error);
            yield return run.WasCancelled ? attempt with { Result = BackupResult.Cancelled, Error = null } : attempt;
        }

        foreach (var guest in GetUnreachedGuests(run).Where(g => g.Vmid != current && !results.ContainsKey(g.Vmid)))
        {
            yield return Create(guest.Vmid, run.Error) with
            {
                IsJobFailure = true,
            };
        }

        BackupAttempt Create(int vmid, string? error)
        {
            var result = error switch
            {
                null => BackupResult.Ok,
                _ when BackupErrors.IsInterruption(error) => BackupResult.Cancelled,
                _ => BackupResult.Failed,
            };
            return new(vmid, result, run.Task.StartedAt, run.Storage)
            {
                Upid = run.Task.Upid,
                EndedAt = run.Task.EndedAt,
                Error = result is BackupResult.Failed ? error : null,
                Explanation = run.Log?.ExplanationsByVmid.GetValueOrDefault(vmid),
            };
        }
    }

    /// <summary>
    /// Returns the guests of a job that ended early with an error. The guests that a cancelled job did not reach were
    /// not attempted. If the job could not activate its storage, it logged no command line.
    /// </summary>
    private IEnumerable<GuestView> GetUnreachedGuests(BackupRun run)
    {
        var endedEarly =
            run is { Succeeded: false, WasCancelled: false, Vmid: null, Log: not { IsComplete: false } }
            && run.Error != "job errors"
            && BackupErrors.FindRemovedGuest(run.Error) is null;
        return endedEarly && (run.Log?.Command is not null || run.Storage is not null) ? GetSelectedGuests(run) : [];
    }

    /// <summary>Without a command line, returns the guests of every job that the task could have been.</summary>
    private IEnumerable<GuestView> GetSelectedGuests(BackupRun run)
    {
        var guests = _guestsByNode[run.Task.Node].Where(guest => !guest.Template);
        if (run.Log?.Command is { } command)
        {
            return guests.Where(command.Selection.Includes);
        }

        var storage = run.Storage;
        var jobs = _status.Jobs.Where(job => job.Enabled && (storage is null || job.Storage == storage)).ToList();
        return guests.Where(guest => jobs.Exists(job => job.Covers(guest)));
    }

    private bool IsUnattributedFailure(BackupRun run) =>
        run is { Succeeded: false, WasCancelled: false, Vmid: null }
        && _now - (run.Task.EndedAt ?? run.Task.StartedAt) <= MaxJobFailureAge
        && !GetAttempts(run).Any(attempt => attempt.Result is BackupResult.Failed);

    /// <summary>A task does not say which job started it, so jobs are told apart by storage, guests and time of day.</summary>
    private bool WasRepeated(BackupRun failed)
    {
        var pending = GetSelectedGuests(failed).Select(guest => guest.Vmid).ToHashSet();
        var hasClues = failed.Storage is not null || pending.Count > 0;
        var laterRuns = _runs.Where(run =>
            run.Task.Node == failed.Task.Node
            && run.Task.StartedAt > failed.Task.StartedAt
            && (failed.Storage is null || run.Storage is null || run.Storage == failed.Storage)
            && (run.Succeeded || GetAttempts(run).Any(attempt => attempt.Result is BackupResult.Failed))
        );
        foreach (var run in laterRuns)
        {
            if (failed.Log?.Command is null && IsSameTimeOnLaterDay(failed.Task, run.Task))
            {
                return true;
            }

            if (run.Log is { } log && hasClues)
            {
                pending.ExceptWith(log.ErrorsByVmid.Keys);
                if (pending.Count == 0)
                {
                    return true;
                }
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
}
