namespace Jarvis.Server.Notifications;

/// <summary>A part of each day, by the clock on the wall; it may go over midnight.</summary>
internal static class QuietHours
{
    /// <summary>When the quiet that now reigns ends; null when none does.</summary>
    public static DateTimeOffset? EndAt(TimeOnly from, TimeOnly to, TimeZoneInfo zone, DateTimeOffset now)
    {
        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, zone).DateTime);
        for (var day = today.AddDays(-1); day <= today; day = day.AddDays(1))
        {
            // An hour that comes twice belongs to the quiet both times.
            var (begins, ends) = (
                At(day, from, zone, second: false),
                At(from < to ? day : day.AddDays(1), to, zone, second: true)
            );
            if (begins <= now && now < ends)
            {
                return ends;
            }
        }

        return null;
    }

    /// <summary>The moment at which a clock on the wall shows it; where it jumps over that, the moment of the jump.</summary>
    public static DateTimeOffset At(DateOnly day, TimeOnly time, TimeZoneInfo zone, bool second)
    {
        var wall = day.ToDateTime(time);
        if (zone.IsAmbiguousTime(wall))
        {
            var offsets = zone.GetAmbiguousTimeOffsets(wall);
            return new(wall, second ? offsets.Min() : offsets.Max());
        }

        if (!zone.IsInvalidTime(wall))
        {
            return new(wall, zone.GetUtcOffset(wall));
        }

        var before = zone.GetUtcOffset(wall.AddHours(-3));
        while (zone.IsInvalidTime(wall))
        {
            wall = wall.AddMinutes(-1);
        }

        return new DateTimeOffset(wall, before).AddMinutes(1);
    }
}
