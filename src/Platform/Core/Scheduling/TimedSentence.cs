using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>
/// A request split into its action and its time: "schedule a daily backup of db at 1am" is "back up db" and
/// "daily, at 1am". The time is at the start, at the end, or an adjective of the action.
/// </summary>
/// <param name="Action">The request without its time, as a command.</param>
/// <param name="Time">Text for <see cref="ScheduleReader.ReadFromSentence"/>.</param>
/// <param name="Keep">The number in "and keep 7".</param>
internal sealed partial record TimedSentence(string Action, string Time, int? Keep)
{
    private const int MaxLength = 300;
    private const int MaxTimeWords = 16;
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const string Courtesy =
        "(?:(?:please|can you|could you|would you|i want|i need|i'd like|i would like)(?: to)? )*";

    /// <summary>Returns the possible splits of a request for an action, those with the longest time first.</summary>
    public static IEnumerable<TimedSentence> Split(string text)
    {
        text = Opening.Replace(Trim(text), "");
        int? keep = null;
        if (Retention.Match(text) is { Success: true } retention)
        {
            var count = TimeWords.Normalize(retention.Groups["count"].Value);
            if (int.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            {
                (keep, text) = (number, text.Remove(retention.Index, retention.Length));
            }
        }

        return FindTimes(text).Select(s => Create(s.Prefix, s.Middle, s.Suffix, keep)).OfType<TimedSentence>();
    }

    /// <summary>Like <see cref="Split"/>, for free text that stays as it is, such as a reminder.</summary>
    public static IEnumerable<TimedSentence> SplitText(string text) =>
        from split in FindTimes(Trim(text))
        // In "in 2 hours to check the backup at 3", the second time belongs to the text.
        where split.Prefix.Length == 0 != (split.Suffix.Length == 0)
        where
            split.Suffix.Length == 0
            || !OpenEnd.IsMatch(split.Middle)
            || split.Suffix.Contains(' ', StringComparison.Ordinal)
        select new TimedSentence(split.Middle, split.Prefix + split.Suffix, null);

    private static string Trim(string text) =>
        text.Length > MaxLength
            ? ""
            : Ending.Replace(string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)), "");

    private static IEnumerable<(string Prefix, string Middle, string Suffix)> FindTimes(string text)
    {
        var words = text.Split(' ');
        var lengths = Enumerable.Range(0, Math.Min(words.Length, MaxTimeWords)).ToList();
        var prefixes = lengths.FindAll(n => n == 0 || ScheduleReader.IsTime(Join(words[..n])));
        var suffixes = lengths.FindAll(n => n == 0 || ScheduleReader.IsTime(Join(words[^n..])));
        return from prefix in prefixes
            from suffix in suffixes
            where prefix + suffix < words.Length
            orderby prefix + suffix descending
            select (Join(words[..prefix]), Join(words[prefix..^suffix]), Join(words[^suffix..]));
    }

    private static string Join(string[] words) => string.Join(' ', words).TrimEnd(',', ':');

    private static TimedSentence? Create(string prefix, string action, string suffix, int? keep)
    {
        var frequency = "";
        var verb = SchedulingVerb.Match(action);
        if (verb.Success)
        {
            action = verb.Groups["action"].Value;
        }

        if (NounPhrase.Match(action) is { Success: true } noun)
        {
            // "Daily backups of db" asks for a list.
            var isRequest = verb.Success || noun.Groups["verb"].Success || keep is not null || suffix.Length > 0;
            if (noun.Groups["plural"].Success && !isRequest)
            {
                return null;
            }

            frequency = noun.Groups["frequency"].Value;
            var name = noun.Groups["noun"].Value.ToLowerInvariant();
            action = $"{(name is "backup" ? "back up" : name)} {noun.Groups["target"].Value}";
        }

        var time = string.Join(", ", ((string[])[prefix, frequency, suffix]).Where(part => part.Length > 0));
        return time.Length == 0 || OpenEnd.IsMatch(action) ? null : new(action, time, keep);
    }

    [GeneratedRegex(@"\A(?:(?:ok|okay|alright|great|cool|thanks|oh|so|and|also),? )+", Options)]
    private static partial Regex Opening { get; }

    [GeneratedRegex(@"(?:,? (?:please|thanks|thank you))?(?:(?<!\.[Mm])\.|[!?])*\z", Options)]
    private static partial Regex Ending { get; }

    [GeneratedRegex(
        @",? (?:and |but )?(?:only )?(?:keep(?:ing)?|retain(?:ing)?) (?:only )?(?:the )?(?:last |latest |newest |most recent )?"
            + @"(?<count>[0-9]{1,3}|[a-z]+)(?: (?:snapshots?|backups?|copies|versions|of them))?(?=,|\z)",
        Options
    )]
    private static partial Regex Retention { get; }

    [GeneratedRegex($@"\A{Courtesy}(?:schedule|set up|setup) (?<action>.+?)(?: for)?\z", Options)]
    private static partial Regex SchedulingVerb { get; }

    [GeneratedRegex(
        $@"\A{Courtesy}(?:(?<verb>create|take|make|do|add|run) )?(?:an? )?"
            + "(?:(?<frequency>hourly|daily|nightly|weekly|monthly|quarterly|yearly) )?"
            + @"(?<noun>restore (?:drill|test)|backup|snapshot|restart|reboot|shutdown|start|update|upgrade)"
            + @"(?<plural>s)?(?: schedule)? (?:of|for) (?<target>.+)\z",
        Options
    )]
    private static partial Regex NounPhrase { get; }

    // After these words, the time is a limit ("until 6pm") or a name ("called nightly"), not the time of the action.
    [GeneratedRegex(
        @"\b(?:to|for|from|until|till|by|of|in|at|the|before|after|around|about|since|not|every|called|named|tagged|tag|pool|storage|snapshot)\z",
        Options
    )]
    private static partial Regex OpenEnd { get; }
}
