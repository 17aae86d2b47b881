using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>The errors of a failed task. For a backup job, only the part of the log about one guest is used.</summary>
/// <param name="Task">The failed task.</param>
/// <param name="Vmid">The affected guest; null if a backup job failed as a whole.</param>
/// <param name="Error">The error that ended the task or the guest's backup.</param>
/// <param name="Lines">The log lines that report errors, including <paramref name="Error"/>.</param>
internal sealed partial record TaskFailure(TaskFacts Task, int? Vmid, string Error, IReadOnlyList<string> Lines)
{
    private const int MaxLines = 50;

    /// <summary>The task's log, or the part of a backup job's log that is about the guest.</summary>
    public IReadOnlyList<string> Log { get; private init; } = [];

    /// <summary>What the catalog says about <see cref="Log"/>.</summary>
    public ErrorExplanation? Explanation { get; init; }

    /// <summary>What the catalog says about a later task that failed only because this one had.</summary>
    public ErrorExplanation? Consequence { get; init; }

    public string? DecisiveLine => Explanation is null ? null : Log[Explanation.LineIndex];

    public string? BackupStorage { get; private init; }

    /// <summary>The log line that names the backup's archive.</summary>
    public string? Archive { get; private init; }

    /// <summary>Whether the error is the kind that a full, lost or failing storage produces.</summary>
    public bool IsIoError => IoError().IsMatch(Error) && !NotStorageError().IsMatch(Error);

    /// <summary>Returns one failure per guest whose backup failed, or else one for the whole task.</summary>
    public static List<TaskFailure> FromTask(TaskFacts task)
    {
        var storage = task.Log.Select(line => StorageOption().Match(line)).FirstOrDefault(match => match.Success);
        var failures = new List<TaskFailure>();
        var section = new List<string>();
        foreach (var line in task.Log)
        {
            if (line.StartsWith("INFO: Starting Backup of ", StringComparison.Ordinal))
            {
                section.Clear();
            }

            section.Add(line);
            if (GuestFailed().Match(line) is { Success: true } match)
            {
                var vmid = int.Parse(match.Groups["vmid"].Value, CultureInfo.InvariantCulture);
                failures.Add(Create(vmid, match.Groups["error"].Value));
                section.Clear();
            }
            else if (line.StartsWith("INFO: Finished Backup of ", StringComparison.Ordinal))
            {
                section.Clear();
            }
        }

        if (failures.Count == 0)
        {
            var ending = task.IsReplication ? task.Status : $"TASK ERROR: {task.Status}";
            section.AddRange((ending ?? "").Split('\n').Except(section).ToList());
            failures.Add(Create(task.Vmid, task.Status ?? ""));
        }

        return failures;

        TaskFailure Create(int? vmid, string error) =>
            new(task, vmid, error, [.. section.Where(IsErrorLine).Distinct().TakeLast(MaxLines)])
            {
                Log = [.. section],
                BackupStorage = storage?.Groups["storage"].Value,
                Archive = section.Find(line => line.StartsWith("INFO: creating ", StringComparison.Ordinal)),
            };
    }

    public string? FindLine(Func<LogTags, bool> predicate) =>
        Lines.FirstOrDefault(line => predicate(LogTagger.Tag(line)));

    /// <summary>Whether the catalog found the root cause in a line of another kind.</summary>
    public bool HasOtherRootCause(Func<LogTags, bool> isExpectedLine) =>
        Explanation.IsRootCause() && !isExpectedLine(LogTagger.Tag(DecisiveLine!));

    public DiagnosisEvidence Quote(string line) =>
        new($"{(Task.IsReplication ? "replication" : "task")} log on {Task.Node}", line, Task.EndedAt);

    /// <summary>vzdump logs the error output of tar, zstd and the PBS client as INFO.</summary>
    private static bool IsErrorLine(string line) =>
        line.StartsWith("INFO:", StringComparison.Ordinal)
            ? ErrorWord().IsMatch(line) && !line.StartsWith("INFO: starting new", StringComparison.Ordinal)
            : line.Trim().Length > 0 && !line.TrimStart().StartsWith("WARN", StringComparison.Ordinal);

    [GeneratedRegex(@"^ERROR: Backup of (?:VM|CT) (?<vmid>[0-9]{1,9}) failed - (?<error>.*)")]
    private static partial Regex GuestFailed();

    [GeneratedRegex(@"^INFO: starting new backup job: .*--storage '?(?<storage>[\w.-]+)")]
    private static partial Regex StorageOption();

    [GeneratedRegex(@"error|fail|cannot|can't|unable|no space|killed", RegexOptions.IgnoreCase)]
    private static partial Regex ErrorWord();

    [GeneratedRegex(
        @"broken pipe|input/output|I/O error|(?:write|read) (?:data )?(?:error|failed)|err -(?:5|61|125)\b|read-only file"
            + @"|timeout|timed out|superblock|lvcreate|lvchange|activat|pipelined request|connection (?:reset|closed)"
            + @"|command '.*(?:tar|rsync|mount|zfs|proxmox-backup-client) |startup for container",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex IoError();

    [GeneratedRegex(@"guest-|fsfreeze|hook|can't lock|global lock|cfs-lock", RegexOptions.IgnoreCase)]
    private static partial Regex NotStorageError();
}
