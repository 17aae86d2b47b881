using System.Globalization;
using Jarvis.Server.Backups.Alerts;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>An attempt to back up a guest. <c>Error</c> is null if it succeeded.</summary>
internal sealed record BackupAttempt(DateTimeOffset StartedAt, string? Upid, string? Error);

/// <summary>Attributes a cluster's recent backup tasks to guests.</summary>
internal sealed class BackupAttempts(ClusterView view, BackupStatus status, IReadOnlyList<Alert> alerts)
{
    private const string NoExitStatus = "no exit status";

    private readonly ILookup<string, TaskView> _tasksByTarget = view
        .Tasks.Where(task => task.Type == "vzdump")
        .ToLookup(task => task.Target, StringComparer.Ordinal);

    // Proxmox lists only the latest tasks, so an older failure is known from its alert alone.
    private readonly ILookup<string, Alert> _alertsByTarget = alerts
        .Where(alert => alert.Cluster == view.Key && alert.Kind is AlertKinds.BackupFailed)
        .ToLookup(alert => alert.Target, StringComparer.Ordinal);

    /// <summary>Replaces the exit status of a job with several guests, because it can name any of them.</summary>
    public bool HideJobErrors { get; init; }

    /// <summary>Returns the task that is backing up the guest now, if any.</summary>
    public TaskView? FindRunning(GuestView guest)
    {
        // A job with several guests has no target, and locks one guest at a time.
        var jobs = _tasksByTarget[""].Where(task => guest.Lock == "backup" && task.Node == guest.Node);
        return GetOwnTasks(guest).Concat(jobs).FirstOrDefault(task => task.State is TaskState.Running);
    }

    /// <summary>Returns the latest finished attempt that is known, if any.</summary>
    public BackupAttempt? FindLatest(GuestView guest) =>
        GetOwnTasks(guest)
            .Where(task => task.State is not TaskState.Running)
            .Select(task => FromOwnTask(task, guest))
            .Concat(_tasksByTarget[""].Select(task => FromJob(task, guest)))
            .Concat(_alertsByTarget[guest.Ref].Select(FromAlert))
            .OfType<BackupAttempt>()
            .MaxBy(attempt => attempt.StartedAt);

    private static BackupAttempt? FromAlert(Alert alert) =>
        alert.GetFacts<FailedBackupFacts>() is { } facts ? new(facts.StartedAt, facts.Upid, facts.Error) : null;

    private IEnumerable<TaskView> GetOwnTasks(GuestView guest) =>
        _tasksByTarget[guest.Vmid.ToString(CultureInfo.InvariantCulture)];

    private BackupAttempt? FromOwnTask(TaskView task, GuestView guest)
    {
        if (task.State is TaskState.Ok or TaskState.Warning)
        {
            return new(task.StartedAt, task.Upid, null);
        }

        // The exit status is usually just "job errors". The log has the cause.
        var cause = status.FailedTaskLogs.GetValueOrDefault(task.Upid)?.ErrorsByVmid.GetValueOrDefault(guest.Vmid);
        return new(task.StartedAt, task.Upid, cause ?? task.ExitStatus ?? NoExitStatus);
    }

    private BackupAttempt? FromJob(TaskView task, GuestView guest)
    {
        if (task.State is not TaskState.Failed)
        {
            return null;
        }

        var log = status.FailedTaskLogs.GetValueOrDefault(task.Upid);
        if (log is not null && log.ErrorsByVmid.TryGetValue(guest.Vmid, out var error))
        {
            return new(task.StartedAt, task.Upid, error);
        }

        if (task.Node != guest.Node)
        {
            return null;
        }

        // The job ended before it reached the guest. If its storage could not be activated, it logged no command line.
        var storage = VzdumpCommand.FindStorageInError(task.ExitStatus);
        var wasSelected = log?.Command?.Selection.Includes(guest)
            ?? (storage is not null && status.Jobs.Any(j => j.Enabled && j.Storage == storage && j.Covers(guest)));
        var cause = HideJobErrors ? "the job ended before it reached this guest" : task.ExitStatus ?? NoExitStatus;
        return wasSelected && log is not { IsComplete: false } ? new(task.StartedAt, task.Upid, cause) : null;
    }
}
