namespace Jarvis.Integrations.Notifications;

/// <summary>A daily period in local time, which may span midnight.</summary>
internal static class QuietHours
{
    /// <summary>Returns when the current quiet period ends, or null outside quiet hours.</summary>
    public static DateTimeOffset? GetEnd(TimeOnly from, TimeOnly to, TimeZoneInfo zone, DateTimeOffset now)
    {
        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, zone).DateTime);
        for (var day = today.AddDays(-1); day <= today; day = day.AddDays(1))
        {
            // When daylight saving time repeats an hour, both occurrences are quiet.
            var start = ToInstant(day, from, zone, useLaterOccurrence: false);
            var end = ToInstant(from < to ? day : day.AddDays(1), to, zone, useLaterOccurrence: true);
            if (start <= now && now < end)
            {
                return end;
            }
        }

        return null;
    }

    /// <summary>
    /// Converts a local time to an instant. A time that daylight saving time skips maps to the moment of the change.
    /// </summary>
    public static DateTimeOffset ToInstant(DateOnly day, TimeOnly time, TimeZoneInfo zone, bool useLaterOccurrence)
    {
        var localTime = day.ToDateTime(time);
        if (zone.IsAmbiguousTime(localTime))
        {
            var offsets = zone.GetAmbiguousTimeOffsets(localTime);
            return new(localTime, useLaterOccurrence ? offsets.Min() : offsets.Max());
        }

        if (!zone.IsInvalidTime(localTime))
        {
            return new(localTime, zone.GetUtcOffset(localTime));
        }

        var offsetBeforeGap = zone.GetUtcOffset(localTime.AddHours(-3));
        while (zone.IsInvalidTime(localTime))
        {
            localTime = localTime.AddMinutes(-1);
        }

        return new DateTimeOffset(localTime, offsetBeforeGap).AddMinutes(1);
    }
}
