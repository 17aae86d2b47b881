using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Investigation;

/// <summary>A row of <c>explanations.tsv</c>: a cause, and the measurements that support or contradict it.</summary>
/// <param name="Cause">One of <see cref="Causes"/>.</param>
/// <param name="Weight">On the scale of <see cref="CauseRanking"/>. Of equal weights, the earlier row wins.</param>
/// <param name="Target"><c>guest</c>, <c>node</c> or <c>any</c>.</param>
/// <param name="Symptoms">What it explains: symptoms, <c>halted</c> for a guest that does not run, and <c>timeout</c> for a task.</param>
/// <param name="Needs">Conditions that must all be met. See <see cref="MeasurementSet.FindMatch"/>.</param>
/// <param name="Unless">Conditions of which each rules the cause out.</param>
/// <param name="Summary">Can insert <c>{guest}</c>, <c>{node}</c>, and <c>{ID}</c>, <c>{ID:subject}</c> or <c>{ID:name}</c> of a needed measurement.</param>
/// <param name="NextStep">Can also insert <c>{step}</c>, the next step of a known error.</param>
internal sealed partial record Explanation(
    string Cause,
    int Weight,
    string Target,
    IReadOnlyList<string> Symptoms,
    IReadOnlyList<string> Needs,
    IReadOnlyList<string> Unless,
    string Summary,
    string NextStep
)
{
    /// <summary>A question mark after the weight: the measurements show the fault, but not that it has an effect.</summary>
    public bool IsUncertain { get; private init; }

    public static IReadOnlyList<Explanation> All { get; } =
    [
        .. from row in MeasurementKind.ReadTable("explanations.tsv")
        select new Explanation(
            row[0],
            int.Parse(row[1].TrimEnd('?'), CultureInfo.InvariantCulture),
            row[2],
            MeasurementKind.SplitWords(row[3]),
            MeasurementKind.SplitWords(row[4]),
            MeasurementKind.SplitWords(row[5]),
            row[6],
            row[7]
        )
        {
            IsUncertain = row[1].EndsWith('?'),
        },
    ];

    /// <summary>Returns the causes that the measurements support, each with its weight as its strength.</summary>
    public static IEnumerable<RuleMatch> Match(FaultCase fault)
    {
        var symptom = fault switch
        {
            { Failure: { IsIoError: true } failure } when failure.Error.Contains("timeout", StringComparison.Ordinal) =>
                "timeout",
            { Failure: not null } or { Subject: not FaultSubject.Anything } => null,
            { StorageName: not null, Symptom: not Symptom.Slow } => null,
            { Guest.Status: not "running" } => fault.Symptom.IsTaskFailure() ? null : "halted",
            _ => fault.Symptom.ToString(),
        };
        var target = fault.Guest is null ? "node" : "guest";
        var isOpenComplaint = fault is { Complaint: not null, Symptom: Symptom.Unspecified, IsAboutPresent: true };
        return from row in All
            where row.Target is "any" || row.Target == target
            let isListed = row.Symptoms.Contains(symptom, StringComparer.OrdinalIgnoreCase)
            where isListed || (isOpenComplaint && symptom is not null && row.Symptoms is not ["timeout"])
            let match = row.Test(fault, isListed)
            where match is not null
            select match;
    }

    /// <summary>A row for another symptom can only be an uncertain cause, and needs a measurement at its limit.</summary>
    private RuleMatch? Test(FaultCase fault, bool isListed)
    {
        var support = Needs.Select(fault.Measurements.FindMatch).OfType<Measurement>().ToList();
        if (support.Count < Needs.Count || Unless.Any(condition => fault.Measurements.FindMatch(condition) is not null))
        {
            return null;
        }

        // Without a symptom, a load that the target has on every day is no finding.
        if (fault.Symptom is Symptom.Unspecified && !support.Exists(measurement => measurement.IsUnusual))
        {
            return null;
        }

        if (
            !isListed
            && !support.Exists(measurement => measurement is { Level: MeasurementLevel.Limit, IsUsual: false })
        )
        {
            return null;
        }

        return new(Cause, Fill(Summary), Fill(NextStep), [.. support.Select(measurement => measurement.Quote())])
        {
            Strength = Weight,
            IsUncertain = IsUncertain || !isListed,
            At = support.Min(measurement => measurement.At),
        };

        string Fill(string template) => Placeholder().Replace(template, match => GetText(match) ?? "");

        string? GetText(Match match)
        {
            var id = match.Groups["id"].Value;
            var measurement = support.Find(candidate => candidate.Kind.Id == id);
            return (id, match.Groups["part"].Value) switch
            {
                ("guest", _) => fault.Guest?.ToString(),
                ("node", _) => fault.Node?.Name,
                ("step", _) => support[0].NextStep,
                (_, "subject") => measurement?.Subject,
                (_, "name") => measurement?.Name,
                _ => measurement?.Text,
            };
        }
    }

    [GeneratedRegex(@"\{(?<id>[a-z.-]+)(?::(?<part>[a-z]+))?\}")]
    private static partial Regex Placeholder();
}
