using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>A finished backup task. <c>Log</c> is null if it has not been read.</summary>
internal sealed record BackupRun(TaskView Task, BackupLog? Log)
{
    public bool Succeeded => Task.State is TaskState.Ok or TaskState.Warning;

    /// <summary>A stopped task can also end with "job errors" or without a status, so the log is checked too.</summary>
    public bool WasCancelled =>
        !Succeeded && (Log is { WasInterrupted: true } || BackupErrors.IsInterruption(Task.ExitStatus));

    /// <summary>Null for a task with several guests, which lists them only in its log.</summary>
    public int? Vmid =>
        int.TryParse(Task.Target, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;

    public string? Storage => Log?.Command?.Storage ?? VzdumpCommand.FindStorageInError(Task.ExitStatus);

    public string Error =>
        Task is { State: TaskState.Failed, ExitStatus: { } status } ? status : "the task ended without a result";
}
