using System.Globalization;

namespace Jarvis.Server.Platform.Formatting;

/// <summary>Formats points in time. They are in UTC unless a time zone is passed: the server does not know the reader's.</summary>
internal static class Timestamps
{
    /// <summary>Returns "2026-12-05 02:15 UTC".</summary>
    public static string Format(DateTimeOffset? time) => FormatUtc(time, "yyyy-MM-dd HH:mm 'UTC'");

    /// <summary>Returns "5 Dec 2026 at 02:15 UTC", for the description of an action.</summary>
    public static string FormatLong(DateTimeOffset? time) => FormatUtc(time, "d MMM yyyy 'at' HH:mm 'UTC'");

    /// <summary>Returns "2026-12-05 02:15:30Z", for a time that is compared with logs.</summary>
    public static string FormatExact(DateTimeOffset? time) => FormatUtc(time, "u");

    /// <summary>Returns "2026-12-05".</summary>
    public static string FormatDate(DateTimeOffset? time) => FormatUtc(time, "yyyy-MM-dd");

    /// <summary>Returns "02:15:30 UTC".</summary>
    public static string FormatTimeOfDay(DateTimeOffset? time) => FormatUtc(time, "HH:mm:ss 'UTC'");

    /// <summary>Returns "2026-12-05T02:15:30Z", for the argument of a tool.</summary>
    public static string FormatIso(DateTimeOffset time) => FormatUtc(time, "yyyy-MM-ddTHH:mm:ssZ");

    /// <summary>Returns "20261205-021530", for the name of a file or snapshot.</summary>
    public static string FormatForName(DateTimeOffset time) => FormatUtc(time, "yyyyMMdd-HHmmss");

    /// <summary>Returns "20261205-021530-250", for a name that can be needed twice within a second.</summary>
    public static string FormatForUniqueName(DateTimeOffset time) => FormatUtc(time, "yyyyMMdd-HHmmss-fff");

    /// <summary>Returns "Sat 2026-12-05 03:15".</summary>
    public static string FormatLocal(DateTimeOffset time, TimeZoneInfo zone) =>
        TimeZoneInfo.ConvertTime(time, zone).ToString("ddd yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    /// <summary>Returns "03:15".</summary>
    public static string FormatLocalTimeOfDay(DateTimeOffset time, TimeZoneInfo zone) =>
        TimeZoneInfo.ConvertTime(time, zone).ToString("HH:mm", CultureInfo.InvariantCulture);

    /// <summary>Returns "3 hours ago".</summary>
    public static string FormatAgo(DateTimeOffset? time, DateTimeOffset now) =>
        time is { } value ? $"{Durations.Format(now - value)} ago" : "at an unknown time";

    /// <summary>Returns "3 hours ago", "now" or "in 3 hours".</summary>
    public static string FormatRelative(DateTimeOffset time, DateTimeOffset now)
    {
        if ((now - time).Duration() < TimeSpan.FromMinutes(1))
        {
            return "now";
        }

        return time > now ? $"in {Durations.Format(time - now)}" : FormatAgo(time, now);
    }

    private static string FormatUtc(DateTimeOffset? time, string format) =>
        time?.UtcDateTime.ToString(format, CultureInfo.InvariantCulture) ?? "an unknown time";
}
