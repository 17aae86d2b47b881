using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.Search.Ranking;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>Shortens a result for a listener, who cannot skim it. The headline and the warnings are always kept.</summary>
internal static class ResultSpeech
{
    [Limit("Rows of a table or a list that are spoken in full")]
    private const int MaxRows = 3;

    [Limit("Guests of a longer table or list that are spoken by name")]
    private const int MaxNames = 10;

    /// <summary>Returns Markdown. If the question names facts, such as "quorum", only those follow the headline.</summary>
    public static string Write(ResultView result, string question)
    {
        var terms = Terms.Parse(question);
        var named = result
            .Sections.Where(section => section.Kind is ResultSectionKind.Facts)
            .Select(facts => SelectFacts(facts, (label, _) => Terms.Parse(label).Intersect(terms).Any()))
            .Where(facts => facts.Columns.Count > 0)
            .ToList();
        var shown = result.Sections.Where(section => !section.IsDetail).ToList();
        var hasFacts = shown.Exists(section => section.Kind is ResultSectionKind.Facts);
        var sections =
            named.Count > 0
                ? shown.Where(section => section.Kind is ResultSectionKind.Warning).Concat(named)
                : shown.Where(section => !hasFacts || section.Kind is not ResultSectionKind.Table).Select(Shorten);
        return ResultMarkdown.Write(result.Headline, [.. sections], restLabel: "more");
    }

    private static ResultSection Shorten(ResultSection section) =>
        section.Kind switch
        {
            ResultSectionKind.Facts => SelectFacts(section, (_, index) => index < MaxRows),
            not (ResultSectionKind.Table or ResultSectionKind.List) => section,
            _ when section.Rows.Count > MaxRows && section.Rows.All(NamesGuest) => Take(
                section with
                {
                    Kind = ResultSectionKind.List,
                },
                MaxNames
            ),
            _ => Take(section, MaxRows),
        };

    private static bool NamesGuest(ResultRow row) =>
        ResourceRef.Parse(row.Cells[0].Resource?.Target).Kind is ResourceKind.Guest;

    private static ResultSection Take(ResultSection section, int rows) =>
        section with
        {
            Rows = [.. section.Rows.Take(rows)],
            NotShown = section.NotShown + Math.Max(0, section.Rows.Count - rows),
        };

    private static ResultSection SelectFacts(ResultSection facts, Func<string, int, bool> isSelected)
    {
        var selected = facts
            .Columns.Zip(facts.Rows[0].Cells, (label, cell) => (Label: label, Cell: cell))
            .Where((fact, index) => isSelected(fact.Label, index))
            .ToList();
        return facts with
        {
            Columns = selected.ConvertAll(fact => fact.Label),
            Rows = [new(selected.ConvertAll(fact => fact.Cell))],
            IsDetail = false,
        };
    }
}
