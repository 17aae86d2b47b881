using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Reads times that need no time of day, such as "until tomorrow" or the "every Sunday" of a message. It adds one and
/// calls <see cref="ScheduleReader"/>, which asks for it or assumes the night, as an action needs.
/// </summary>
internal static partial class LooseTimeReader
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>Reads when to send a message. A day without a time means 09:00.</summary>
    /// <exception cref="FormatException">The text is ambiguous or unsupported.</exception>
    public static ScheduleTiming ReadMessageTime(string text, TimeZoneInfo zone, DateTimeOffset now) =>
        ScheduleReader.Read(AddTimeOfDay(text.Trim(), "09:00"), zone, now);

    /// <summary>Whether the text is the end of a period, even if that is incomplete or in the past.</summary>
    public static bool IsDeadline(string text)
    {
        var (lead, time) = SplitDeadline(text);
        return (lead.Length > 0 || CurrentDay.IsMatch(time)) && ScheduleReader.IsTime(time);
    }

    /// <summary>Reads the end of a period. "Until Monday" includes Monday, and "before Monday" does not.</summary>
    /// <exception cref="FormatException">The text is not one time in the future.</exception>
    public static DateTimeOffset ReadDeadline(string text, TimeZoneInfo zone, DateTimeOffset now)
    {
        var (lead, time) = SplitDeadline(text);
        var timeOfDay = lead.Equals("before", StringComparison.OrdinalIgnoreCase) ? "00:00" : "23:59";
        var timing = ScheduleReader.IsTime(time) ? ScheduleReader.Read(AddTimeOfDay(time, timeOfDay), zone, now) : null;
        if (timing?.SingleRun is not { } end)
        {
            throw new FormatException(
                "The end must be one time. Write it like “tomorrow”, “before Monday”, “Friday at 18:00” or “in 2 hours”."
            );
        }

        return end > now
            ? end
            : throw new FormatException(
                $"{timing.FormatLocal(end)} is in the past. It is now {timing.FormatLocal(now)} ({timing.Zone.Id})."
            );
    }

    private static (string Lead, string Time) SplitDeadline(string text)
    {
        text = text.Trim();
        if (Period.Match(text) is { Success: true } period)
        {
            var length = period.Groups["length"].Value;
            return (
                "for",
                TimePhraseParser.Parse($"in 1 {length}") is { IsDelayOnly: true } ? $"in 1 {length}" : $"in {length}"
            );
        }

        var end = End.Match(text);
        return end.Success ? (end.Groups["lead"].Value, end.Groups["time"].Value) : ("", text);
    }

    private static string AddTimeOfDay(string text, string timeOfDay) =>
        TimePhraseParser.Parse(text) switch
        {
            null or { Times: not null } or { IsDelayOnly: true } => text,
            { Interval.Unit: RepeatUnit.Minute or RepeatUnit.Hour } => text,
            { Part: "morning" } => $"{text} at 09:00",
            { Part: "afternoon" } => $"{text} at 15:00",
            { Part: "evening" } => $"{text} at 19:00",
            { Part: "night" } => $"{text} at 23:00",
            _ => $"{text} at {timeOfDay}",
        };

    [GeneratedRegex(@"\A(?:(?:for|within|in|over|during) the next|for|within) (?<length>.+)\z", Options)]
    private static partial Regex Period { get; }

    [GeneratedRegex(@"\A(?<lead>until|till|before|by) (?<time>.+)\z", Options)]
    private static partial Regex End { get; }

    [GeneratedRegex(@"\Atoday\z", Options)]
    private static partial Regex CurrentDay { get; }
}
