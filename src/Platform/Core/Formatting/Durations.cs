using System.Globalization;

namespace Jarvis.Platform.Core;

/// <summary>Formats durations.</summary>
internal static class Durations
{
    /// <summary>Returns "90 minutes" or "3 days": the largest unit of which there are at least two, rounded down.</summary>
    public static string Format(TimeSpan duration) =>
        duration switch
        {
            { TotalDays: >= 2 } => Plural.Format((int)duration.TotalDays, "day"),
            { TotalHours: >= 2 } => Plural.Format((int)duration.TotalHours, "hour"),
            { TotalMinutes: >= 2 } => Plural.Format((int)duration.TotalMinutes, "minute"),
            _ => Plural.Format(Math.Max(0, (int)duration.TotalSeconds), "second"),
        };

    /// <summary>Returns "5 hours" or "1 day". Days are rounded down, so that an age agrees with "5 days ago".</summary>
    public static string FormatAge(TimeSpan age) =>
        age.TotalDays < 1 ? Plural.Format(age.TotalHours, "hour") : Plural.Format(age.Days, "day");

    /// <summary>Returns "300 s", for a timeout that is set in seconds.</summary>
    public static string FormatSeconds(TimeSpan duration) =>
        string.Create(CultureInfo.InvariantCulture, $"{duration.TotalSeconds:0} s");

    /// <summary>Returns "5 minutes". Rounds up, so that a wait is never understated.</summary>
    public static string FormatMinutes(TimeSpan duration) => FormatMinutes(duration.TotalSeconds);

    /// <inheritdoc cref="FormatMinutes(TimeSpan)"/>
    public static string FormatMinutes(double seconds) => Plural.Format(Math.Ceiling(seconds / 60), "minute");

    /// <summary>Returns "45 s", "12 min" or "2 h 5 min". Rounds down, so that a battery's runtime is never overstated.</summary>
    public static string FormatShort(TimeSpan duration) => FormatShort(duration.TotalSeconds);

    /// <inheritdoc cref="FormatShort(TimeSpan)"/>
    public static string FormatShort(double seconds) =>
        (long)seconds switch
        {
            < 120 and var whole => $"{whole} s",
            < 7_200 and var whole => $"{whole / 60} min",
            var whole => $"{whole / 3_600} h {whole % 3_600 / 60} min",
        };

    /// <summary>Returns "90 min", "6 h" or "3.5 d", for the axis of a chart.</summary>
    public static string FormatForAxis(TimeSpan duration) =>
        duration switch
        {
            { TotalHours: < 2 } => string.Create(CultureInfo.InvariantCulture, $"{duration.TotalMinutes:0} min"),
            { TotalDays: < 2 } => string.Create(CultureInfo.InvariantCulture, $"{duration.TotalHours:0} h"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{duration.TotalDays:0.#} d"),
        };

    /// <summary>Returns "45s" or "1h30m", as users write it in a runbook or setting, without fractions of a second.</summary>
    public static string FormatAsSetting(TimeSpan duration)
    {
        (int Amount, string Unit)[] parts =
        [
            ((int)duration.TotalHours, "h"),
            (duration.Minutes, "m"),
            (duration.Seconds, "s"),
        ];
        return string.Concat(
            parts
                .Where(part => part.Amount > 0)
                .Select(part => part.Amount.ToString(CultureInfo.InvariantCulture) + part.Unit)
                .DefaultIfEmpty("0s")
        );
    }
}
