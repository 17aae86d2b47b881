namespace Jarvis.Server.Clusters.Queries;

/// <summary>
/// Fuzzy matching of names. Avoids allocations, because each query is compared with thousands of names.
/// </summary>
internal static class FuzzyMatcher
{
    private const int MaxStackLength = 128;

    /// <summary>Returns a similarity score from 0 (no match) to 100 (equal).</summary>
    public static int Score(string query, string name) => ScoreNormalized(Normalize(query), name);

    /// <summary>Like <see cref="Score"/>, for a query that is already normalized.</summary>
    public static int ScoreNormalized(string query, string name)
    {
        Span<char> buffer = name.Length <= MaxStackLength ? stackalloc char[name.Length] : new char[name.Length];
        return ScoreNormalized(query, buffer[..Normalize(name, buffer)]);
    }

    /// <summary>
    /// Whether the strings differ by one inserted or deleted letter, or by two swapped letters. A substituted letter
    /// does not count, because it often forms another word.
    /// </summary>
    public static bool IsTypo(string a, string b) =>
        EditDistance(a, b, 1) == 1 && (a.Length != b.Length || a.Sum(c => c) == b.Sum(c => c));

    /// <summary>Converts to lower case and removes everything except letters and digits.</summary>
    public static string Normalize(string text)
    {
        Span<char> buffer = text.Length <= MaxStackLength ? stackalloc char[text.Length] : new char[text.Length];
        var normalized = buffer[..Normalize(text, buffer)];
        return normalized.SequenceEqual(text) ? text : new(normalized);
    }

    /// <summary>Returns the entry of the set that equals the normalized name, or null.</summary>
    public static string? FindNormalized(HashSet<string> normalizedNames, string name)
    {
        Span<char> buffer = name.Length <= MaxStackLength ? stackalloc char[name.Length] : new char[name.Length];
        return normalizedNames
            .GetAlternateLookup<ReadOnlySpan<char>>()
            .TryGetValue(buffer[..Normalize(name, buffer)], out var match)
            ? match
            : null;
    }

    private static int Normalize(string text, Span<char> buffer)
    {
        var count = 0;
        foreach (var letter in text)
        {
            if (char.IsLetterOrDigit(letter))
            {
                buffer[count++] = char.ToLowerInvariant(letter);
            }
        }

        return count;
    }

    private static int ScoreNormalized(ReadOnlySpan<char> a, ReadOnlySpan<char> b)
    {
        if (a.Length == 0 || b.Length == 0)
        {
            return 0;
        }

        if (a.SequenceEqual(b))
        {
            return 100;
        }

        if (b.StartsWith(a))
        {
            return 85;
        }

        if (b.IndexOf(a) >= 0)
        {
            return 70;
        }

        var maxDistance =
            a.Length < 3 ? 0
            : a.Length < 6 ? 1
            : 2;
        var distance = EditDistance(a, b, maxDistance);
        return distance <= maxDistance ? 60 - (10 * distance) : 0;
    }

    /// <summary>
    /// Counts insertions, deletions, substitutions and transpositions. May stop early once the distance exceeds the
    /// limit.
    /// </summary>
    private static int EditDistance(ReadOnlySpan<char> a, ReadOnlySpan<char> b, int limit)
    {
        if (Math.Abs(a.Length - b.Length) > limit)
        {
            return limit + 1;
        }

        var width = b.Length + 1;
        Span<int> rows = width <= MaxStackLength ? stackalloc int[3 * width] : new int[3 * width];
        // Offsets of the current row and the two rows before it.
        var (twoRowsBack, previousRow, currentRow) = (0, width, 2 * width);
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
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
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
