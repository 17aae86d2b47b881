using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Fills in the templates that a read declares. <c>docs/development/extending.md</c> lists the placeholders.</summary>
internal sealed partial class ResultTemplates(ResultValueFormatter values)
{
    [GeneratedRegex(@"\A(?<path>(?:[^#:?(]|\([^)]*\))+)(?:#(?<noun>[^?]*)|:(?<format>\w+))?(?:\?\?(?<fallback>.*))?\z")]
    public static partial Regex Placeholder { get; }

    /// <summary>Returns null if a value is missing. A template that yields only one value keeps that value's link.</summary>
    public ResultCell? Fill(string template, ResultNode node)
    {
        List<ResultCell> cells = [];
        var text = TextTemplate.Fill(template, GetText)?.Trim(' ', ',');
        return string.IsNullOrEmpty(text) ? null : cells.Find(cell => cell.Text == text) ?? new(text);

        string? GetText(string placeholder)
        {
            if (placeholder.StartsWith('?'))
            {
                return ResultPath.Holds(node, placeholder[1..]) ? "" : null;
            }

            var groups = Placeholder.Match(placeholder).Groups;
            if (Evaluate(ResultPath.Select(node, groups["path"].Value), groups) is not { } cell)
            {
                return groups["fallback"].Success ? groups["fallback"].Value : null;
            }

            cells.Add(cell);
            return cell.Text;
        }
    }

    /// <summary>Returns "3 guests", or null for none. A noun with an irregular plural is written <c>entry/entries</c>.</summary>
    private static ResultCell? Count(ResultSelection selection, string noun)
    {
        var count = selection.Nodes is [{ IsItem: false, Number: { } number }]
            ? (int)number
            : selection.Nodes.Count + selection.Omitted;
        if (count == 0)
        {
            return null;
        }

        var forms = noun.Split('/');
        var plural = forms.Length > 1 ? forms[1] : $"{noun}s";
        var digits = count.ToString("N0", CultureInfo.InvariantCulture) + (selection.IsPartial ? " or more" : "");
        var isSingular = count == 1 && !selection.IsPartial;
        return new(noun.Length == 0 ? digits : $"{digits} {(isSingular ? forms[0] : plural)}");
    }

    private ResultCell? Evaluate(ResultSelection selection, GroupCollection groups)
    {
        if (groups["noun"].Success)
        {
            return Count(selection, groups["noun"].Value);
        }

        var format = groups["format"].Success ? groups["format"].Value : null;
        if (format is "tally" or "sum")
        {
            var isComplete = selection is { Nodes.Count: > 0, Omitted: 0, IsPartial: false };
            return isComplete ? Aggregate(selection.Nodes, format) : null;
        }

        var cells = selection.Nodes.Select(node => values.Format(node, format)).OfType<ResultCell>().ToList();
        var texts = cells.Select(cell => cell.Text).Distinct(StringComparer.Ordinal);
        return cells.Count switch
        {
            0 => null,
            1 when selection.Omitted == 0 => cells[0],
            _ when format is "sentence" => new(string.Join(' ', texts)),
            _ => new(DisplayFormat.List(texts, notShown: selection.Omitted)),
        };
    }

    /// <summary>Returns the sum of the numbers, or a tally such as "4 running and 1 with errors".</summary>
    private ResultCell? Aggregate(IReadOnlyList<ResultNode> nodes, string format)
    {
        if (format is "sum")
        {
            var sum = JsonSerializer.SerializeToElement(nodes.Sum(node => node.Json.GetDouble()));
            var total = nodes.All(node => node.Total > 0) ? nodes.Sum(node => node.Total) : null;
            return values.Format(nodes[0] with { Json = sum, Total = total });
        }

        var counts = nodes
            .CountBy(node => values.Format(node)?.Text ?? "unknown")
            .OrderByDescending(state => state.Value)
            .Select(state => ResultWords.CountState(state.Value, state.Key));
        return new(DisplayFormat.List(counts));
    }
}
