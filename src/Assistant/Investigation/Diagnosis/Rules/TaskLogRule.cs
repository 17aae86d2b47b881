using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds a known error in the log of a task that ended well, such as a backup whose freeze timed out.</summary>
internal static class TaskLogRule
{
    public static RuleMatch? Match(FaultCase fault) =>
        (
            from log in ListLogs(fault)
            let error = fault.Catalog.ExplainTask(log.Task.Type, log.Lines)
            where
                error is { Cause: not null, IsConsequence: false }
                && (error.IsSpecific() || log.Task.Status is not "OK")
            select new RuleMatch(
                Causes.KnownError,
                $"{DescribeTask(log.Task)} {error.Cause}",
                error.NextStep ?? "",
                [Quote(log.Task, error.Line)]
            )
            {
                Error = error.Id,
                // What a start has warned of lasts as long as the guest runs.
                At = log.Task.IsStart ? null : log.Task.EndedAt,
                Strength = error.IsRootCause() ? 0 : -5,
            }
        ).FirstOrDefault();

    /// <summary>Such a backup stops and starts its guest without tasks of their own.</summary>
    public static RuleMatch? MatchStopModeBackup(FaultCase fault) =>
        (
            from task in fault.Facts.Tasks
            where fault is { Symptom: Symptom.Stopped or Symptom.Rebooted, Guest.Status: "running" }
            where
                task is { Type: "vzdump", HasFailed: false }
                && task.EndedAt + FaultLocator.ClockTolerance >= fault.Guest!.StartedAt
            where task.Vmid is null || task.Vmid == fault.Guest!.Vmid
            from line in SelectLines(task, fault.Guest!.Vmid)
            where line is "INFO: backup mode: stop"
            select new RuleMatch(
                Causes.RequestedReboot,
                $"{fault.Guest} was stopped for its backup, which runs in stop mode.",
                "Use snapshot mode for the backup, or run it at a quieter time.",
                [Quote(task, line)]
            )
            {
                At = task.StartedAt,
                IsOrdinary = true,
            }
        ).FirstOrDefault();

    public static IEnumerable<DiagnosisEvidence> QuoteWarnings(FaultCase fault) =>
        from log in ListLogs(fault)
        from line in log.Lines.Distinct()
        where
            line.TrimStart().StartsWith("WARN", StringComparison.OrdinalIgnoreCase)
            || line.StartsWith("ERROR", StringComparison.Ordinal)
        select Quote(log.Task, line);

    private static string DescribeTask(TaskFacts task) =>
        $"The task “{TaskNames.Describe(task.Type, "")}” ended {(task.Status is "OK" ? "as OK, but logged an error" : "with warnings")}.";

    private static DiagnosisEvidence Quote(TaskFacts task, string line) =>
        new($"task log on {task.Node}", line, task.EndedAt);

    /// <summary>Returns the logs that can explain the symptom, newest first.</summary>
    private static IEnumerable<(TaskFacts Task, List<string> Lines)> ListLogs(FaultCase fault) =>
        from task in fault.Facts.Tasks
        where
            fault is { Failure: null, StorageName: null }
            && task is { HasFailed: false, IsRunning: false, Log.Count: > 0 }
        where task.Node == fault.Node?.Name && CanExplain(fault, task)
        orderby task.StartedAt descending
        select (task, SelectLines(task, fault.Guest?.Vmid));

    private static bool CanExplain(FaultCase fault, TaskFacts task)
    {
        if (fault.Symptom.IsTaskFailure())
        {
            return fault.Symptom.Includes(task.Type);
        }

        // A restart ends whatever an earlier task has left behind.
        var isOfThisRun = !(task.EndedAt + FaultLocator.ClockTolerance < fault.Guest?.StartedAt);
        return fault.Symptom switch
        {
            Symptom.Unspecified or Symptom.Frozen or Symptom.Unreachable or Symptom.ServiceDown => isOfThisRun,
            Symptom.Slow => isOfThisRun && task.IsStart,
            Symptom.Stopped => task.EndedAt >= fault.From,
            _ => false,
        };
    }

    /// <summary>Returns a task's log, or a backup job's part about the guest, without the lines that report success.</summary>
    private static List<string> SelectLines(TaskFacts task, int? vmid)
    {
        var lines = task.Log.AsEnumerable();
        if (task is { Type: "vzdump", Vmid: null } && vmid is not null)
        {
            lines = lines
                .SkipWhile(line => !line.StartsWith($"INFO: Starting Backup of VM {vmid} ", StringComparison.Ordinal))
                .TakeWhile(line => !IsEndOfBackup(line));
        }

        return [.. lines.Where(line => !IsEndOfBackup(line) && !line.StartsWith("TASK ", StringComparison.Ordinal))];
    }

    private static bool IsEndOfBackup(string line) =>
        line.StartsWith("INFO: Finished Backup of ", StringComparison.Ordinal);
}
