using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>A time of day as it was written. An hour without "am" or "pm" can still move with the part of the day.</summary>
internal sealed partial record ClockTime(int Hour, int Minute, string Half, int OffsetMinutes = 0)
{
    /// <summary>A time that cannot be another number.</summary>
    public const string Distinct =
        "(?:[0-9]{1,2}(?:[:.][0-9]{2})? ?[ap]m|[0-9]{1,2}:[0-9]{2}|[0-9]{1,2} o'?clock(?: [ap]m)?|(?:12 )?(?:noon|midnight))";

    /// <summary>A time after "at".</summary>
    public const string Any =
        $@"(?:(?:half past |(?:a )?quarter (?:past|to) )?(?:{Distinct}|[0-9]{{1,2}}\.[0-9]{{2}}|0[0-9]{{3}}|[0-9]{{1,2}}))";

    /// <summary>"07:00" is on the 24-hour clock, whatever the part of the day.</summary>
    public bool HasLeadingZero { get; init; }

    /// <summary>Parses text that matches <see cref="Any"/>.</summary>
    public static ClockTime Parse(string text)
    {
        var offset = text.Split(' ') switch
        {
            ["half", ..] => 30,
            [.., "quarter", "past", _] or [.., "quarter", "past", _, _] => 15,
            [.., "quarter", "to", _] or [.., "quarter", "to", _, _] => -15,
            _ => 0,
        };
        if (Parts.Match(text.Replace("noon", "pm", StringComparison.Ordinal)) is not { Success: true } match)
        {
            return new(12, 0, text.EndsWith("noon", StringComparison.Ordinal) ? "pm" : "am", offset);
        }

        var minute = match.Groups["minute"];
        return new(
            int.Parse(match.Groups["hour"].Value, CultureInfo.InvariantCulture),
            minute.Success ? int.Parse(minute.Value, CultureInfo.InvariantCulture) : 0,
            text.EndsWith("midnight", StringComparison.Ordinal) ? "am" : match.Groups["half"].Value,
            offset
        )
        {
            HasLeadingZero = match.Value[0] is '0',
        };
    }

    /// <summary>Returns null if the time does not exist or lies outside the part of the day.</summary>
    /// <param name="part">"morning", "afternoon", "evening", "night", or null for the 24-hour clock.</param>
    public TimeOnly? Resolve(string? part)
    {
        if (Minute > 59 || Hour > (Half.Length == 0 ? 23 : 12) || (Minute > 0 && OffsetMinutes != 0))
        {
            return null;
        }

        var hour = (Half, HasLeadingZero ? null : part, Hour) switch
        {
            ("am", _, _) or ("", "night", 12) => Hour % 12,
            ("pm", _, _) or ("", "afternoon" or "evening", < 12) or ("", "night", >= 7 and < 12) => (Hour % 12) + 12,
            _ => Hour,
        };
        var fits = part switch
        {
            "morning" => hour < 12,
            "afternoon" => hour is >= 12 and < 19,
            "evening" => hour >= 16,
            "night" => hour is < 6 or >= 18,
            _ => true,
        };
        return fits ? new TimeOnly(hour, Minute).AddMinutes(OffsetMinutes) : null;
    }

    [GeneratedRegex("(?<hour>[0-9]{1,2})(?:[:.]?(?<minute>[0-9]{2}))?(?: o'?clock)? ?(?<half>[ap]m)?")]
    private static partial Regex Parts { get; }
}
