using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>A row of <c>measurements.tsv</c>: something that every diagnosis measures, and its thresholds.</summary>
/// <param name="Id">The name by which <c>explanations.tsv</c> refers to it.</param>
/// <param name="Label">The name that users see.</param>
/// <param name="Unit">Null for a state, which has a level and no figure.</param>
internal sealed record MeasurementKind(string Id, string Label, string? Unit)
{
    private static readonly TimeSpan PatternTimeout = TimeSpan.FromSeconds(1);

    public static FrozenDictionary<string, MeasurementKind> All { get; } =
        ReadTable("measurements.tsv").Select(Parse).ToFrozenDictionary(kind => kind.Id, StringComparer.Ordinal);

    public double? High { get; private init; }

    public double? Limit { get; private init; }

    /// <summary>A smaller increase over the usual value is not worth a mention, even if the value has doubled.</summary>
    public double? MinRise { get; private init; }

    /// <summary>The known errors that are over, or mean something else, if this measurement is normal.</summary>
    public IReadOnlyList<string> Contradicts { get; private init; } = [];

    /// <summary>
    /// Matches a guest's settings as <c>KEY: VALUE</c>. With <see cref="Errors"/>, it selects the affected guests by their
    /// <see cref="FactLines"/>.
    /// </summary>
    public Regex? Setting { get; private init; }

    /// <summary>The known errors of the node that this measurement looks for. A star marks one that lasts until a reboot.</summary>
    public IReadOnlyList<string> Errors { get; private init; } = [];

    /// <summary>Returns the rows of a table in this folder, in which a dash is an empty cell.</summary>
    public static IEnumerable<string[]> ReadTable(string name) =>
        EmbeddedText
            .ReadTable(typeof(MeasurementKind), name)
            .Select(row => Array.ConvertAll(row, cell => cell is "-" ? "" : cell));

    public static string[] SplitWords(string cell) => cell.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    public static double? ParseNumber(string? text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    public string Format(double value) =>
        Unit is "%"
            ? string.Create(CultureInfo.InvariantCulture, $"{value:0}%")
            : string.Create(CultureInfo.InvariantCulture, $"{value:0.##} {Unit}");

    private static MeasurementKind Parse(string[] row) =>
        new(row[0], row[1], row[2] is "" ? null : row[2])
        {
            High = ParseNumber(row[3]),
            Limit = ParseNumber(row[4]),
            MinRise = ParseNumber(row[5]),
            Contradicts = SplitWords(row[6]),
            Setting = row[7] is "" ? null : new(row[7], RegexOptions.CultureInvariant, PatternTimeout),
            Errors = SplitWords(row[8]),
        };
}
