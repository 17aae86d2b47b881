using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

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
        EditDistance.WithTranspositions(a, b, 1) == 1 && (a.Length != b.Length || a.Sum(c => c) == b.Sum(c => c));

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

        var maxDistance = a.Length switch
        {
            < 3 => 0,
            < 6 => 1,
            _ => 2,
        };
        var distance = EditDistance.WithTranspositions(a, b, maxDistance);
        return distance <= maxDistance ? 60 - (10 * distance) : 0;
    }
}
