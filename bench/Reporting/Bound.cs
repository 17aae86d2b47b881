using System.Globalization;

namespace Jarvis.Bench.Reporting;

/// <summary>The unit, description and upper limit of a figure. A figure without a limit is only reported.</summary>
internal sealed record Bound(string Name, string Unit, double? Limit, string Pulse, string Description)
{
    private const string Empty = "-";

    public string Text => Limit is { } limit ? "≤ " + limit.ToString("#,0.###", CultureInfo.InvariantCulture) : "";

    public bool IsMetBy(double value) => Limit is null || value <= Limit;

    /// <summary>Reads the tab-separated table: name, unit, bound, Pulse's figure and description.</summary>
    public static IReadOnlyList<Bound> Read(string path) =>
        [.. File.ReadLines(path).Skip(1).Where(line => line.Length > 0).Select(Parse)];

    private static Bound Parse(string line)
    {
        if (line.Split('\t') is not [var name, var unit, var limit, var pulse, var description])
        {
            throw new InvalidDataException($"A row of the bounds table must have 5 columns: {line}");
        }

        return new(
            name,
            unit,
            limit == Empty ? null : double.Parse(limit, CultureInfo.InvariantCulture),
            pulse == Empty ? "" : pulse,
            description
        );
    }
}
