using System.Globalization;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>Reports guests whose last backup attempt failed, until a later backup succeeds.</summary>
[AlertKind(AlertKinds.BackupFailed, "has a failed backup")]
internal sealed class FailedBackupCheck(MonitoredBackups backups, BackupDataReader backupData) : IAlertCheck
{
    private readonly Dictionary<string, BackupLog> _logs = new(StringComparer.Ordinal);
    private FailedBackupJobTracker? _failedJobs;

    public TimeSpan Interval => PeriodicChecks.RoutineInterval;

    // A new listing of the backups can show that a failure has been made up for.
    public bool FollowsOtherChecks => true;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        var view = cluster.Current.View;
        var failedJobs = _failedJobs ??= new(context.Previous);
        var failedGuests = await FindFailedGuestsAsync(context, view, cancellationToken);
        if (
            backups.GetJobs(cluster) is null
            && view.Tasks.Any(t => t is { Type: "vzdump", Target: "", State: TaskState.Failed })
        )
        {
            await backups.RefreshJobsAsync(cluster, cancellationToken);
        }

        // A job can fail before it reaches any guest, and its log may be unreadable. The alert is then for the node.
        var failedNodes = await failedJobs.CheckAsync(view, backups.GetJobs(cluster) ?? [], task =>
            ReadLogAsync(context, task, cancellationToken)
        );
        foreach (
            var upid in _logs.Keys.Where(u => view.Tasks.All(t => t.Upid != u) && !failedJobs.Contains(u)).ToList()
        )
        {
            _logs.Remove(upid);
        }

        return [.. failedNodes, .. failedGuests];
    }

    private static DateTimeOffset GetStartTime(AlertCondition failure) =>
        failure.GetFacts<FailedBackupFacts>()?.StartedAt ?? default;

    private static GuestView? FindGuest(ClusterView view, int vmid) =>
        ClusterSnapshot.Find(view.Guests, guest => guest.Vmid.CompareTo(vmid));

    private static AlertCondition CreateCondition(GuestView guest, TaskView task, string error, BackupLog? log)
    {
        var storage = log?.Command?.Storage ?? VzdumpCommand.FindStorageInError(error);
        List<Evidence> evidence = [new("backup", error, "OK", task.StartedAt), new("task", task.Upid)];
        if (storage is not null)
        {
            evidence.Add(new("storage", storage));
        }

        var summary = $"The backup of {guest.DisplayName} failed: {error}";
        return new(
            AlertKinds.BackupFailed,
            guest.Ref,
            guest.Node,
            guest.DisplayName,
            AlertSeverity.Warning,
            summary,
            evidence
        )
        {
            Facts = AlertFacts.Write(new FailedBackupFacts(task.StartedAt, task.Upid, error, storage)),
        };
    }

    /// <summary>Applies the finished backup tasks to the known failures, oldest first.</summary>
    private async Task<List<AlertCondition>> FindFailedGuestsAsync(
        AlertCheckContext context,
        ClusterView view,
        CancellationToken cancellationToken
    )
    {
        var failed = context.Previous.Where(c => c.Resource.Vmid is not null).ToDictionary(c => c.Resource.Vmid!.Value);
        foreach (var task in view.Tasks.Where(t => t.Type == "vzdump" && t.EndedAt is not null).OrderBy(t => t.EndedAt))
        {
            await ApplyTaskAsync(context, view, task, failed, cancellationToken);
        }

        return
        [
            .. from failure in failed
            let isSuperseded = GetNewestBackupTime(context.Cluster, failure.Key) > GetStartTime(failure.Value)
            where !isSuperseded && FindGuest(view, failure.Key) is { Missing: false }
            select failure.Value,
        ];
    }

    private async Task ApplyTaskAsync(
        AlertCheckContext context,
        ClusterView view,
        TaskView task,
        Dictionary<int, AlertCondition> failed,
        CancellationToken cancellationToken
    )
    {
        var succeeded = task.State is TaskState.Ok or TaskState.Warning;
        var hasGuest = int.TryParse(task.Target, NumberStyles.None, CultureInfo.InvariantCulture, out var taskVmid);
        if (succeeded && task.Target.Length > 0)
        {
            failed.Remove(taskVmid);
            return;
        }

        var older = failed
            .Where(f => f.Value.Node == task.Node && GetStartTime(f.Value) < task.StartedAt)
            .Select(f => f.Key)
            .ToList();
        // An old failure has either been retried or is covered by the backup age alert.
        var isIrrelevant = succeeded
            ? older.Count == 0
            : view.Tasks.Max(t => t.EndedAt) - task.EndedAt > FailedBackupJobTracker.MaxAge;
        if (isIrrelevant)
        {
            return;
        }

        // A job with several guests lists them only in its log.
        var log = await ReadLogAsync(context, task, cancellationToken);
        foreach (var (vmid, error) in log?.ErrorsByVmid ?? new Dictionary<int, string?>())
        {
            if (error is not null)
            {
                AddFailure(vmid, error);
            }
            else if (older.Contains(vmid))
            {
                failed.Remove(vmid);
            }
        }

        // If neither the log nor a storage gives an answer, assume that a job with such a long log is the one that
        // failed before.
        if (succeeded && log is { IsComplete: false })
        {
            foreach (var vmid in older.Where(vmid => GetNewestBackupTime(context.Cluster, vmid) is null))
            {
                failed.Remove(vmid);
            }
        }

        if (hasGuest && log?.ErrorsByVmid.GetValueOrDefault(taskVmid) is null)
        {
            AddFailure(taskVmid, task.ExitStatus ?? "no exit status");
        }

        void AddFailure(int vmid, string error)
        {
            if (FindGuest(view, vmid) is { } guest)
            {
                failed[vmid] = CreateCondition(guest, task, error, log);
            }
        }
    }

    private DateTimeOffset? GetNewestBackupTime(LiveCluster cluster, int vmid) =>
        cluster.Current.Guest(vmid) is { } guest
        && backups.GetInventory(cluster)?.GetRestorableTimes(guest) is [var newest, ..]
            ? newest
            : null;

    private async Task<BackupLog?> ReadLogAsync(
        AlertCheckContext context,
        TaskView task,
        CancellationToken cancellationToken
    )
    {
        if (!_logs.TryGetValue(task.Upid, out var log))
        {
            await context.PauseAsync(cancellationToken);
            if (await backupData.GetBackupLogAsync(context.Cluster, task.Upid, cancellationToken) is { } read)
            {
                _logs[task.Upid] = log = read;
            }
        }

        return log;
    }
}
