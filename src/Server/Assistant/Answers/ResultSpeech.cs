using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.Search.Ranking;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>
/// Shortens a result for a listener, who cannot skim it. The headline and the warnings are always kept. Rows are never
/// chosen, because the first ones need not be those that matter.
/// </summary>
internal static class ResultSpeech
{
    [Limit("Guests of a list that are spoken with all their values")]
    private const int MaxDescribedGuests = 3;

    private static readonly string[] QuestionWords = Terms.Parse("how what where long");

    /// <summary>Returns Markdown. If the question names facts, such as "quorum", only those follow the headline.</summary>
    public static string Write(ResultView result, string question)
    {
        var terms = Terms.Parse(question).Except(QuestionWords).ToList();
        var spoken = result.Sections.Where(section => section is { IsDetail: false, IsSpoken: true }).ToList();
        var facts = result.Sections.Where(section => section.Kind is ResultSectionKind.Facts).ToList();
        var named = facts
            .Select(section => SelectColumns(section, column => IsNamed(section.Columns[column], terms)))
            .Where(section => section.Columns.Count > 0)
            .ToList();
        IEnumerable<ResultSection> sections;
        if (named.Count > 0)
        {
            sections = named.Concat(spoken.Where(section => section.Kind is ResultSectionKind.Warning));
        }
        else if (facts.Count > 0 && AnswersAlone(result.Headline, terms))
        {
            sections = spoken.Where(section =>
                section.Kind is not (ResultSectionKind.Facts or ResultSectionKind.Table)
            );
        }
        else
        {
            sections = spoken.Select(section => IsLongGuestList(section) ? ShortenRows(section, terms) : section);
        }

        return ResultMarkdown.Write(result.Headline, [.. sections]);
    }

    private static bool IsNamed(string label, List<string> terms) =>
        Terms.Parse(label) is { Length: > 0 } words && words.All(terms.Contains);

    /// <summary>"web is running on pve1." has every word of "is web running".</summary>
    private static bool AnswersAlone(string headline, List<string> terms) =>
        headline.EndsWith('.') && !terms.Except(Terms.Parse(headline)).Any();

    /// <summary>A table with a title says something particular about its guests, such as a problem.</summary>
    private static bool IsLongGuestList(ResultSection section) =>
        section is { Kind: ResultSectionKind.Table, Title: null, Rows.Count: > MaxDescribedGuests }
        && section.Rows.All(row => ResourceRef.Parse(row.Cells[0].Resource?.Target).Kind is ResourceKind.Guest)
        && section.Rows.All(row => row.Cells.Any(cell => cell.Status is not null));

    /// <summary>Keeps the name, a status in which the guests differ, and the values that the question names.</summary>
    private static ResultSection ShortenRows(ResultSection table, List<string> terms) =>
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
            IsDetail = false,
        };
    }
}
