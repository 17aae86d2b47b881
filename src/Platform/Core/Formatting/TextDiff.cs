using DiffPlex.Chunkers;
using DiffPlex.DiffBuilder;
using DiffPlex.DiffBuilder.Model;

namespace Jarvis.Platform.Core;

/// <summary>The line-by-line difference between two texts.</summary>
/// <param name="Hunks">The changed lines, each group with up to three lines of context on either side.</param>
/// <param name="Added">The number of added lines.</param>
/// <param name="Removed">The number of removed lines.</param>
/// <param name="TooLarge">True if the texts differ but are too large to compare. There are no hunks then.</param>
public sealed record TextDiff(
    IReadOnlyList<DiffHunk> Hunks,
    [Unit(UnitKind.Count)] int Added,
    [Unit(UnitKind.Count)] int Removed,
    bool TooLarge
)
{
    // The comparison takes quadratic time in the worst case.
    [Limit("Lines of a file whose versions are compared")]
    internal const int MaxLines = 5_000;
    internal const int MaxLength = 1_000_000;
    private const int ContextLines = 3;

    /// <summary>Compares two texts. Null is an empty text. Line endings are ignored; other whitespace is not.</summary>
    public static TextDiff Create(string? before, string? after)
    {
        var oldText = Normalize(before);
        var newText = Normalize(after);
        if (oldText == newText)
        {
            return new([], 0, 0, TooLarge: false);
        }

        if (IsTooLarge(oldText) || IsTooLarge(newText))
        {
            return new([], 0, 0, TooLarge: true);
        }

        return FromLines(oldText is "" ? [] : oldText.Split('\n'), newText is "" ? [] : newText.Split('\n'));
    }

    /// <summary>Compares two lists of lines exactly. The caller limits their size.</summary>
    internal static TextDiff FromLines(IEnumerable<string> before, IEnumerable<string> after)
    {
        var lines = CompareLines(before, after);
        return new(
            GroupIntoHunks(lines),
            lines.Count(line => line.Kind == DiffLineKind.Added),
            lines.Count(line => line.Kind == DiffLineKind.Removed),
            TooLarge: false
        );
    }

    private static string Normalize(string? text)
    {
        var normalized = (text ?? "").ReplaceLineEndings("\n");
        return normalized.EndsWith('\n') ? normalized[..^1] : normalized;
    }

    private static bool IsTooLarge(string text) => text.Length > MaxLength || text.AsSpan().Count('\n') >= MaxLines;

    /// <summary>Returns every line of both lists, in order. Only a line feed separates lines, so none may contain one.</summary>
    internal static List<DiffLine> CompareLines(IEnumerable<string> before, IEnumerable<string> after)
    {
        var oldText = string.Concat(before.Select(line => $"{line}\n"));
        var newText = string.Concat(after.Select(line => $"{line}\n"));
        var chunker = new CustomFunctionChunker(text => text.Split('\n')[..^1]);
        List<DiffLine> lines = [];
        var oldNumber = 0;
        var newNumber = 0;
        foreach (
            var piece in InlineDiffBuilder
                .Diff(oldText, newText, ignoreWhiteSpace: false, ignoreCase: false, chunker)
                .Lines
        )
        {
            lines.Add(
                piece.Type switch
                {
                    ChangeType.Inserted => new DiffLine(DiffLineKind.Added, null, ++newNumber, piece.Text),
                    ChangeType.Deleted => new DiffLine(DiffLineKind.Removed, ++oldNumber, null, piece.Text),
                    _ => new DiffLine(DiffLineKind.Unchanged, ++oldNumber, ++newNumber, piece.Text),
                }
            );
        }

        return lines;
    }

    private static List<DiffHunk> GroupIntoHunks(List<DiffLine> lines)
    {
        List<(int Start, int End)> ranges = [];
        for (var index = 0; index < lines.Count; index++)
        {
            if (lines[index].Kind == DiffLineKind.Unchanged)
            {
                continue;
            }

            var start = Math.Max(0, index - ContextLines);
            var end = Math.Min(lines.Count, index + ContextLines + 1);
            if (ranges.Count > 0 && start <= ranges[^1].End)
            {
                ranges[^1] = (ranges[^1].Start, end);
            }
            else
            {
                ranges.Add((start, end));
            }
        }

        return [.. ranges.Select(range => new DiffHunk(lines[range.Start..range.End]))];
    }
}

/// <summary>Consecutive lines of a diff.</summary>
public sealed record DiffHunk(IReadOnlyList<DiffLine> Lines);

/// <summary>A line of a diff, with its 1-based number in each text that contains it.</summary>
public sealed record DiffLine(
    DiffLineKind Kind,
    [Unit(UnitKind.Identifier)] int? OldNumber,
    [Unit(UnitKind.Identifier)] int? NewNumber,
    string Text
);

public enum DiffLineKind
{
    Unchanged,
    Added,
    Removed,
}
