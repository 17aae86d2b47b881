using System.Collections.Frozen;
using System.Globalization;

namespace Jarvis.Assistant.Chat;

/// <summary>The condition in a message such as "tell me if db goes over 90%". Every word must be accounted for.</summary>
internal sealed record ConditionPhrase(StandingCondition Condition, int? Percent)
{
    private const int FullPercent = 95;

    private static readonly FrozenSet<string> Fillers = WordLists.GetSet("standing-fillers");

    private static readonly (string Opener, Opening Kind)[] Openers =
    [
        .. from verb in WordLists.Get("standing-notify")
        from link in WordLists.Get("standing-when").Append("if")
        select ($"{verb} {link}", link is "if" ? Opening.If : Opening.When),
        .. WordLists.Get("standing-watch").Select(opener => (opener, Opening.Watch)),
    ];

    private static readonly FrozenDictionary<string, StandingCondition> Metrics = CreateTable(
        ("standing-memory", StandingCondition.MemoryAbove),
        ("standing-cpu", StandingCondition.CpuAbove),
        ("standing-disk", StandingCondition.DiskAbove)
    );

    private static readonly FrozenDictionary<string, StandingCondition> Work = CreateTable(
        ("standing-backup", StandingCondition.BackupFinished),
        ("standing-migration", StandingCondition.MigrationFinished),
        ("standing-restore", StandingCondition.RestoreFinished),
        ("standing-task", StandingCondition.TaskFinished),
        ("standing-resilver", StandingCondition.ResilverFinished),
        ("standing-scrub", StandingCondition.ScrubFinished)
    );

    private static readonly FrozenDictionary<string, StandingCondition> Predicates = CreateTable(
        ("standing-above", StandingCondition.AnyUsageAbove),
        ("standing-full", StandingCondition.DiskAbove),
        ("standing-up", StandingCondition.Up),
        ("standing-down", StandingCondition.Down),
        ("standing-finished", StandingCondition.TaskFinished)
    );

    internal enum Opening
    {
        If,
        When,
        Watch,
    }

    /// <summary>Whether the word names a metric or a kind of task, which a storage or a guest can be called too.</summary>
    public static bool IsKeyword(string word) => Metrics.ContainsKey(word) || Work.ContainsKey(word);

    /// <summary>Returns the words after an opener such as "tell me if", or null if there is none.</summary>
    public static (Opening Kind, List<string> Words)? RemoveOpener(IEnumerable<string> words)
    {
        var text = string.Join(' ', words.Where(word => word.Length > 0));
        var courtesy = Array.Find(WordLists.Get("standing-courtesy"), StartsWith);
        text = courtesy is null ? text : text[(courtesy.Length + 1)..];
        // "When db is back, let me know".
        if (
            Array.Find(WordLists.Get("standing-notify"), verb => text.EndsWith($" {verb}", StringComparison.Ordinal)) is
            { } last
        )
        {
            text = $"{last} {text[..^(last.Length + 1)]}";
        }

        return Array.Find(Openers, entry => StartsWith(entry.Opener)) is ({ } opener, var kind)
            ? (kind, [.. text[(opener.Length + 1)..].Split(' ')])
            : null;

        bool StartsWith(string phrase) => text.StartsWith($"{phrase} ", StringComparison.Ordinal);
    }

    /// <summary>Returns null unless the words, in which the target is masked, are one condition.</summary>
    public static ConditionPhrase? Parse(Opening opening, List<string> words)
    {
        words = words.FindAll(word => word is not TokenizedText.NamePlaceholder && !Fillers.Contains(word));
        if (words is [.., "%" or "percent", "full"])
        {
            words.RemoveAt(words.Count - 1);
        }

        var metric = Take(words, Metrics);
        if (opening is Opening.Watch)
        {
            return words.Count == 0 ? new(metric ?? StandingCondition.DownOrAnyUsageAbove, null) : null;
        }

        var work = Take(words, Work);
        int? percent = null;
        if (words is [.., _, "%" or "percent"])
        {
            words.RemoveAt(words.Count - 1);
        }

        if (
            words is [.., var number]
            && int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var value)
        )
        {
            percent = value;
            words.RemoveAt(words.Count - 1);
        }

        // "Tell me if db is down" asks about the present.
        var isQuestion = opening is Opening.If && words is ["is" or "are" or "has" or "have", ..];
        if (isQuestion || !Predicates.TryGetValue(string.Join(' ', words), out var predicate))
        {
            return null;
        }

        return (predicate, metric, work, percent) switch
        {
            (StandingCondition.AnyUsageAbove, _, null, not null) => new(metric ?? predicate, percent),
            (StandingCondition.DiskAbove, _, null, null) => new(metric ?? predicate, FullPercent),
            (StandingCondition.TaskFinished, null, _, null) => new(work ?? predicate, null),
            // "If the backup fails": the report has its result.
            (StandingCondition.Down, null, { } task, null) => new(task, null),
            (StandingCondition.Up or StandingCondition.Down, null, null, null) => new(predicate, null),
            _ => null,
        };
    }

    /// <summary>Removes the first word that the table has, and returns its condition.</summary>
    private static StandingCondition? Take(List<string> words, FrozenDictionary<string, StandingCondition> table)
    {
        if (words.Find(table.ContainsKey) is not { } word)
        {
            return null;
        }

        words.Remove(word);
        return table[word];
    }

    private static FrozenDictionary<string, StandingCondition> CreateTable(
        params (string List, StandingCondition Condition)[] lists
    ) =>
        lists
            .SelectMany(entry =>
                WordLists.Get(entry.List).Select(phrase => KeyValuePair.Create(phrase, entry.Condition))
            )
            .ToFrozenDictionary(StringComparer.Ordinal);
}
