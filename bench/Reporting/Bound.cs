using System.Globalization;

namespace Jarvis.Bench.Reporting;

/// <summary>The limit for a figure. A figure without a limit is only reported for comparison.</summary>
internal sealed record Bound(string Name, string Unit, double? Limit, bool IsMinimum, string Source, string Description)
{
    public bool IsMetBy(double value) =>
        !double.IsNaN(value) && (Limit is not { } limit || (IsMinimum ? value >= limit : value <= limit));

    public string Text =>
        Limit is { } limit ? (IsMinimum ? "≥ " : "≤ ") + limit.ToString("#,0.###", CultureInfo.InvariantCulture) : "";

    /// <summary>
    /// Reads the tab-separated table: name, unit, bound, direction (max, min or -), Pulse's figure and description.
    /// </summary>
    public static IReadOnlyList<Bound> Read(string path) =>
        [
            .. from line in File.ReadLines(path).Skip(1)
            where line.Length > 0
            let cells = line.Split('\t')
            select cells.Length == 6
                ? new Bound(
                    cells[0],
                    cells[1],
                    ParseLimit(cells[2]),
                    ParseDirection(cells[3]) == "min",
                    cells[4],
                    cells[5]
                )
                : throw new InvalidDataException($"{path}: expected 6 columns but found {cells.Length}: {line}"),
        ];

    private static double? ParseLimit(string cell) =>
        cell == "-" ? null : double.Parse(cell, CultureInfo.InvariantCulture);

    private static string ParseDirection(string cell) =>
        cell is "max" or "min" or "-"
            ? cell
            : throw new InvalidDataException($"The direction must be max, min or -, not '{cell}'.");
}
