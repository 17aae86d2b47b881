using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

internal enum RemedyType
{
    Button,
    Command,
    None,
}

/// <summary>The buttons and commands for one problem or recommendation.</summary>
internal sealed record RemedySet(IReadOnlyList<ProposedCall> Offers, IReadOnlyList<FixCommand> Commands);

/// <summary>What a user can do about a kind of problem or recommendation. The rows are in <c>remedies.tsv</c>.</summary>
/// <param name="Kind">The kind of the alert or recommendation.</param>
/// <param name="Conditions">Values that must be present (<c>vm</c>), absent (<c>!vm</c>) or equal (<c>item=acme</c>).</param>
/// <param name="Type">What the row offers.</param>
/// <param name="Text">The button's label, where the command runs, or why there is neither.</param>
/// <param name="Action">
/// A tool with its JSON arguments, or a command. Null if the check computes it, as <paramref name="Text"/> then says.
/// </param>
internal sealed partial record Remedy(
    string Kind,
    IReadOnlyList<string> Conditions,
    RemedyType Type,
    string Text,
    string? Action
)
{
    [Limit("Buttons of one problem or recommendation")]
    private const int MaxPerProblem = 25;
    private const int MaxNameLength = 60;

    public static ILookup<string, Remedy> All { get; } =
        EmbeddedText
            .ReadTable(typeof(Remedy), "remedies.tsv")
            .Select(row => new Remedy(
                row[0],
                row[1].Split(' ', StringSplitOptions.RemoveEmptyEntries),
                Enum.Parse<RemedyType>(row[2], ignoreCase: true),
                row[3],
                row.ElementAtOrDefault(4)
            ))
            .ToLookup(remedy => remedy.Kind, StringComparer.Ordinal);

    /// <summary>Fills in the rows of a kind, once for each set of values. A row that lacks a value is left out.</summary>
    public static RemedySet Resolve(string kind, IEnumerable<IReadOnlyDictionary<string, string>> valueSets)
    {
        List<(Remedy Row, IReadOnlyDictionary<string, string> Values)> matches =
        [
            .. from values in valueSets from row in All[kind] where row.AppliesTo(values) select (row, values),
        ];
        return new(
            [
                .. matches
                    .Where(m => m.Row.Type is RemedyType.Button)
                    .Select(m => m.Row.CreateCall(m.Values))
                    .Distinct()
                    .Take(MaxPerProblem),
            ],
            [
                .. matches
                    .Where(m => m.Row.Type is RemedyType.Command)
                    .Select(m => m.Row.CreateCommand(m.Values))
                    .Distinct()
                    .Take(MaxPerProblem),
            ]
        );
    }

    private static string Fill(
        string template,
        IReadOnlyDictionary<string, string> values,
        Func<string, string> encode
    ) => Placeholder().Replace(template, match => encode(values[match.Groups["name"].Value]));

    private static IEnumerable<string> FindNames(string template) =>
        Placeholder().Matches(template).Select(match => match.Groups["name"].Value);

    private static bool Holds(string condition, IReadOnlyDictionary<string, string> values) =>
        condition.Split('=') switch
        {
            [var name, var expected] => values.GetValueOrDefault(name) == expected,
            _ => values.ContainsKey(condition.TrimStart('!')) != condition.StartsWith('!'),
        };

    private bool AppliesTo(IReadOnlyDictionary<string, string> values) =>
        Action is not null
        && Conditions.All(condition => Holds(condition, values))
        && FindNames($"{Text} {Action}").All(values.ContainsKey)
        && (Type is not RemedyType.Command || FindNames(Action).All(name => LogText.IsIdentifier(values[name])));

    private string FillText(IReadOnlyDictionary<string, string> values) =>
        Fill(Text, values, value => PlainText.Shown(value, MaxNameLength));

    private ProposedCall CreateCall(IReadOnlyDictionary<string, string> values)
    {
        var parts = Action!.Split(' ', 2);
        return new(parts[0], Fill(parts[1], values, value => JsonEncodedText.Encode(value).Value), FillText(values));
    }

    private FixCommand CreateCommand(IReadOnlyDictionary<string, string> values) =>
        new(FillText(values), Fill(Action!, values, ShellWords.Quote));

    [GeneratedRegex(@"\{(?<name>[a-z_]+)\}")]
    private static partial Regex Placeholder();
}
