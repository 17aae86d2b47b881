namespace Jarvis.Server.Cluster;

/// <summary>How near a name is to what somebody remembers of it. Thousands of names are looked at for each question, so that nothing is
/// left behind for any of them.</summary>
internal static class Fuzzy
{
    private const int Usual = 128;

    /// <summary>0 for no likeness, 100 for the same.</summary>
    public static int Score(string wanted, string name) => Likeness(Plain(wanted), name);

    /// <summary>The same where what is wanted is plain already.</summary>
    public static int Likeness(string wanted, string name)
    {
        Span<char> room = name.Length <= Usual ? stackalloc char[name.Length] : new char[name.Length];
        return Likeness(wanted, room[..Plain(name, room)]);
    }

    /// <summary>Whether one letter too many or too few, or two that are swapped, make the one of the other: another letter makes another word.</summary>
    public static bool IsSlip(string a, string b) =>
        Distance(a, b, 1) == 1 && (a.Length != b.Length || a.Sum(c => c) == b.Sum(c => c));

    /// <summary>Case and separators are what is forgotten first.</summary>
    public static string Plain(string text)
    {
        Span<char> room = text.Length <= Usual ? stackalloc char[text.Length] : new char[text.Length];
        var kept = room[..Plain(text, room)];
        return kept.SequenceEqual(text) ? text : new(kept);
    }

    /// <summary>That one of the texts which a name is when it is plain; null when it is none of them.</summary>
    public static string? Among(HashSet<string> plain, string name)
    {
        Span<char> room = name.Length <= Usual ? stackalloc char[name.Length] : new char[name.Length];
        return plain.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(room[..Plain(name, room)], out var one)
            ? one
            : null;
    }

    private static int Plain(string text, Span<char> room)
    {
        var count = 0;
        foreach (var letter in text)
        {
            if (char.IsLetterOrDigit(letter))
            {
                room[count++] = char.ToLowerInvariant(letter);
            }
        }

        return count;
    }

    private static int Likeness(ReadOnlySpan<char> a, ReadOnlySpan<char> b)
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

        var allowed =
            a.Length < 3 ? 0
            : a.Length < 6 ? 1
            : 2;
        var away = Distance(a, b, allowed);
        return away <= allowed ? 60 - (10 * away) : 0;
    }

    /// <summary>Letters to add, drop, change or swap; anything above the limit is not counted out.</summary>
    private static int Distance(ReadOnlySpan<char> a, ReadOnlySpan<char> b, int limit)
    {
        if (Math.Abs(a.Length - b.Length) > limit)
        {
            return limit + 1;
        }

        var width = b.Length + 1;
        Span<int> rows = width <= Usual ? stackalloc int[3 * width] : new int[3 * width];
        // The row being counted, and the two before it.
        var (last, before, row) = (0, width, 2 * width);
        for (var j = 0; j < width; j++)
        {
            rows[before + j] = j;
        }

        for (var i = 1; i <= a.Length; i++)
        {
            var least = rows[row] = i;
            for (var j = 1; j < width; j++)
            {
                var one = Math.Min(
                    Math.Min(rows[before + j] + 1, rows[row + j - 1] + 1),
                    rows[before + j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)
                );
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                {
                    one = Math.Min(one, rows[last + j - 2] + 1);
                }

                rows[row + j] = one;
                least = Math.Min(least, one);
            }

            // A swap reaches back one row more, so that one more must be allowed before it is given up.
            if (least > limit + 1)
            {
                return limit + 1;
            }

            (last, before, row) = (before, row, last);
        }

        return rows[before + b.Length];
    }
}
