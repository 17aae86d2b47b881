using System.Buffers;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>Matches one log against the entries that apply to it.</summary>
internal sealed partial class LogScan
{
    private const int EntriesPerFilter = 16;
    private const int MinFilteredLines = 200;
    private const int MaxComparedLines = 500;
    private const int MaxFurtherCauses = 3;

    private readonly PatternMatcher _matcher = new();
    private readonly ILookup<EntryKind, CatalogEntry> _entries;
    private readonly IReadOnlyList<string> _originalLines;
    private readonly string[] _lines;
    private readonly bool?[] _isNoise;

    public LogScan(IEnumerable<CatalogEntry> entries, string type, IReadOnlyList<string> lines)
    {
        var scopes = LogScopes.FromTaskType(type);
        _entries = entries.Where(entry => entry.AppliesTo.Any(scopes.Contains)).ToLookup(entry => entry.Kind);
        _originalLines = lines;
        _lines = [.. lines.Select(LogText.Normalize)];
        _isNoise = new bool?[_lines.Length];
        if (type is LogScopes.Journal)
        {
            _lines = Array.ConvertAll(_lines, LogText.RemoveJournalPrefix);
        }
        else
        {
            BlankFinishedBackups();
        }
    }

    /// <summary>Returns one explanation per matching entry, the most specific first.</summary>
    public List<ErrorExplanation> FindMatches() =>
        [
            .. _entries[EntryKind.Error]
                .Chunk(EntriesPerFilter)
                .SelectMany(ExplainAll)
                .OfType<ErrorExplanation>()
                .OrderByDescending(explanation => explanation.Specificity)
                .ThenBy(explanation => explanation.LineIndex),
        ];

    /// <summary>Returns the other causes among the lines of a match, such as a second disk with the same error.</summary>
    public IEnumerable<ErrorExplanation> FindFurtherCauses(ErrorExplanation match)
    {
        var entry = _entries[EntryKind.Error].First(e => e.Id == match.Id);
        if (!EntryTemplates.FindNames(entry.Cause).Any())
        {
            return [];
        }

        return Enumerable
            .Range(match.LineIndex + 1, match.LastLineIndex - match.LineIndex)
            .Select(index => Explain(entry, [index]))
            .OfType<ErrorExplanation>()
            .Take(MaxComparedLines)
            .Where(other => other.Cause != match.Cause)
            .GroupBy(other => other.Cause)
            .Take(MaxFurtherCauses)
            .Select(lines => lines.First() with { Count = lines.Count() });
    }

    /// <summary>Returns the first line that reports an error, preferably one that says more than "it failed".</summary>
    public ErrorExplanation? FindUnusualLine()
    {
        int? firstWrapper = null;
        for (var index = 0; index < _lines.Length; index++)
        {
            if (Matches(EntryKind.Wrapper, index))
            {
                firstWrapper ??= index;
            }
            else if (LooksLikeError(index) && !IsNoise(index))
            {
                return Quote(index);
            }
        }

        // A status error is a single line, whatever its words.
        var fallback = firstWrapper ?? (_lines is [{ Length: > 0 }] && !IsNoise(0) ? 0 : null);
        return fallback is null ? null : Quote(fallback.Value);
    }

    /// <summary>Returns the lines that report an error and match no entry of any kind.</summary>
    public List<string> FindUnknownErrors() =>
        [
            .. Enumerable
                .Range(0, _lines.Length)
                .Where(index => LooksLikeError(index) && !Enum.GetValues<EntryKind>().Any(kind => Matches(kind, index)))
                .Select(index => _lines[index]),
        ];

    /// <summary>Whether a line matches a known error or has the words of one, and is not known to be harmless.</summary>
    public bool IsError(int index) => (LooksLikeError(index) || Matches(EntryKind.Error, index)) && !IsNoise(index);

    public bool IsNoise(int index) => _isNoise[index] ??= Matches(EntryKind.Noise, index);

    private bool LooksLikeError(int index) =>
        ErrorWord().IsMatch(_lines[index]) && !NotAnError().IsMatch(_lines[index]);

    private bool Matches(EntryKind kind, int index) =>
        _entries[kind].Any(entry => _matcher.Match(entry, entry.Pattern, _lines[index]) is not null);

    private ErrorExplanation Quote(int index) =>
        new(null, null, null, null, LogText.Show(_originalLines[index]), Count: 1, Specificity: 0)
        {
            LineIndex = index,
            LastLineIndex = index,
        };

    /// <summary>One search for the literals of several entries rules out most lines of a long log.</summary>
    private IEnumerable<ErrorExplanation?> ExplainAll(CatalogEntry[] entries)
    {
        int[] all = [.. Enumerable.Range(0, _lines.Length)];
        var candidates = all;
        if (_lines.Length >= MinFilteredLines)
        {
            string[] literals = [.. entries.SelectMany(entry => entry.Pattern.Literals)];
            var filter = SearchValues.Create(literals, StringComparison.OrdinalIgnoreCase);
            candidates = Array.FindAll(all, index => _lines[index].AsSpan().ContainsAny(filter));
        }

        return entries.Select(entry => Explain(entry, entry.Pattern.Literals.Count == 0 ? all : candidates));
    }

    private ErrorExplanation? Explain(CatalogEntry entry, int[] candidates)
    {
        var templates = new EntryTemplates();
        var (count, first, last) = (0, 0, 0);
        foreach (var index in candidates)
        {
            if (_matcher.Match(entry, entry.Pattern, _lines[index]) is not { } match || IsNoise(index))
            {
                continue;
            }

            last = index;
            if (count++ == 0)
            {
                first = index;
                templates.AddCaptures(match, _lines[index]);
            }
        }

        if (count == 0 || !HasRequiredLine(entry, templates))
        {
            return null;
        }

        return new(
            entry.Id,
            templates.Fill(entry.Title),
            templates.Fill(entry.Cause),
            templates.Fill(entry.NextStep),
            LogText.Show(_originalLines[first]),
            count,
            entry.Specificity,
            entry.Severity,
            templates.Fill(entry.Fix)
        )
        {
            CauseKey = string.Join('/', templates.GetValues(entry.Cause).Prepend(entry.Id)),
            Command = templates.FillCommand(entry.Command),
            LineIndex = first,
            LastLineIndex = last,
            MinCount = entry.MinCount,
            CoveredBy = entry.CoveredBy,
            Category = entry.Category,
            IsConsequence = entry.IsConsequence,
            HasChecks = entry.Checks.Count > 0,
        };
    }

    private bool HasRequiredLine(CatalogEntry entry, EntryTemplates templates)
    {
        if (entry.Requires is null)
        {
            return true;
        }

        foreach (var line in _lines)
        {
            if (_matcher.Match(entry, entry.Requires, line) is { } match)
            {
                templates.AddCaptures(match, line);
                return true;
            }
        }

        return false;
    }

    /// <summary>A backup job has one log for all guests. The part of a guest that was backed up explains no failure.</summary>
    private void BlankFinishedBackups()
    {
        var start = 0;
        for (var index = 0; index < _lines.Length; index++)
        {
            if (_lines[index].StartsWith("INFO: Starting Backup of ", StringComparison.Ordinal))
            {
                start = index;
            }
            else if (_lines[index].StartsWith("INFO: Finished Backup of ", StringComparison.Ordinal))
            {
                Array.Fill(_lines, "", start, index - start + 1);
            }
        }
    }

    [GeneratedRegex(
        @"error|\bfail|\bcannot\b|\bcan't\b|\bunable\b|\bcould ?n[o']t\b|\bdenied\b|\brefused\b|\bno such\b|\bnot found\b"
            + @"|\bdoes not\b|\btimed out\b|\bunsupported\b|\binvalid\b|\bfatal\b|\bsegfault\b|\bno space\b|^kvm: |^E: ",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex ErrorWord();

    /// <summary>Warnings, and the command line of a backup job, which can have "failure" as an option's value.</summary>
    [GeneratedRegex(@"^\W*warn|^kvm: .*warning:|^INFO: starting new backup job", RegexOptions.IgnoreCase)]
    private static partial Regex NotAnError();
}
