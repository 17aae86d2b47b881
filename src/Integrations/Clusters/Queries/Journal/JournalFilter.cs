namespace Jarvis.Integrations.Clusters;

/// <summary>Lines of a journal, oldest first. <c>LacksStart</c> is set if the oldest lines were cut off.</summary>
internal sealed record FilteredJournal(IReadOnlyList<string> Lines, bool LacksStart);

/// <summary>Shortens a journal by thinning out its most frequent messages, so that a flood cannot hide a rare line.</summary>
internal static class JournalFilter
{
    private const int MaxComparedLength = 200;

    /// <summary>The length of the time at the start of a line, as in <c>Mar 14 03:12:40</c>.</summary>
    private const int TimeLength = 15;

    /// <param name="lines">The lines, oldest first.</param>
    /// <param name="maxLines">The maximum size of the result.</param>
    /// <param name="vmid">Lines that name this guest are not thinned out together with those of other guests.</param>
    public static FilteredJournal Reduce(IReadOnlyList<string> lines, int maxLines, int? vmid)
    {
        if (lines.Count <= maxLines)
        {
            return new(lines, LacksStart: false);
        }

        var groups = lines
            .Index()
            .GroupBy(line => GetShape(line.Item, vmid), line => line.Index)
            .Select(group => group.ToList())
            .ToList();
        var perEnd = maxLines / 2;
        while (perEnd > 1 && groups.Sum(group => Math.Min(group.Count, 2 * perEnd)) > maxLines)
        {
            perEnd /= 2;
        }

        // The first and the last lines of a message show when it began and ended.
        var kept = groups
            .SelectMany(group => group.Take(perEnd).Union(group.TakeLast(perEnd)))
            .Order()
            .Select(index => lines[index])
            .ToList();
        if (kept.Count > maxLines)
        {
            kept.RemoveAll(line => !JournalEntry.IsFromSystem(line));
        }

        return new([.. kept.TakeLast(maxLines)], LacksStart: kept.Count > maxLines);
    }

    /// <summary>Lines have the same shape if they differ only in words with digits, such as times, IDs and addresses.</summary>
    public static int GetShape(string line, int? vmid)
    {
        var hash = new HashCode();
        hash.Add(vmid is { } guest && GuestMentions.Names(line, guest));
        var text = line.AsSpan()[Math.Min(line.Length, TimeLength)..Math.Min(line.Length, MaxComparedLength)];
        foreach (var range in text.SplitAny(" [=:"))
        {
            var word = text[range];
            if (!word.ContainsAnyInRange('0', '9'))
            {
                hash.Add(string.GetHashCode(word, StringComparison.Ordinal));
            }
        }

        return hash.ToHashCode();
    }
}
