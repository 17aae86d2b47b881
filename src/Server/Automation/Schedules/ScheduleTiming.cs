using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Server.Platform.Scheduling;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>When a schedule runs: on a cron expression, or once.</summary>
internal sealed partial class ScheduleTiming
{
    private const string InstantFormat = "yyyy-MM-dd'T'HH:mm:ss'Z'";
    private static readonly string[] LocalFormats = ["yyyy-MM-dd'T'HH:mm", "yyyy-MM-dd'T'HH:mm:ss", "yyyy-MM-dd HH:mm"];
    private static readonly string[] OffsetFormats = ["yyyy-MM-dd'T'HH:mmK", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK"];

    private readonly Recurrence? _recurrence;
    private readonly DateTimeOffset _at;

    private ScheduleTiming(string cron, TimeZoneInfo zone)
    {
        Text = cron;
        Zone = zone;
        _recurrence = Recurrence.Parse(cron, zone);
    }

    private ScheduleTiming(DateTimeOffset at, TimeZoneInfo zone)
    {
        _at = DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds());
        Text = _at.ToString(InstantFormat, CultureInfo.InvariantCulture);
        Zone = zone;
    }

    /// <summary>The cron expression, or the time of the single run in UTC.</summary>
    public string Text { get; }
    public TimeZoneInfo Zone { get; }
    public bool IsRecurring => _recurrence is not null;

    public static ScheduleTiming FromEntity(ScheduleEntity schedule) =>
        Parse(schedule.Schedule, TimeZones.Parse(schedule.TimeZone), schedule.CreatedAt);

    /// <summary>
    /// Parses a cron expression, a timestamp with or without an offset, or the next <c>03:00</c>, <c>tomorrow 03:00</c>
    /// or <c>friday 03:00</c>.
    /// </summary>
    /// <exception cref="FormatException">The text is none of these.</exception>
    public static ScheduleTiming Parse(string text, TimeZoneInfo zone, DateTimeOffset now)
    {
        text = string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return text.Contains(':', StringComparison.Ordinal)
            ? new ScheduleTiming(ParseTime(text, zone, now), zone)
            : new ScheduleTiming(text, zone);
    }

    /// <summary>Returns the first run after the time, or null if there is none.</summary>
    public DateTimeOffset? GetNext(DateTimeOffset after)
    {
        if (_recurrence is not null)
        {
            return _recurrence.GetNext(after);
        }

        return _at > after ? _at : null;
    }

    public IEnumerable<DateTimeOffset> GetRunsAfter(DateTimeOffset after)
    {
        for (var next = GetNext(after); next is { } at; next = GetNext(at))
        {
            yield return at;
        }
    }

    public string FormatLocal(DateTimeOffset at) =>
        TimeZoneInfo.ConvertTime(at, Zone).ToString("ddd yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    /// <summary>Describes the timing, such as "every day at 02:00".</summary>
    public string Describe()
    {
        if (!IsRecurring)
        {
            return $"once on {FormatLocal(_at)}";
        }

        if (SimpleCron.Match(Text) is not { Success: true } match)
        {
            return $"on the cron schedule {Text}";
        }

        var time = $"{match.Groups["hour"].Value.PadLeft(2, '0')}:{match.Groups["minute"].Value.PadLeft(2, '0')}";
        return match.Groups["day"].Value switch
        {
            "*" => $"every day at {time}",
            "1-5" => $"every weekday at {time}",
            var day => $"every {(DayOfWeek)((day[0] - '0') % 7)} at {time}",
        };
    }

    private static DateTimeOffset ParseTime(string text, TimeZoneInfo zone, DateTimeOffset now)
    {
        var culture = CultureInfo.InvariantCulture;
        if (DateTime.TryParseExact(text, LocalFormats, culture, DateTimeStyles.None, out var local))
        {
            return ToInstant(local, zone);
        }

        if (DateTimeOffset.TryParseExact(text, OffsetFormats, culture, DateTimeStyles.AssumeUniversal, out var at))
        {
            return at;
        }

        if (NextTime.Match(text) is not { Success: true } match)
        {
            throw new FormatException("Invalid time. Use a format such as 2027-01-31T03:00, 03:00 or tomorrow 03:00.");
        }

        var day = match.Groups["day"].Value;
        var first = TimeZoneInfo.ConvertTime(now, zone).Date + TimeSpan.Parse(match.Groups["time"].Value, culture);
        return Enumerable
            .Range(day.Equals("tomorrow", StringComparison.OrdinalIgnoreCase) ? 1 : 0, 8)
            .Select(days => first.AddDays(days))
            .Where(date => !Enum.TryParse<DayOfWeek>(day, ignoreCase: true, out var name) || date.DayOfWeek == name)
            .Select(date => ToInstant(date, zone))
            .First(instant => instant > now);
    }

    // Follows the daylight-saving rules of cron schedules.
    private static DateTimeOffset ToInstant(DateTime local, TimeZoneInfo zone)
    {
        if (local.Year is < 2000 or > 2200)
        {
            throw new FormatException("The year must be 2000 to 2200.");
        }

        while (zone.IsInvalidTime(local))
        {
            local = local.AddMinutes(1);
        }

        return new(
            local,
            zone.IsAmbiguousTime(local) ? zone.GetAmbiguousTimeOffsets(local).Max() : zone.GetUtcOffset(local)
        );
    }

    [GeneratedRegex(@"\A(?<minute>[0-9]{1,2}) (?<hour>[0-9]{1,2}) \* \* (?<day>\*|1-5|[0-7])\z")]
    private static partial Regex SimpleCron { get; }

    [GeneratedRegex(
        @"\A(?:(?<day>tomorrow|(?:mon|tues|wednes|thurs|fri|satur|sun)day) )?(?<time>(?:[01]?[0-9]|2[0-3]):[0-5][0-9])\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex NextTime { get; }
}
