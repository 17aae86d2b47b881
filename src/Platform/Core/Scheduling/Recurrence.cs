using Cronos;

namespace Jarvis.Platform.Core;

/// <summary>
/// The stored form of a repetition: five-field cron expressions, separated by semicolons, in a time zone. Within one
/// expression both day fields must match. A time that daylight saving skips occurs when the clock jumps, and a time
/// that it repeats occurs once.
/// </summary>
internal sealed class Recurrence
{
    public const string Separator = "; ";

    private readonly string[] _texts;
    private readonly CronExpression[] _expressions;
    private readonly TimeZoneInfo _zone;

    private Recurrence(string[] texts, TimeZoneInfo zone)
    {
        _texts = texts;
        _expressions = [.. texts.Select(ParseExpression)];
        _zone = zone;
    }

    public IEnumerable<CronPattern> Patterns => _texts.Select(CronPattern.Parse);

    /// <exception cref="FormatException">An expression is invalid.</exception>
    public static Recurrence Parse(string text, TimeZoneInfo zone) =>
        new(text.Split(';', StringSplitOptions.TrimEntries), zone);

    /// <summary>
    /// Converts crontab's notation to the stored form. In crontab, either day field may match, unless one of them
    /// starts with a wildcard.
    /// </summary>
    public static string FromCrontab(string text)
    {
        var expressions = text.Split(';', StringSplitOptions.TrimEntries).SelectMany(SplitDayFields);
        return string.Join(Separator, expressions);

        static string[] SplitDayFields(string expression) =>
            expression.Split(' ') is [var minute, var hour, var day, var month, var weekday]
            && day[0] is not ('*' or '?')
            && weekday[0] is not ('*' or '?')
                ? [$"{minute} {hour} {day} {month} *", $"{minute} {hour} * {month} {weekday}"]
                : [expression];
    }

    /// <summary>Returns the first occurrence after the time, or null if there is none.</summary>
    public DateTimeOffset? GetNext(DateTimeOffset after) =>
        _expressions.Min(expression => expression.GetNextOccurrence(after, _zone)?.ToUniversalTime());

    /// <summary>Describes the repetition, such as "every Monday and Thursday at 02:00".</summary>
    public string Describe() => string.Join(", and ", Patterns.Select(CronDescriber.Describe));

    private static CronExpression ParseExpression(string expression)
    {
        // @every_second is the only macro that repeats more often than a five-field expression can.
        if (expression.Contains("second", StringComparison.OrdinalIgnoreCase))
        {
            throw new FormatException("The shortest interval is one minute, such as “every minute”.");
        }

        try
        {
            return CronExpression.Parse(expression, CronFormat.Standard);
        }
        catch (Exception e) when (e is FormatException or MissingSeedException or ArgumentException)
        {
            throw new FormatException(
                $"Invalid cron expression. Use five fields, such as “0 2 * * *” for 02:00 every day. {e.Message}",
                e
            );
        }
    }
}
