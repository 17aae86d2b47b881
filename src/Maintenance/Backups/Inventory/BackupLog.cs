using System.Collections.ObjectModel;
using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// The result of a backup task for each guest: an error, or null on success. For an extremely long log, only the first
/// guests are included.
/// </summary>
internal sealed record BackupLog(
    IReadOnlyDictionary<int, string?> ErrorsByVmid,
    bool IsComplete,
    VzdumpCommand? Command
)
{
    public const string TaskType = "vzdump";

    /// <summary>The explanation of each guest's failure, from that guest's part of the log.</summary>
    public IReadOnlyDictionary<int, ErrorExplanation?> ExplanationsByVmid { get; init; } =
        ReadOnlyDictionary<int, ErrorExplanation?>.Empty;

    /// <summary>The guest whose backup had begun, but has no result.</summary>
    public int? UnfinishedVmid { get; init; }

    /// <summary>Whether the task received a request to stop.</summary>
    public bool WasInterrupted { get; init; }
}

/// <summary>Builds a <see cref="BackupLog"/> line by line. Stateful: use one instance per log.</summary>
internal sealed partial class BackupLogParser(ErrorCatalog catalog)
{
    private const int MaxSectionLines = 1_000;

    private readonly Queue<string> _section = [];
    private readonly Dictionary<int, ErrorExplanation?> _explanationsByVmid = [];
    private readonly Dictionary<int, string?> _errorsByVmid = [];
    private VzdumpCommand? _command;
    private int? _currentVmid;
    private bool _wasInterrupted;

    public void Add(string line)
    {
        _command ??= VzdumpCommand.Parse(line);
        _wasInterrupted |= line.Contains("ERROR: ", StringComparison.Ordinal) && BackupErrors.IsInterruption(line);
        _section.Enqueue(line);
        if (_section.Count > MaxSectionLines)
        {
            _section.Dequeue();
        }

        var match = GuestLine().Match(line);
        if (!match.Success)
        {
            return;
        }

        var vmid = int.Parse(match.Groups["vmid"].Value, CultureInfo.InvariantCulture);
        _currentVmid = match.Groups["start"].Success ? vmid : null;
        if (_currentVmid is null)
        {
            _errorsByVmid[vmid] = match.Groups["error"].Success ? SelectError(match.Groups["error"].Value) : null;
        }

        if (match.Groups["error"].Success)
        {
            _explanationsByVmid[vmid] = catalog.ExplainTask(BackupLog.TaskType, [.. _section]);
        }

        _section.Clear();
    }

    public BackupLog Build(bool isComplete) =>
        new(_errorsByVmid, isComplete, _command)
        {
            UnfinishedVmid = _currentVmid,
            WasInterrupted = _wasInterrupted,
            ExplanationsByVmid = _explanationsByVmid,
        };

    /// <summary>The compressor reports a full disk. vzdump itself sees only a broken pipe or an exit code.</summary>
    private string SelectError(string error)
    {
        var noSpace = ErrorCatalog
            .Categorize(BackupLog.TaskType, [.. _section])
            .FirstOrDefault(match => match.Category is ErrorCategory.NoSpace);
        var isSymptom = BackupErrors.Classify(error) is null or ErrorCategory.Storage;
        return BackupErrors.Shorten(noSpace is not null && isSymptom ? _section.ElementAt(noSpace.LineIndex) : error);
    }

    [GeneratedRegex(
        @"(?:ERROR: |INFO: Finished |(?<start>INFO: Starting ))Backup of (?:VM|CT) (?<vmid>[0-9]{3,9})(?: failed - (?<error>.*))?"
    )]
    private static partial Regex GuestLine();
}
