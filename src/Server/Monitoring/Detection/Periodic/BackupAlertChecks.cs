using System.Globalization;
using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection.Periodic;

/// <summary>Checks one cluster for overdue, failed and damaged backups.</summary>
internal sealed class BackupAlertChecks(
    LiveCluster cluster,
    IReadOnlyList<Alert> active,
    CheckResults results,
    HealthDataReader healthData,
    Func<CancellationToken, Task> pause,
    TimeProvider time
)
{
    private readonly Dictionary<string, BackupLog> _logs = new(StringComparer.Ordinal);
    private readonly FailedBackupJobTracker _failedJobs = new(
        active.Where(a => a.Cluster == cluster.Key && a.Kind is AlertKinds.BackupFailed)
    );
    private BackupInventory? _backups;
    private IReadOnlyList<ScheduledBackup>? _jobs;

    public BackupInventory? LastBackups => Volatile.Read(ref _backups);

    /// <summary>Reads the backups and jobs again, and runs all backup checks.</summary>
    public async Task RunAsync(MonitorSettings settings, CancellationToken cancellationToken)
    {
        if (await healthData.GetBackupsAsync(cluster, cancellationToken) is { } backups)
        {
            _backups = backups.WithFallback(_backups);
            await ReadBackupJobsAsync(cancellationToken);
            CheckBackups(_backups, settings);
            await CheckFailedBackupsAsync(cancellationToken);
        }
    }

    /// <summary>Reports guests whose last backup attempt failed, until a later backup succeeds.</summary>
    public async Task CheckFailedBackupsAsync(CancellationToken cancellationToken)
    {
        var view = cluster.Current.View;
        var failed = results
            .Get(AlertKinds.BackupFailed, "")
            .ToDictionary(c => c.Target, c => (At: c.Evidence is [{ At: { } at }, ..] ? at : default, Condition: c));
        var latest = view.Tasks.Max(t => t.EndedAt);
        foreach (var task in view.Tasks.Where(t => t.Type == "vzdump" && t.EndedAt is not null).OrderBy(t => t.EndedAt))
        {
            var succeeded = task.State is TaskState.Ok or TaskState.Warning;
            var older = failed
                .Where(f => f.Value.At < task.StartedAt && f.Value.Condition.Node == task.Node)
                .Select(f => f.Key)
                .ToList();
            if (succeeded && task.Target.Length > 0)
            {
                failed.Remove($"guest/{task.Target}");
            }

            // An old failure has either been retried or is covered by the backup age alert.
            if (
                succeeded
                    ? task.Target.Length > 0 || older.Count == 0
                    : latest - task.EndedAt > FailedBackupJobTracker.MaxAge
            )
            {
                continue;
            }

            // A job with several guests lists them only in its log.
            var log = await ReadBackupLogAsync(task, cancellationToken);
            foreach (var (vmid, reason) in log?.ErrorsByVmid ?? new Dictionary<int, string?>())
            {
                if (reason is not null)
                {
                    AddFailure(task, vmid, reason);
                }
                else if (older.Contains($"guest/{vmid}"))
                {
                    failed.Remove($"guest/{vmid}");
                }
            }

            // If neither the log nor a storage gives an answer, assume that a job with such a long log is the one that
            // failed before.
            if (succeeded && log is { IsComplete: false })
            {
                foreach (var old in older.Where(o => GetNewestBackupTime(o) is null))
                {
                    failed.Remove(old);
                }
            }

            if (
                int.TryParse(task.Target, NumberStyles.None, CultureInfo.InvariantCulture, out var taskVmid)
                && log?.ErrorsByVmid.GetValueOrDefault(taskVmid) is null
            )
            {
                AddFailure(task, taskVmid, task.ExitStatus ?? "no exit status");
            }
        }

        if (_jobs is null && view.Tasks.Any(t => t is { Type: "vzdump", Target: "", State: TaskState.Failed }))
        {
            await ReadBackupJobsAsync(cancellationToken);
        }

        // A job can fail before it reaches any guest, and its log may be unreadable. The alert is then for the node.
        results.Set(
            AlertKinds.BackupFailed,
            CheckResults.JobsScope,
            await _failedJobs.CheckAsync(view, _jobs ?? [], task => ReadBackupLogAsync(task, cancellationToken))
        );
        foreach (
            var staleUpid in _logs
                .Keys.Where(u => view.Tasks.All(t => t.Upid != u) && !_failedJobs.Contains(u))
                .ToList()
        )
        {
            _logs.Remove(staleUpid);
        }

        results.Set(
            AlertKinds.BackupFailed,
            "",
            failed
                .Where(f =>
                    !(GetNewestBackupTime(f.Key) > f.Value.At) && FindGuest(ParseVmid(f.Key)) is { Missing: false }
                )
                .Select(f => f.Value.Condition)
        );

        void AddFailure(TaskView task, int vmid, string reason)
        {
            if (FindGuest(vmid) is not { } guest)
            {
                return;
            }

            var name = string.Create(CultureInfo.InvariantCulture, $"{guest.Name} ({vmid})");
            List<Evidence> evidence = [new("backup", reason, "OK", task.StartedAt), new("task", task.Upid)];
            var storage = _logs.GetValueOrDefault(task.Upid)?.Command?.Storage
                ?? VzdumpCommand.FindStorageInError(reason);
            if (storage is not null)
            {
                evidence.Add(new("storage", storage));
            }

            failed[$"guest/{vmid}"] = (
                task.StartedAt,
                new(
                    AlertKinds.BackupFailed,
                    $"guest/{vmid}",
                    guest.Node,
                    name,
                    AlertSeverity.Warning,
                    $"The backup of {name} failed: {reason}",
                    evidence
                )
            );
        }

        GuestView? FindGuest(int vmid) => ClusterSnapshot.Find(view.Guests, g => g.Vmid.CompareTo(vmid));

        static int ParseVmid(string target) => int.Parse(target["guest/".Length..], CultureInfo.InvariantCulture);

        DateTimeOffset? GetNewestBackupTime(string target) =>
            cluster.Current.Guest(ParseVmid(target)) is { } guest
            && _backups?.GetRestorableTimes(guest) is [var newest, ..]
                ? newest
                : null;
    }

    private void CheckBackups(BackupInventory backups, MonitorSettings settings)
    {
        var earlier = results
            .All.Where(c => c.Kind is AlertKinds.BackupOverdue or AlertKinds.BackupVerification)
            .ToLookup(c => c.Target);
        var storages = cluster.Current.View.Storages.Where(s => !s.Missing).Select(s => s.Name).ToHashSet();
        var visibleJobs = (_jobs ?? []).Where(job => job.Storage is null || storages.Contains(job.Storage)).ToList();
        List<AlertCondition> conditions = [];
        foreach (var guest in cluster.Current.View.Guests.Where(g => !g.Template && !g.Missing))
        {
            var target = $"guest/{guest.Vmid}";
            var unread = backups.GetUnreadableStorages(guest);
            var threshold = settings.GetThreshold(Measure.BackupAge, cluster.Key, target);
            var jobs = visibleJobs.FindAll(job => job.Covers(guest) && backups.CanSee(guest, job.Storage));
            if (
                BackupAgeCheck.Check(guest, backups.GetRestorableTimes(guest), jobs, time.GetUtcNow(), threshold) is
                { } overdue
            )
            {
                conditions.Add(
                    unread.Count == 0
                        ? overdue
                        : overdue with
                        {
                            Evidence = [.. overdue.Evidence, new("could not be checked", string.Join(", ", unread))],
                        }
                );
            }

            if (BackupConditions.CheckVerification(guest, backups) is { } damaged)
            {
                conditions.Add(damaged);
            }

            // The backups that caused an alert may be on a storage that has not been read since the server started.
            if (unread.Count > 0 && !backups.GetBackups(guest).Any())
            {
                conditions.AddRange(earlier[target]);
            }
        }

        results.Set(AlertKinds.BackupOverdue, "", conditions.Where(c => c.Kind is AlertKinds.BackupOverdue));
        results.Set(AlertKinds.BackupVerification, "", conditions.Where(c => c.Kind is AlertKinds.BackupVerification));
    }

    private async Task ReadBackupJobsAsync(CancellationToken cancellationToken) =>
        _jobs = await healthData.GetBackupJobsAsync(cluster, cancellationToken) ?? _jobs;

    private async Task<BackupLog?> ReadBackupLogAsync(TaskView task, CancellationToken cancellationToken)
    {
        if (!_logs.TryGetValue(task.Upid, out var log))
        {
            await pause(cancellationToken);
            if (await healthData.GetBackupLogAsync(cluster, task.Upid, cancellationToken) is { } read)
            {
                _logs[task.Upid] = log = read;
            }
        }

        return log;
    }
}
