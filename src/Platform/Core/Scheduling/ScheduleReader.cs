using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Reads every time and schedule that a user types: English phrases, timestamps, cron expressions and Proxmox calendar
/// events. Text that is ambiguous or unsupported raises a <see cref="FormatException"/> with an example that works.
/// </summary>
internal static partial class ScheduleReader
{
    public const int MaxLength = 128;

    private const string RecurringExamples = "“every Sunday at 03:00”, “mon..fri 21:00” or “0 2 * * *”";
    private const string Weekday = "(?:mon|tues|wednes|thurs|fri|satur|sun)day";

    private static readonly string[] LocalFormats =
    [
        "yyyy-MM-dd'T'HH:mm",
        "yyyy-MM-dd'T'HH:mm:ss",
        "yyyy-MM-dd HH:mm:ss",
    ];
    private static readonly string[] OffsetFormats = ["yyyy-MM-dd'T'HH:mmK", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK"];

    /// <summary>Reads a single time or a repetition. <c>03:00</c> and <c>friday 03:00</c> are single times.</summary>
    public static ScheduleTiming Read(string text, TimeZoneInfo zone, DateTimeOffset now)
    {
        text = Normalize(text);
        if (ReadTimestamp(text, zone) is { } at)
        {
            return new(at, zone);
        }

        if (!SingleTime.IsMatch(text) && ReadNotation(text, zone) is { } timing)
        {
            return timing;
        }

        var phrase = TimePhraseParser.Parse(text) ?? throw CreateError(text, $"“tomorrow at 3am”, {RecurringExamples}");
        return phrase.Repeats || phrase.Weekdays?.Count > 1
            ? new ScheduleTiming(RecurrenceBuilder.Build(phrase), phrase.GetZone(zone))
            : new ScheduleTiming(SingleTimeBuilder.Build(phrase, phrase.GetZone(zone), now), phrase.GetZone(zone));
    }

    /// <summary>Reads a repetition. As in Proxmox, <c>03:00</c> is daily and <c>friday 03:00</c> is weekly.</summary>
    public static ScheduleTiming ReadRecurring(string text, TimeZoneInfo zone)
    {
        text = Normalize(text);
        if (ReadNotation(text, zone) is { } timing)
        {
            return timing;
        }

        var phrase = TimePhraseParser.Parse(text) ?? throw CreateError(text, RecurringExamples);
        return new(RecurrenceBuilder.Build(phrase), phrase.GetZone(zone));
    }

    /// <summary>Returns the calendar event for a Proxmox job. Text that already is one stays as it is.</summary>
    public static string ReadCalendarEvent(string text)
    {
        if (CalendarEvent.Parse(text) is not null)
        {
            return text.Trim();
        }

        var timing = ReadRecurring(text, TimeZoneInfo.Utc);
        var calendarEvent = CalendarEvent.Format(timing.Recurrence!)
            ?? throw new FormatException(
                $"A Proxmox job cannot run {timing.Describe()}. Use a schedule such as “on the 1st of every month” "
                    + "or “mon..fri 21:00”."
            );
        return TimePhraseParser.Parse(text)?.IsUtc is true ? $"{calendarEvent} UTC" : calendarEvent;
    }

    /// <summary>Whether the text is a cron expression that runs on a day of the month and also on a weekday.</summary>
    public static bool HasBothDayFields(string text)
    {
        text = Normalize(text);
        return Cron.IsMatch(text) && Recurrence.FromCrontab(text).Split(';').Length > text.Split(';').Length;
    }

    /// <summary>Whether the text is a time such as "in 2 hours", which moves with every reading.</summary>
    public static bool IsDelay(string text) => TimePhraseParser.Parse(Normalize(text)) is { IsDelayOnly: true };

    /// <summary>Whether a part of a sentence consists only of a time, even if that time is incomplete or unsupported.</summary>
    public static bool IsTime(string text) =>
        FindNotation(text) is not null || TimePhraseParser.Parse(text) is not null;

    /// <summary>
    /// Reads the time in a sentence, and returns text for <see cref="Read"/> that does not depend on the time zone or on
    /// when it is read. A sentence is ambiguous more often than a schedule field, where repetition is expected.
    /// </summary>
    public static string ReadFromSentence(string text, DateTimeOffset now)
    {
        if (AbbreviatedDayAndTime.IsMatch(text))
        {
            throw new FormatException($"“{text}” can mean once or every week. Say “next {text}” or “every {text}”.");
        }

        if (FindNotation(text) is { } notation)
        {
            Read(notation, TimeZoneInfo.Utc, now);
            return notation;
        }

        var phrase = TimePhraseParser.Parse(text) ?? throw CreateError(text, $"“tomorrow at 3am”, {RecurringExamples}");
        if (phrase.Repeats)
        {
            var recurrence = RecurrenceBuilder.Build(phrase);
            return phrase.IsUtc ? text.ToLowerInvariant() : recurrence;
        }

        var timing = new ScheduleTiming(SingleTimeBuilder.Build(phrase, TimeZoneInfo.Utc, now), TimeZoneInfo.Utc);
        return phrase.IsDelayOnly ? timing.Text : text;
    }

    /// <summary>Reads the single future time of a reminder. Without a time zone, only a delay can be read.</summary>
    public static ScheduleTiming ReadReminder(string text, string? timeZone, DateTimeOffset now)
    {
        // A reminder needs no exact time of day.
        text = text.Equals("tomorrow", StringComparison.OrdinalIgnoreCase) ? "in 1 day" : text;
        if (timeZone is null && !IsDelay(text))
        {
            throw new FormatException("Your time zone is unknown. Give a delay, such as “in 2 hours”.");
        }

        var zone = timeZone is null ? TimeZoneInfo.Utc : TimeZones.Parse(timeZone);
        var timing = Read(ReadFromSentence(text, now), zone, now);
        timing.RequireRuns(now, 1);
        return timing.IsRecurring
            ? throw new FormatException("A reminder cannot repeat. Give one time, such as “tomorrow at 09:00”.")
            : timing;
    }

    private static string Normalize(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static FormatException CreateError(string text, string examples) =>
        new(
            NumericDate.IsMatch(text)
                ? "The order of day and month is ambiguous. Write the date like “3 January at 03:00” or “2027-01-03 03:00”."
                : $"This time or schedule was not understood. Write it like {examples}."
        );

    private static DateTimeOffset? ReadTimestamp(string text, TimeZoneInfo zone)
    {
        var culture = CultureInfo.InvariantCulture;
        if (DateTime.TryParseExact(text, LocalFormats, culture, DateTimeStyles.None, out var local))
        {
            return ScheduleTiming.ToInstant(local, zone);
        }

        return DateTimeOffset.TryParseExact(text, OffsetFormats, culture, DateTimeStyles.AssumeUniversal, out var at)
            ? at
            : null;
    }

    /// <summary>Returns null if the text is neither a cron expression nor an unambiguous calendar event.</summary>
    private static ScheduleTiming? ReadNotation(string text, TimeZoneInfo zone)
    {
        if (Cron.IsMatch(text))
        {
            return new(Recurrence.FromCrontab(text), zone);
        }

        return CalendarEvent.Parse(text) is { IsEasilyMisread: false } calendarEvent
            ? calendarEvent.ToTiming(zone)
            : null;
    }

    // Finds the expression in "with cron `0 2 * * *`" or "on mon..fri 21:00". "Daily" is left to the phrases.
    private static string? FindNotation(string text)
    {
        var notation = NotationLeadIn.Replace(text, "").Trim('`', '"', '\'', '“', '”');
        var isCalendarEvent =
            notation.Any(char.IsAsciiDigit)
            && !SingleTime.IsMatch(notation)
            && !AbbreviatedDayAndTime.IsMatch(notation)
            && CalendarEvent.Parse(notation) is { IsEasilyMisread: false };
        return isCalendarEvent || Cron.IsMatch(notation) || ReadTimestampOrNull(notation) is not null ? notation : null;

        static DateTimeOffset? ReadTimestampOrNull(string text) =>
            text.StartsWith("20", StringComparison.Ordinal) ? ReadTimestamp(text, TimeZoneInfo.Utc) : null;
    }

    [GeneratedRegex(@"\A(?:@[A-Za-z_]+|[0-9*?H][0-9*,/-]* [0-9*?][0-9*,/-]* [0-9*?Ll]\S*(?: \S+)+)\z")]
    private static partial Regex Cron { get; }

    // Proxmox would repeat these, but most users mean one run.
    [GeneratedRegex(
        $@"\A(?:{Weekday} ?)?(?:[0-9]{{4}}-[0-9]{{1,2}}-[0-9]{{1,2}} ?)?(?:[0-9]{{1,2}}(?::[0-9]{{2}}){{1,2}})?(?: ?UTC)?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex SingleTime { get; }

    [GeneratedRegex(
        @"\A(?:mon|tue|wed|thu|fri|sat|sun) [0-9]{1,2}:[0-9]{2}(?: UTC)?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex AbbreviatedDayAndTime { get; }

    [GeneratedRegex(
        @"\A(?:(?:on|at|with|using) )?(?:the )?(?:cron:? )?(?:(?:schedule|expression|calendar event):? )?",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex NotationLeadIn { get; }

    [GeneratedRegex(@"(?:\A[0-9]{1,2}-|(?<!\S)[0-9]{1,2}/)[0-9]{1,2}(?:[/-][0-9]{2,4})?(?: |\z)")]
    private static partial Regex NumericDate { get; }
}
