using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Chat;

/// <summary>The values at a path.</summary>
/// <param name="Nodes">The values that the result has.</param>
/// <param name="Omitted">The number of further values, which the tool left out.</param>
/// <param name="IsPartial">Whether the tool may have left out an unknown number of further values.</param>
internal sealed record ResultSelection(IReadOnlyList<ResultNode> Nodes, int Omitted, bool IsPartial);

/// <summary>One field of a path: <c>name</c>, <c>used/total</c> or <c>name(filter)</c>.</summary>
internal sealed record PathStep(string Name, string? TotalName, IReadOnlyList<string> Filters);

/// <summary>Evaluates the paths and conditions of a read's declaration, such as <c>items(state=failed).name</c>.</summary>
internal static partial class ResultPath
{
    [GeneratedRegex(@"(?<name>[\w*]+|\A\.)(?:/(?<total>\w+))?(?:\((?<filter>[^()]*)\))*")]
    private static partial Regex Step { get; }

    [GeneratedRegex(@"\A(?<not>!)?(?<path>(?:[^=!<>(]|\([^)]*\))+)(?:(?<operator>!=|[=<>])(?<value>.*))?\z")]
    public static partial Regex Condition { get; }

    public static IEnumerable<PathStep> Parse(string path) =>
        Step.Matches(path)
            .Select(match => new PathStep(
                match.Groups["name"].Value,
                match.Groups["total"].Success ? match.Groups["total"].Value : null,
                [.. match.Groups["filter"].Captures.Select(filter => filter.Value)]
            ));

    /// <summary>A path that starts with <c>@</c> selects an argument of the call.</summary>
    public static ResultSelection Select(ResultNode start, string path)
    {
        var selection = new ResultSelection([path.StartsWith('@') ? start.Arguments : start], 0, false);
        foreach (var step in Parse(path))
        {
            var children =
                from parent in selection.Nodes
                from child in parent.GetChildren(step.Name)
                select step.TotalName is null
                    ? child
                    : child with
                    {
                        Total = parent.Json.ReadNumber(step.TotalName) ?? 0,
                    };
            selection = new(
                [.. children],
                selection.Nodes.Sum(parent => parent.CountOmitted(step.Name)),
                selection.IsPartial || selection.Omitted > 0
            );
            selection = step.Filters.Aggregate(selection, Filter);
        }

        return selection;
    }

    /// <summary>Without an operator, a condition holds if the path has a value that is not false, zero or empty.</summary>
    public static bool Holds(ResultNode node, string condition)
    {
        var groups = Condition.Match(condition).Groups;
        var nodes = Select(node, groups["path"].Value).Nodes;
        var value = groups["value"].Value;
        var holds = groups["operator"].Value switch
        {
            "=" => nodes.Any(item => IsOneOf(item, value)),
            "!=" => !nodes.Any(item => IsOneOf(item, value)),
            "<" => nodes.Any(item => item.Number < double.Parse(value, CultureInfo.InvariantCulture)),
            ">" => nodes.Any(item => item.Number > double.Parse(value, CultureInfo.InvariantCulture)),
            _ => nodes.Any(IsSet),
        };
        return holds != groups["not"].Success;
    }

    private static ResultSelection Filter(ResultSelection selection, string filter)
    {
        var isPartial = selection.IsPartial || selection.Omitted > 0;
        var nodes = filter.Split(' ') switch
        {
            ["first"] => selection.Nodes.Take(1),
            ["only"] => selection.Nodes.Count == 1 && !isPartial ? selection.Nodes : [],
            // The extreme may be among the rows that the tool left out.
            ["min" or "max", _] when isPartial => [],
            ["min", var path] => Sort(selection.Nodes, path).Take(1),
            ["max", var path] => Sort(selection.Nodes, path).TakeLast(1),
            _ => selection.Nodes.Where(node => filter.Split(" or ").Any(condition => Holds(node, condition))),
        };
        return new([.. nodes], 0, isPartial);
    }

    private static IEnumerable<ResultNode> Sort(IEnumerable<ResultNode> nodes, string path) =>
        from node in nodes
        let number = Select(node, path).Nodes.Max(value => value.Number) ?? node.Json.ReadTimestamp(path)?.UtcTicks
        where number is not null
        orderby number
        select node;

    private static bool IsOneOf(ResultNode node, string values) =>
        values.Split(',').Contains(node.Json.ToString(), StringComparer.OrdinalIgnoreCase);

    private static bool IsSet(ResultNode node) =>
        node.Json.ValueKind switch
        {
            JsonValueKind.False => false,
            JsonValueKind.Number => node.Json.GetDouble() != 0,
            _ => node.Json.ToString().Length > 0,
        };
}
