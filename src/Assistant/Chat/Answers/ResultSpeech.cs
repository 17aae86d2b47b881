using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Shortens a result for a listener, who cannot skim it. The headline and the warnings are always kept. Rows are never
/// chosen, because the first ones need not be those that matter.
/// </summary>
internal static class ResultSpeech
{
    [Limit("Guests of a list that are spoken with all their values")]
    private const int MaxDescribedGuests = 3;

    private static readonly string[] QuestionWords = Terms.Parse("how what where long many much use");

    /// <summary>Returns Markdown.</summary>
    public static string Write(ResultView result, string question)
    {
        var terms = Terms.Parse(question);
        var spoken = result.Sections.Where(section => section is { IsDetail: false, IsSpoken: true }).ToList();
        string[] columnTerms = Terms.SplitWords(question).Contains("where")
            ? [.. terms, .. Terms.Parse("node")]
            : terms;
        return ResultMarkdown.Write(
            result.Headline,
            SelectNamedFacts(result.Headline, spoken, [.. terms.Except(QuestionWords)])
                ?? spoken.ConvertAll(section => IsLongGuestList(section) ? ShortenRows(section, columnTerms) : section)
        );
    }

    /// <summary>
    /// Leaves out the facts and tables that the question does not name. Returns null unless the headline and the named
    /// facts have every word of the question, because the answer may then be in another part.
    /// </summary>
    private static List<ResultSection>? SelectNamedFacts(string headline, List<ResultSection> sections, string[] terms)
    {
        var parts = sections.ToLookup(section => section.Kind is ResultSectionKind.Facts);
        var named = parts[true]
            .Select(facts => SelectColumns(facts, column => IsNamed(facts.Columns[column], terms)))
            .Where(facts => facts.Columns.Count > 0)
            .ToList();
        var isAnswered =
            parts[true].Any()
            && (named.Count > 0 || headline.EndsWith('.'))
            && !terms.Except(Terms.Parse(ResultMarkdown.Write(headline, named))).Any();
        var others = parts[false]
            .Where(section =>
                section.Kind is not ResultSectionKind.Table
                || section.Columns.Prepend(section.Title ?? "").Any(label => IsNamed(label, terms))
            );
        return isAnswered ? [.. named, .. others] : null;
    }

    private static bool IsNamed(string label, string[] terms) => Terms.Parse(label).Intersect(terms).Any();

    /// <summary>A table with a title says something particular about its guests, such as a problem.</summary>
    private static bool IsLongGuestList(ResultSection section) =>
        section is { Kind: ResultSectionKind.Table, Title: null, Rows.Count: > MaxDescribedGuests }
        && section.Rows.All(row => ResourceRef.Parse(row.Cells[0].Resource?.Target).Kind is ResourceKind.Guest)
        && section.Rows.Any(row => row.Cells.Any(cell => cell.Status is not null));

    /// <summary>Keeps the name, a status in which the guests differ, and the values that the question names.</summary>
    private static ResultSection ShortenRows(ResultSection table, string[] terms) =>
        SelectColumns(table, column =>
            column == 0
            || table.Rows.DistinctBy(row => row.Cells[column].Status).Skip(1).Any()
            || IsNamed(table.Columns[column], terms)
        );

    private static ResultSection SelectColumns(ResultSection section, Func<int, bool> isSelected)
    {
        var columns = Enumerable.Range(0, section.Columns.Count).Where(isSelected).ToList();
        return section with
        {
            Columns = columns.ConvertAll(column => section.Columns[column]),
            Rows = [.. section.Rows.Select(row => new ResultRow(columns.ConvertAll(column => row.Cells[column])))],
        };
    }
}
