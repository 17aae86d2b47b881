using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// Formats points in time. Text is written with <see cref="Format"/> or <see cref="FormatExact"/>, and converted to the
/// reader's time zone when it is shown: by <see cref="Localize"/>, or by the web client.
/// </summary>
internal static partial class Timestamps
{
    private const string Unknown = "an unknown time";

    /// <summary>Keeps a reminder that was just set for 3 hours from being due "in 2 hours".</summary>
    private static readonly TimeSpan RoundingMargin = TimeSpan.FromSeconds(30);

    /// <summary>Returns "2026-12-05 02:15 UTC".</summary>
    public static string Format(DateTimeOffset? time) => time is { } value ? TimeText.Format(value) : Unknown;

    /// <summary>Returns "2026-12-05 02:15:30 UTC", for a time that is compared with logs.</summary>
    public static string FormatExact(DateTimeOffset? time) =>
        time is { } value ? TimeText.Format(value, withSeconds: true) : Unknown;

    /// <summary>Converts the times in a text to a time zone, and names it: "2026-12-05 03:15 (Europe/Berlin)".</summary>
    public static string Localize(string text, TimeZoneInfo zone) => WrittenTime.Replace(text, match =>
        {
            var written = match.Groups["time"].Value;
            var format = match.Groups["seconds"].Success ? "yyyy-MM-dd HH:mm:ss" : "yyyy-MM-dd HH:mm";
            var culture = CultureInfo.InvariantCulture;
            if (!DateTimeOffset.TryParseExact(written, format, culture, DateTimeStyles.AssumeUniversal, out var time))
            {
                return match.Value;
            }

            var name = zone.HasSameRules(TimeZoneInfo.Utc) ? "UTC" : $"({zone.Id})";
            return $"{TimeZoneInfo.ConvertTime(time, zone).ToString(format, culture)} {name}";
        });

    /// <summary>Returns "2026-12-05" in UTC, unless a zone is passed. A date is not converted for its reader.</summary>
    public static string FormatDate(DateTimeOffset time, TimeZoneInfo? zone = null) =>
        TimeZoneInfo.ConvertTime(time, zone ?? TimeZoneInfo.Utc).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>Returns "2026-12-05T02:15:30Z", for the argument of a tool.</summary>
    public static string FormatIso(DateTimeOffset time) => FormatUtc(time, "yyyy-MM-ddTHH:mm:ssZ");

    /// <summary>Returns "20261205-021530", for the name of a file or snapshot.</summary>
    public static string FormatForName(DateTimeOffset time) => FormatUtc(time, "yyyyMMdd-HHmmss");

    /// <summary>Returns "20261205-021530-250", for a name that can be needed twice within a second.</summary>
    public static string FormatForUniqueName(DateTimeOffset time) => FormatUtc(time, "yyyyMMdd-HHmmss-fff");

    /// <summary>Returns "Sat 2026-12-05 03:15".</summary>
    public static string FormatLocal(DateTimeOffset time, TimeZoneInfo zone) =>
        TimeZoneInfo.ConvertTime(time, zone).ToString("ddd yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    /// <summary>Returns "3 hours ago".</summary>
    public static string FormatAgo(DateTimeOffset? time, DateTimeOffset now) =>
        time is { } value ? $"{Durations.Format(now - value)} ago" : "at an unknown time";

    /// <summary>Returns "3 hours ago", "just now" or "in 3 hours".</summary>
    public static string FormatRelative(DateTimeOffset time, DateTimeOffset now) =>
        (now - time) switch
        {
            { TotalSeconds: <= -30 } => $"in {Durations.Format(time - now + RoundingMargin)}",
            { Ticks: < 0 } => "now",
            { TotalMinutes: < 1 } => "just now",
            { TotalMinutes: < 2 } => "1 minute ago",
            { TotalHours: >= 1 and < 2 } age => $"{Durations.FormatAge(age)} ago",
            _ => FormatAgo(time, now),
        };

    [GeneratedRegex(@"(?<time>[0-9]{4}-[0-9]{2}-[0-9]{2} [0-9]{2}:[0-9]{2}(?<seconds>:[0-9]{2})?)" + TimeText.Suffix)]
    private static partial Regex WrittenTime { get; }

    private static string FormatUtc(DateTimeOffset time, string format) =>
        time.UtcDateTime.ToString(format, CultureInfo.InvariantCulture);
}
