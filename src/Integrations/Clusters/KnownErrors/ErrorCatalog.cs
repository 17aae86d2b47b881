using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Explains task logs and journals with the built-in entries and those in the user's file.</summary>
internal sealed class ErrorCatalog(UserEntryFile? userFile = null)
{
    private const string ResourcePrefix = "known-errors/";
    private static readonly Lazy<CatalogContent> BuiltInContent = new(ReadBuiltIn);
    private static readonly Lazy<CatalogEntry[]> Categorized = new(() =>
        [.. BuiltIn.Entries.Where(entry => entry.Category is not null)]
    );

    public static CatalogContent BuiltIn => BuiltInContent.Value;

    /// <summary>Returns the matches among the built-in entries that have a category, the most specific first.</summary>
    public static IReadOnlyList<ErrorExplanation> Categorize(string taskType, IReadOnlyList<string> lines) =>
        new LogScan(Categorized.Value, taskType, lines).FindMatches();

    /// <summary>
    /// Returns the most specific match in the log. Without a match, the result has only the first unusual line. Null if
    /// there is none either.
    /// </summary>
    /// <param name="taskType">A Proxmox task type, "replication" or "storage".</param>
    /// <param name="lines">The log, including its <c>TASK ERROR</c> line.</param>
    public ErrorExplanation? ExplainTask(string taskType, IReadOnlyList<string> lines)
    {
        var scan = new LogScan(GetEntries(), taskType, lines);
        return scan.FindMatches().FirstOrDefault() ?? scan.FindUnusualLine();
    }

    /// <summary>Replaces an entry's guesses with the cause of its first check that one of the facts matches.</summary>
    public ErrorExplanation Check(ErrorExplanation explanation, IReadOnlyList<string> facts)
    {
        if (!explanation.HasChecks || GetEntries().FirstOrDefault(e => e.Id == explanation.Id) is not { } entry)
        {
            return explanation;
        }

        var matcher = new PatternMatcher();
        var confirmed =
            from check in entry.Checks
            from fact in facts
            let match = matcher.Match(entry, check.Fact, fact)
            where match is not null
            select (Check: check, Fact: fact, Match: match);
        if (confirmed.FirstOrDefault() is not { Check: not null } first)
        {
            return explanation;
        }

        var templates = new EntryTemplates();
        templates.AddCaptures(first.Match, first.Fact);
        var line = LogText.Normalize(explanation.Line);
        if (matcher.Match(entry, entry.Pattern, line) is { } original)
        {
            templates.AddCaptures(original, line);
        }

        return explanation with
        {
            Cause = templates.Fill(first.Check.Cause),
            NextStep = templates.Fill(first.Check.NextStep),
            Fact = LogText.Show(first.Fact),
        };
    }

    /// <summary>Returns one explanation per matching entry, the most specific first.</summary>
    public IReadOnlyList<ErrorExplanation> ScanJournal(IEnumerable<string> lines) =>
        new LogScan(GetEntries(), LogScopes.Journal, [.. lines]).FindMatches();

    /// <summary>Returns the matches that have a severity, one for each disk, adapter or process that they name.</summary>
    public IReadOnlyList<ErrorExplanation> FindSeriousErrors(IEnumerable<string> journalLines)
    {
        var scan = new LogScan(GetEntries(), LogScopes.Journal, [.. journalLines]);
        var matches = scan.FindMatches().FindAll(match => match.Severity is not null);
        return [.. matches, .. matches.SelectMany(scan.FindFurtherCauses)];
    }

    /// <summary>Returns the journal lines that report an error and match no entry, without their time and host.</summary>
    public IReadOnlyList<string> FindUnknownErrors(IEnumerable<string> journalLines) =>
        new LogScan(GetEntries(), LogScopes.Journal, [.. journalLines]).FindUnknownErrors();

    /// <summary>Returns for each line whether it reports a known or an unknown error.</summary>
    public IEnumerable<bool> FindErrorLines(IReadOnlyList<string> journalLines) =>
        Enumerable
            .Range(0, journalLines.Count)
            .Select(new LogScan(GetEntries(), LogScopes.Journal, journalLines).IsError);

    /// <summary>Returns the lines that are not noise.</summary>
    public IReadOnlyList<string> RemoveNoise(IReadOnlyList<string> journalLines)
    {
        var scan = new LogScan(GetEntries(), LogScopes.Journal, journalLines);
        return [.. journalLines.Where((_, index) => !scan.IsNoise(index))];
    }

    /// <summary>Tests a single line. <see cref="RemoveNoise"/> is faster for many, and limits their total time.</summary>
    public bool IsNoise(string journalLine) => RemoveNoise([journalLine]).Count == 0;

    public CatalogContent ReadUserEntries() => userFile?.Read() ?? CatalogContent.Empty;

    /// <summary>Returns what is wrong in the user's file, including patterns that turned out to be too slow.</summary>
    public IReadOnlyList<CatalogError> GetUserErrors(ToolCatalogue tools)
    {
        var content = ReadUserEntries();
        var slow = content.Entries.Where(e => e.IsTooSlow).Select(e => e.CreateError(PatternMatcher.TooSlowMessage));
        var fixes = content.Entries.Select(entry => FixValidator.Check(entry, tools)).OfType<CatalogError>();
        return [.. content.Errors.Concat(slow).Concat(fixes).OrderBy(error => error.Line)];
    }

    private static CatalogContent ReadBuiltIn()
    {
        var assembly = typeof(ErrorCatalog).Assembly;
        var files = new List<CatalogContent>();
        foreach (var name in assembly.GetManifestResourceNames().Order(StringComparer.Ordinal))
        {
            if (name.StartsWith(ResourcePrefix, StringComparison.Ordinal))
            {
                using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
                files.Add(CatalogReader.Read(name, reader.ReadToEnd(), isCustom: false));
            }
        }

        return new([.. files.SelectMany(file => file.Entries)], [.. files.SelectMany(file => file.Errors)]);
    }

    /// <summary>A custom entry replaces the built-in one with its ID, and wins a tie.</summary>
    private IEnumerable<CatalogEntry> GetEntries()
    {
        var custom = ReadUserEntries().Entries;
        return custom.Count == 0 ? BuiltIn.Entries : custom.UnionBy(BuiltIn.Entries, entry => entry.Id);
    }
}
