using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>The vocabulary of time phrases: numbers, weekdays, months and units.</summary>
internal static partial class TimeWords
{
    public const string Weekday =
        "(?:mon(?:day)?|tue(?:s|sday)?|wed(?:s|nesday)?|thu(?:r|rs|rsday)?|fri(?:day)?|sat(?:urday)?|sun(?:day)?)";
    public const string Month =
        "(?:jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?"
        + "|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)";
    public const string Unit = "(?:min(?:ute)?s?|m|h(?:(?:ou)?rs?)?|d(?:ays?)?|w(?:eeks?)?)";

    private const string Cardinals =
        "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen "
        + "eighteen nineteen twenty";
    private const string Ordinals =
        "first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth "
        + "fifteenth sixteenth seventeenth eighteenth nineteenth twentieth";

    private static readonly string[] WeekdayNames = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

    private static readonly FrozenDictionary<string, string> Replacements = new Dictionary<string, string>(
        Cardinals
            .Split(' ')
            .Select((word, index) => KeyValuePair.Create(word, $"{index + 1}"))
            .Concat(Ordinals.Split(' ').Select((word, index) => KeyValuePair.Create(word, $"{index + 1}th"))),
        StringComparer.Ordinal
    )
    {
        ["thirty"] = "30",
        ["forty"] = "40",
        ["fifty"] = "50",
        ["sixty"] = "60",
        ["ninety"] = "90",
        ["each"] = "every",
        ["everyday"] = "every day",
        ["everynight"] = "every night",
        ["midday"] = "noon",
        ["tmrw"] = "tomorrow",
        ["tonite"] = "tonight",
        ["thru"] = "through",
        ["&"] = "and",
        ["@"] = "at",
        ["a.m."] = "am",
        ["a.m"] = "am",
        ["p.m."] = "pm",
        ["p.m"] = "pm",
        ["’"] = "'",
        ["–"] = "-",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns the text in lower case, with single spaces, digits for numbers and one spelling for synonyms.</summary>
    public static string Normalize(string text)
    {
        var lower = text.ToLowerInvariant().Replace("@", "@ ", StringComparison.Ordinal);
        var replaced = Word.Replace(lower, word => Replacements.GetValueOrDefault(word.Value, word.Value));
        return string.Join(' ', replaced.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Returns 1 for Monday and 7 for Sunday.</summary>
    public static int GetWeekday(string name) => Array.IndexOf(WeekdayNames, name[..3]) + 1;

    public static int GetWeekday(DateTime date) => (((int)date.DayOfWeek + 6) % 7) + 1;

    public static string AbbreviateWeekday(int weekday) => WeekdayNames[weekday - 1];

    public static int GetMonth(string name) =>
        DateTime.ParseExact($"{name[..3]} 2000", "MMM yyyy", CultureInfo.InvariantCulture).Month;

    public static TimeSpan GetUnit(string unit) =>
        unit[0] switch
        {
            'm' when unit.StartsWith("mo", StringComparison.Ordinal) => TimeSpan.FromDays(30),
            'm' => TimeSpan.FromMinutes(1),
            'h' => TimeSpan.FromHours(1),
            'd' => TimeSpan.FromDays(1),
            _ => TimeSpan.FromDays(7),
        };

    [GeneratedRegex(@"[ap]\.m\b\.?|[a-z]+|[&@’–]")]
    private static partial Regex Word { get; }
}
