using Cronos;

namespace Jarvis.Server.Platform.Scheduling;

/// <summary>
/// A five-field cron expression in a time zone. A time that daylight saving skips occurs when the clock jumps, and a
/// time that it repeats occurs once.
/// </summary>
internal sealed class Recurrence
{
    private readonly CronExpression _expression;
    private readonly TimeZoneInfo _zone;

    private Recurrence(CronExpression expression, TimeZoneInfo zone)
    {
        _expression = expression;
        _zone = zone;
    }

    /// <exception cref="FormatException">The expression is invalid.</exception>
    public static Recurrence Parse(string expression, TimeZoneInfo zone)
    {
        // @every_second is the only macro that repeats more often than a five-field expression can.
        if (expression.Contains("second", StringComparison.OrdinalIgnoreCase))
        {
            throw new FormatException("The shortest interval is one minute.");
        }

        try
        {
            return new(CronExpression.Parse(expression, CronFormat.Standard), zone);
        }
        catch (Exception e) when (e is FormatException or MissingSeedException or ArgumentException)
        {
            throw new FormatException(
                $"Invalid cron expression. Use five fields, such as 0 2 * * * for 02:00 every day. {e.Message}",
                e
            );
        }
    }

    /// <summary>Returns the first occurrence after the time, or null if there is none.</summary>
    public DateTimeOffset? GetNext(DateTimeOffset after) =>
        _expression.GetNextOccurrence(after, _zone)?.ToUniversalTime();
}
