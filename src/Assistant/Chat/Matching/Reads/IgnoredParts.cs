namespace Jarvis.Assistant.Chat;

/// <summary>Finds the negations, names, times and thresholds of a message that have no effect on a read.</summary>
internal static class IgnoredParts
{
    /// <summary>Returns the parts in quotation marks, or null if there are none.</summary>
    public static string? Quote(Candidate read) =>
        Quotation.Create(
            read.Request.Tokens,
            [
                .. FindNegations(read),
                .. FindNames(read),
                .. FindUnknownNames(read),
                .. FindTimes(read),
                .. FindUnused(read, "match.threshold").SelectMany(GetRange),
            ]
        );

    /// <summary>Whether the read drops a negation, or a time that none of its examples has.</summary>
    public static bool HasQualifier(Candidate read) =>
        FindNegations(read).Any()
        || (
            !read.Arguments.UsesPeriod
            && FindTimes(read).Any(i => !read.Vocabulary.Contains(read.Request.Tokens[i].Text))
        );

    // "Are jellyfin and plex running?" An app's tool looks for such a name itself.
    private static IEnumerable<int> FindUnknownNames(Candidate read) =>
        read
            .Request.Mark("match.listed-name")
            .Where(index =>
                read.Request.App is null && read.Request.HasResource && read.Lacks(read.Request.Tokens[index].Text)
            );

    private static IEnumerable<int> FindNegations(Candidate read)
    {
        var tokens = read.Request.Tokens;
        foreach (
            var match in FindUnused(read, "negation").Where(m => !read.Request.Mark("match.aside").Contains(m.End - 1))
        )
        {
            var negated = Enumerable
                .Range(match.End, tokens.Count - match.End)
                .TakeWhile(index => tokens[index].Break is ' ')
                .FirstOrDefault(index => !Vocabulary.IsStopWord(tokens[index].Text), match.End - 1);
            // The read for "which guests have no backup" shows both sides. A table of many guests has no such filter.
            if (read.Arguments.UsesSelector || !read.Vocabulary.IsNegatedInExample(tokens[negated].Text))
            {
                yield return match.Start;
                yield return negated;
            }
        }
    }

    // In "status of web on pve1", the node is where the guest is.
    private static IEnumerable<int> FindNames(Candidate read) =>
        from token in read.Request.Tokens.Index()
        from name in read.UnusedNames
        where name.At == token.Item.Position
        where !read.RowNames.Any(row => row.Length > 0 && row.At == name.At)
        where !read.Request.IsLocation(name) || !read.Arguments.Targets.Any(target => target.Guest?.Node == name.Called)
        select token.Index;

    private static IEnumerable<int> FindTimes(Candidate read)
    {
        var (request, arguments) = (read.Request, read.Arguments);
        // A period without an end has no time of day, and no read looks at a given time in the future.
        var moments = arguments.Values.Any(value => value.Key is "time" or "to") ? [] : request.Mark("match.moment");
        // A report has its period in its title or description. "Today" fits any read of the present state.
        var periods = FindUnused(read, "period")
            .Concat(FindUnused(read, "match.time"))
            .Where(match =>
                !arguments.UsesPeriod && !match.Marked.All(index => IsImplied(read, request.Tokens[index].Text))
            );
        return periods.SelectMany(GetRange).Concat(moments);
    }

    private static bool IsImplied(Candidate read, string word) =>
        word is "today" or "morning" or "last" or "past"
        || Vocabulary.IsStopWord(word)
        || (
            !read.Parameters.Exists(p => p.IsPeriod)
            && (read.Vocabulary.IsInName($"{word}ly") || read.Capability.Summary.Mentions(word))
        );

    private static IEnumerable<WordMatch> FindUnused(Candidate read, string section) =>
        read.Request.Find(section).Where(match => !match.Marked.Any(read.Arguments.UsedTokens.Contains));

    private static IEnumerable<int> GetRange(WordMatch match) => Enumerable.Range(match.Start, match.End - match.Start);
}
