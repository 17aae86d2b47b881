namespace Jarvis.Platform.Core;

/// <summary>Counts the edits that turn one string into another. Does not allocate for short strings.</summary>
internal static class EditDistance
{
    private const int MaxStackLength = 128;

    /// <summary>The Levenshtein distance (insertions, deletions and substitutions), ignoring case.</summary>
    public static int IgnoringCase(string a, string b) =>
        Compute(a.ToLowerInvariant(), b.ToLowerInvariant(), Math.Max(a.Length, b.Length), allowTranspositions: false);

    /// <summary>
    /// The distance when swapping two adjacent characters also counts as one edit. A result above
    /// <paramref name="limit"/> means only that the limit is exceeded.
    /// </summary>
    public static int WithTranspositions(ReadOnlySpan<char> a, ReadOnlySpan<char> b, int limit) =>
        Compute(a, b, limit, allowTranspositions: true);

    private static int Compute(ReadOnlySpan<char> a, ReadOnlySpan<char> b, int limit, bool allowTranspositions)
    {
        if (Math.Abs(a.Length - b.Length) > limit)
        {
            return limit + 1;
        }

        var width = b.Length + 1;
        Span<int> rows = width <= MaxStackLength ? stackalloc int[3 * width] : new int[3 * width];
        // Offsets of the current row and the two rows before it.
        var twoRowsBack = 0;
        var previousRow = width;
        var currentRow = 2 * width;
        for (var j = 0; j < width; j++)
        {
            rows[previousRow + j] = j;
        }

        for (var i = 1; i <= a.Length; i++)
        {
            var rowMinimum = rows[currentRow] = i;
            for (var j = 1; j < width; j++)
            {
                var cost = Math.Min(
                    Math.Min(rows[previousRow + j] + 1, rows[currentRow + j - 1] + 1),
                    rows[previousRow + j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)
                );
                if (allowTranspositions && i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                {
                    cost = Math.Min(cost, rows[twoRowsBack + j - 2] + 1);
                }

                rows[currentRow + j] = cost;
                rowMinimum = Math.Min(rowMinimum, cost);
            }

            // A transposition looks back one more row, so allow one extra edit before stopping.
            if (rowMinimum > limit + 1)
            {
                return limit + 1;
            }

            (twoRowsBack, previousRow, currentRow) = (previousRow, currentRow, twoRowsBack);
        }

        return rows[previousRow + b.Length];
    }
}
