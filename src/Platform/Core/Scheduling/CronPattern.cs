using System.Collections.Frozen;
using System.Globalization;
using Cronos;

namespace Jarvis.Platform.Core;

/// <summary>
/// The values that each field of a cron expression matches, in ascending order. They come from Cronos's own
/// occurrences, so a description cannot disagree with the runs.
/// </summary>
internal sealed record CronPattern(int[] Minutes, int[] Hours, int[] Days, int[] Months, int[] Weekdays)
{
    public const int LastWeek = -1;

    private const int MaxListedTimes = 6;

    private static readonly DateTime LeapYearStart = new(2024, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private static readonly FrozenDictionary<string, string> Macros = new Dictionary<string, string>
    {
        ["@every_minute"] = "* * * * *",
        ["@hourly"] = "0 * * * *",
        ["@daily"] = "0 0 * * *",
        ["@midnight"] = "0 0 * * *",
        ["@weekly"] = "0 0 * * 0",
        ["@monthly"] = "0 0 1 * *",
        ["@yearly"] = "0 0 1 1 *",
        ["@annually"] = "0 0 1 1 *",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>The day field in upper case, if it depends on the month, such as <c>L</c> or <c>15W</c>.</summary>
    public string? SpecialDay { get; init; }

    /// <summary>Which occurrence of the weekday in its month: 1 to 5, or <see cref="LastWeek"/>.</summary>
    public int? Week { get; init; }

    public bool HasEveryDay => Days.Length == 31 && SpecialDay is null;
    public bool HasEveryMonth => Months.Length == 12;
    public bool HasEveryWeekday => Weekdays.Length == 7;

    /// <summary>Whether the runs of a day are an interval, such as every 6 hours, and not a short list of times.</summary>
    public bool IsInterval =>
        (Minutes.Length == 1 && GetStep(Hours, 24) < 12) || Minutes.Length * Hours.Length > MaxListedTimes;

    /// <summary>Expands an expression that Cronos has accepted. Weekdays count from Monday, which is 1.</summary>
    public static CronPattern Parse(string expression)
    {
        var fields = Macros
            .GetValueOrDefault(expression, expression)
            .ToUpperInvariant()
            .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        var specialDay = fields[2].AsSpan().ContainsAny('L', 'W') ? fields[2] : null;
        var weekday = fields[4].Split('#');
        int? week = weekday.Length == 2 ? int.Parse(weekday[1], CultureInfo.InvariantCulture) : null;
        return new(
            Expand($"{fields[0]} 0 * * *", 1, at => at.Minute),
            Expand($"0 {fields[1]} * * *", 1, at => at.Hour),
            Expand($"0 0 {(specialDay is null ? fields[2] : "*")} * *", 31, at => at.Day),
            Expand($"0 0 1 {fields[3]} *", 366, at => at.Month),
            Expand($"0 0 * * {weekday[0].TrimEnd('L')}", 7, at => at.Day)
        )
        {
            SpecialDay = specialDay,
            Week = weekday[0].EndsWith('L') ? LastWeek : week,
        };
    }

    /// <summary>Returns the distance between minutes or hours that start at 0 and divide their cycle evenly.</summary>
    public static int? GetStep(int[] values, int cycle) =>
        values.Length > 1
        && values[1] * values.Length == cycle
        && values.Index().All(value => value.Item == value.Index * values[1])
            ? values[1]
            : null;

    /// <summary>Formats ascending values, and joins three or more consecutive ones into a range.</summary>
    public static IEnumerable<string> FormatRanges(IEnumerable<int> values, string through, Func<int, string> format) =>
        values
            .Index()
            .GroupBy(value => value.Item - value.Index, value => value.Item)
            .SelectMany(run =>
                run.Count() < 3 ? run.Select(format) : [$"{format(run.First())}{through}{format(run.Last())}"]
            );

    /// <summary>Formats ascending values as a field of a cron expression.</summary>
    public static string FormatField(IEnumerable<int>? values) =>
        values is null
            ? "*"
            : string.Join(',', FormatRanges(values, "-", value => value.ToString(CultureInfo.InvariantCulture)));

    /// <summary>Formats weekdays that count from Monday as a field of a cron expression, where Sunday is 0.</summary>
    public static string FormatWeekdays(IReadOnlyCollection<int>? weekdays) =>
        FormatField(weekdays is null or { Count: 7 } ? null : weekdays.Select(day => day % 7).Order());

    private static int[] Expand(string expression, int days, Func<DateTime, int> select) =>
        [.. CronExpression.Parse(expression).GetOccurrences(LeapYearStart, LeapYearStart.AddDays(days)).Select(select)];
}
