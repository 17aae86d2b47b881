using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>The errors of a failed task. For a backup job, only the part of the log about one guest is used.</summary>
/// <param name="Task">The failed task.</param>
/// <param name="Vmid">The affected guest; null if a backup job failed as a whole.</param>
/// <param name="Error">The error that ended the task or the guest's backup.</param>
/// <param name="Lines">The log lines that report errors, including <paramref name="Error"/>.</param>
internal sealed partial record TaskFailure(TaskFacts Task, int? Vmid, string Error, IReadOnlyList<string> Lines)
{
    private const int MaxLines = 50;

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
            section.Add($"TASK ERROR: {task.Status}");
            failures.Add(Create(task.Vmid, task.Status ?? ""));
        }

        return failures;

        TaskFailure Create(int? vmid, string error) =>
            new(task, vmid, error, [.. section.Where(IsErrorLine).Distinct().TakeLast(MaxLines)])
            {
                BackupStorage = storage?.Groups["storage"].Value,
                Archive = section.Find(line => line.StartsWith("INFO: creating ", StringComparison.Ordinal)),
            };
    }

    public string? FindLine(Regex pattern) => Lines.FirstOrDefault(pattern.IsMatch);

    public DiagnosisEvidence Quote(string line) =>
        new($"log of the {Task.Type} task on {Task.Node}", line, Task.EndedAt);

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
