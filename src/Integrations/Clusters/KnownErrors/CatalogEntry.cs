namespace Jarvis.Integrations.Clusters;

internal enum EntryKind
{
    Error,

    /// <summary>A line that only says that something failed.</summary>
    Wrapper,

    /// <summary>A harmless line, which no other entry can match.</summary>
    Noise,
}

/// <summary>A validated entry of the catalog. docs/guide/diagnosis.md describes the fields.</summary>
internal sealed class CatalogEntry
{
    public required string Id { get; init; }

    public required string File { get; init; }

    /// <summary>The line of the pattern in <see cref="File"/>.</summary>
    public required int Line { get; init; }

    public required bool IsCustom { get; init; }

    public required EntryKind Kind { get; init; }

    public required LinePattern Pattern { get; init; }

    public required LinePattern? Requires { get; init; }

    public required IReadOnlyList<string> AppliesTo { get; init; }

    public required int Specificity { get; init; }

    public required string Title { get; init; }

    public required string Cause { get; init; }

    public required string NextStep { get; init; }

    public required ErrorFix? Fix { get; init; }

    /// <summary>Empty if the entry has none.</summary>
    public required string Command { get; init; }

    public required ErrorSeverity? Severity { get; init; }

    public required ErrorCategory? Category { get; init; }

    public required int MinCount { get; init; }

    public required IReadOnlyList<string> CoveredBy { get; init; }

    public required string Sample { get; init; }

    /// <summary>Whether the error only follows from an earlier failed task, which has the cause.</summary>
    public required bool IsConsequence { get; init; }

    public required IReadOnlyList<FactCheck> Checks { get; init; }

    /// <summary>Turns off a custom entry until its file is saved again.</summary>
    public bool IsTooSlow { get; set; }

    public CatalogError CreateError(string message) => new(File, Line, $"entry '{Id}': {message}");
}

/// <summary>A more exact cause and next step, for when one of the facts that the diagnosis has read matches.</summary>
internal sealed record FactCheck(LinePattern Fact, string Cause, string NextStep, string Sample);

/// <summary>The usable entries of one or more files, and why the others are not usable.</summary>
internal sealed record CatalogContent(IReadOnlyList<CatalogEntry> Entries, IReadOnlyList<CatalogError> Errors)
{
    public static CatalogContent Empty { get; } = new([], []);
}

/// <summary>An error in a catalog file. <c>Line</c> is null if it concerns the whole file.</summary>
internal sealed record CatalogError(string File, int? Line, string Message)
{
    private const int MaxListed = 5;

    public static string Summarize(IReadOnlyList<CatalogError> errors) =>
        string.Join(' ', errors.Take(MaxListed))
        + (errors.Count > MaxListed ? $" jarvis doctor lists {errors.Count - MaxListed} more." : "");

    public override string ToString() => Line is null ? $"{File}: {Message}" : $"{File}, line {Line}: {Message}";
}
