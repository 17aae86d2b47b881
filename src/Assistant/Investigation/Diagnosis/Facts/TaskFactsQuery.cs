using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads the tasks and failing replication jobs for one diagnosis, with the logs that the symptom needs.</summary>
/// <param name="reader">Runs the reads.</param>
/// <param name="symptom">The symptom that was asked about.</param>
/// <param name="node">The target's node, or null for all nodes.</param>
/// <param name="vmid">The guest, if it is the target.</param>
/// <param name="until">Later tasks are not of interest.</param>
internal sealed class TaskFactsQuery(FactReader reader, Symptom symptom, string? node, int? vmid, DateTimeOffset until)
{
    [Limit("Nodes whose failed tasks a diagnosis searches")]
    public const int MaxNodes = 16;

    [Limit("Period in which a diagnosis searches for failed tasks")]
    public static readonly TimeSpan History = TimeSpan.FromDays(7);

    private const int MaxTasks = 200;

    [Limit("Logs of failed tasks that a diagnosis reads")]
    private const int MaxLogs = 5;

    [Limit("Logs of successful tasks that a diagnosis reads")]
    private const int MaxLogsOfSuccesses = 4;

    [Limit("Last lines of a task log that a diagnosis reads")]
    private const int MaxLogLines = 5_000;
    private const int MaxLineLength = 4_000;

    /// <summary>Returns the tasks, and whether every list could be read.</summary>
    public async Task<(List<TaskFacts> Tasks, bool IsComplete)> ReadAsync(CancellationToken cancellationToken)
    {
        var nodes = reader
            .Snapshot.View.Nodes.Where(n => n is { Missing: false, Status: not NodeStatus.Offline })
            .Select(n => n.Name)
            .Where(name => node is null || name == node)
            .Take(MaxNodes)
            .ToList();
        var lists = await Task.WhenAll(
            nodes.SelectMany(name =>
                new[]
                {
                    ReadListAsync(name, errorsOnly: false, cancellationToken),
                    ReadListAsync(name, errorsOnly: true, cancellationToken),
                    ReadReplicationAsync(name, cancellationToken),
                }
            )
        );
        var isComplete = lists.Length > 0 && lists.All(list => list is not null);

        // The snapshot adds the tasks of other nodes, such as an incoming migration, and of lists that were not read.
        var polled = reader
            .Snapshot.View.Tasks.Select(ToFacts)
            .Where(task => task.IsRunning || !isComplete || !nodes.Contains(task.Node));
        var tasks = lists
            .SelectMany(list => list ?? [])
            .Concat(polled)
            .DistinctBy(task => task.Id)
            .Where(task =>
                task.IsReplication ? reader.Cluster.CanSeeGuest(task.Vmid) : reader.Cluster.CanSeeTask(task.Id!)
            )
            .Where(task => !reader.Cluster.IsTaskOfEarlierGuest(task.Id))
            .OrderByDescending(task => task.StartedAt)
            .ToList();
        var withLogs = await Task.WhenAll(
            tasks
                .Where(NeedsLog)
                .DistinctBy(task => task.Vmid is null ? task.Id : $"{task.Type} {task.Vmid} {task.Node}")
                .Take(MaxLogs)
                .Concat(
                    tasks.Where(MayHideError).DistinctBy(task => $"{task.Type} {task.Vmid}").Take(MaxLogsOfSuccesses)
                )
                .Select(task => ReadLogAsync(task, cancellationToken))
        );
        return ([.. withLogs.Concat(tasks).DistinctBy(task => task.Id)], isComplete && reader.Cluster.CanSeeAll());
    }

    private bool NeedsLog(TaskFacts task)
    {
        var isBackupJob = task is { Type: "vzdump", Vmid: null };
        var isRelated = vmid is null || isBackupJob ? node is null || task.Node == node : task.Vmid == vmid;
        if (!isRelated || task.StartedAt > until + FaultLocator.ClockTolerance)
        {
            return false;
        }

        // The log of a running job names the guest that it has locked.
        var wanted = symptom.IsTaskFailure() ? symptom : Symptom.TaskFailed;
        return task.HasFailed ? wanted.Includes(task.Type) : isBackupJob && task.IsRunning;
    }

    /// <summary>A task can log an error, and still end well. For a node, only those with warnings are read.</summary>
    private bool MayHideError(TaskFacts task)
    {
        var isRelated = vmid is null
            ? task.Status is not "OK"
            : task.Vmid == vmid || task is { Type: "vzdump", Vmid: null };
        return isRelated
            && task is { IsRunning: false, HasFailed: false, IsReplication: false }
            && task.Node == node
            && !TaskNames.IsConsole(task.Type)
            && task.StartedAt <= until + FaultLocator.ClockTolerance
            && (task.IsStart || task.EndedAt >= until - JournalQuery.History);
    }

    private async Task<IEnumerable<TaskFacts>?> ReadListAsync(
        string nodeName,
        bool errorsOnly,
        CancellationToken cancellationToken
    )
    {
        var filter = new TaskFilter
        {
            Limit = MaxTasks,
            ErrorsOnly = errorsOnly,
            IncludeRunning = !errorsOnly,
            Since = errorsOnly ? until - History : null,
        };
        var tasks = await reader.QueryAsync(
            $"tasks of {nodeName}",
            client => client.GetNodeTasksAsync(nodeName, filter, cancellationToken),
            cancellationToken
        );
        return tasks?.Select(task => new TaskFacts(
            task.Type ?? "",
            task.Node ?? nodeName,
            ParseVmid(task.Type, task.Id),
            task.StartedBy ?? "",
            ToTime(task.StartTime) ?? until
        )
        {
            Id = task.Upid,
            EndedAt = task.IsRunning ? null : ToTime(task.EndTime),
            Status = task.IsRunning ? null : task.Status,
        });
    }

    /// <summary>Replication runs are not tasks in Proxmox. The last run of a failing job is treated as one.</summary>
    private async Task<IEnumerable<TaskFacts>?> ReadReplicationAsync(
        string nodeName,
        CancellationToken cancellationToken
    )
    {
        if (symptom is not (Symptom.ReplicationFailed or Symptom.Unspecified))
        {
            return [];
        }

        var jobs = await reader.QueryAsync(
            $"replication jobs of {nodeName}",
            client => client.GetNodeReplicationNowAsync(nodeName, cancellationToken),
            cancellationToken
        );
        if (jobs is null)
        {
            return symptom is Symptom.ReplicationFailed ? null : [];
        }

        return jobs.Where(job => job.FailCount > 0 || job.Error is { Length: > 0 })
            .Select(job => ToFacts(job, nodeName));
    }

    private async Task<TaskFacts> ReadLogAsync(TaskFacts task, CancellationToken cancellationToken)
    {
        var lines = await reader.QueryAsync(
            task.IsReplication ? $"replication logs of {task.Node}" : $"task logs of {task.Node}",
            async client =>
                Upid.TryParse(task.Id!, out var upid)
                    ? await client.GetTaskLogTailAsync(upid, MaxLogLines, cancellationToken)
                    : await client.GetReplicationLogAsync(task.Node, task.Id!, MaxLogLines, cancellationToken),
            cancellationToken
        );
        var texts = (lines ?? []).Select(line => line.T ?? "");
        return task with { Log = [.. texts.Select(text => ShortText.Cut(text, MaxLineLength))] };
    }

    private TaskFacts ToFacts(ReplicationJob job, string nodeName)
    {
        var at = ToTime(job.LastTry) ?? until;
        return new(TaskFacts.ReplicationType, nodeName, job.Guest, "", at)
        {
            Id = job.Id,
            EndedAt = at,
            Status = job.Error?.Trim() ?? "",
        };
    }

    private static TaskFacts ToFacts(TaskView task) =>
        new(task.Type, task.Node, ParseVmid(task.Type, task.Target), task.User, task.StartedAt)
        {
            Id = task.Upid,
            EndedAt = task.EndedAt,
            Status = task.ExitStatus,
        };

    public static DateTimeOffset? ToTime(long? seconds) =>
        seconds is > 0 and <= TimestampLimits.MaxUnixSeconds ? DateTimeOffset.FromUnixTimeSeconds(seconds.Value) : null;

    /// <summary>The ID of a Ceph task is the number of an OSD.</summary>
    private static int? ParseVmid(string? type, string? id) =>
        type?.StartsWith("ceph", StringComparison.Ordinal) is not true
        && int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            ? vmid
            : null;
}
