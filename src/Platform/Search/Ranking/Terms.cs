using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Search;

/// <summary>Splits text into search terms: placeholders, and the stems of all words but the most common.</summary>
internal static partial class Terms
{
    private const int MinStemLength = 3;

    private static readonly FrozenSet<string> StopWords = (
        "a an the of on in at to for is are was were be been do does did i me my we our you your it its that this "
        + "these those there please can could would will and or with as by so just some any have has had got "
        + "s t m re ve d ll am about hey hi hello thanks really actually quick quickly currently right now moment "
        + "still yet also current btw again exactly anyway even lol hmm um wondering curious little damn bloody"
    )
        .Split(' ')
        .ToFrozenSet(StringComparer.Ordinal);

    private static readonly string[] Suffixes = ["ing", "ed", "ion"];

    /// <summary>The words of a row count as its first word, so that an example stands for all of its variants.</summary>
    private static readonly string[] SynonymRows =
    [
        "okay ok fine healthy health alright good well",
        "show list display tell",
        "memory ram",
        "cpu processor",
        "core cpus vcpu vcpus",
        "container lxc ct",
        "node host computer",
        "restart reboot",
        "down offline",
        "online alive",
        "disk drive",
        "problem issue trouble",
        "most highest biggest largest heaviest",
        "least lowest smallest",
        "nearly almost",
        "temperature temp",
        "certificate cert",
        "config configuration",
        "anything something",
        "what which",
        "use usage using used utilization utilisation consume consumption",
        "free left available remaining",
        "recent recently lately latest newest",
        "last past",
        "eat hog chew gobble devour hammer",
        "big large huge",
        "average avg",
        "checksum cksum",
        "traffic throughput bandwidth",
        "distribution distro",
        "network net",
        "percent pct",
        "break broke broken busted",
        "worry worried concern",
        "overview summary summarize rundown",
        "strange weird odd unusual dodgy funky fishy",
        "anyone anybody someone somebody",
        "{time} today tonight yesterday overnight night morning afternoon evening minute hour day month year ago",
        "{time} monday tuesday wednesday thursday friday saturday sunday",
    ];

    private static readonly FrozenDictionary<string, string> Synonyms = SynonymRows
        .Select(row => Array.ConvertAll(row.Split(' '), Stem))
        .SelectMany(stems => stems, (stems, stem) => (Stem: stem, Term: stems[0]))
        .Distinct()
        .ToFrozenDictionary(pair => pair.Stem, pair => pair.Term, StringComparer.Ordinal);

    public static string[] Parse(string text) =>
        [
            .. SplitWords(text)
                .Where(word => !StopWords.Contains(word))
                .Select(Stem)
                .Select(stem => Synonyms.GetValueOrDefault(stem, stem))
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>Returns the words and placeholders in lower case.</summary>
    public static IEnumerable<string> SplitWords(string text) =>
        Word.Matches(text.ToLowerInvariant()).Select(match => match.Value);

    /// <summary>Gives "migrate", "migrated" and "migrations" the same stem.</summary>
    private static string Stem(string word)
    {
        if (word.Length > 4 && word.EndsWith("ies", StringComparison.Ordinal))
        {
            word = $"{word[..^3]}y";
        }
        else if (word.Length > 2 && word[^1] == 's' && word[^2] is not ('s' or 'u') && word is not "ups")
        {
            word = word[..^1];
        }

        var suffix = Array.Find(Suffixes, suffix => word.EndsWith(suffix, StringComparison.Ordinal));
        if (suffix is not null && word.Length - suffix.Length >= MinStemLength)
        {
            word = word[..^suffix.Length];
        }

        if (word.Length > MinStemLength && word[^1] == 'e')
        {
            word = word[..^1];
        }

        return word.Length > MinStemLength && word[^1] == word[^2] ? word[..^1] : word;
    }

    [GeneratedRegex(@"\{[a-z]+\}|[\p{L}\p{N}]+")]
    private static partial Regex Word { get; }
}
