using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>The word lists of the intent parser, and lookups in them.</summary>
internal static partial class Vocabulary
{
    private const int MinCorrectableLength = 5;
    private const string VerbPrefix = "verb.";

    private static readonly FrozenSet<string> GuestNouns = WordLists.GetSet("guest-nouns");
    private static readonly FrozenSet<string> ServiceNames = WordLists.GetSet("service-names");
    private static readonly FrozenSet<string> ResourceNouns = WordLists.GetSet("resource-nouns");
    private static readonly FrozenSet<string> VerbsAfterSubject = WordLists.GetSet("verbs-after-subject");

    private static readonly FrozenSet<string> StopWords = WordLists.GetSet("stop-words");

    private static readonly FrozenSet<string> CoreWords = WordLists.GetSet("core-words");

    // Words for the topics of questions. A word that is in none of these lists may carry meaning that the parser would
    // miss.
    private static readonly FrozenSet<string> TopicWords = WordLists.GetSet("topic-words");

    // Ordinary English words, which must not be corrected to one of the words above.
    private static readonly FrozenSet<string> OrdinaryWords = WordLists.GetSet("ordinary-words");

    /// <summary>The lexicon's <c>verb.*</c> sections, in the order of their precedence.</summary>
    private static readonly (string Section, ActionKind Action)[] VerbSections =
    [
        .. from section in Lexicon.Default.Sections
        where section.StartsWith(VerbPrefix, StringComparison.Ordinal)
        select (section, Enum.Parse<ActionKind>(section[VerbPrefix.Length..], ignoreCase: true)),
    ];

    private static readonly FrozenSet<string> ActionVerbs = VerbSections
        .SelectMany(verbs => Lexicon.Default.ListWords(verbs.Section))
        .ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Verbs for actions that do not apply to a whole guest or node. Most of them need a model.</summary>
    private static readonly FrozenSet<string> OtherActionVerbs = WordLists.GetSet("other-action-verbs");

    // The words that a typo can be corrected to, verbs first.
    private static readonly string[] SpellingCandidates =
    [
        .. ActionVerbs
            .Concat(CoreWords)
            .Concat(TopicWords)
            .Where(w => w.Length >= MinCorrectableLength)
            .Distinct(StringComparer.Ordinal),
    ];

    private static readonly FrozenSet<string> Units = WordLists.GetSet("units");

    /// <summary>
    /// Whether the word has no meaning by itself. It counts as a name only together with other words.
    /// </summary>
    public static bool IsStopWord(string word) => StopWords.Contains(word);

    /// <summary>Whether the word is in the core vocabulary, and so is unlikely to be a misspelled name.</summary>
    public static bool IsCoreWord(string word) =>
        StopWords.Contains(word) || CoreWords.Contains(word) || ActionVerbs.Contains(word) || Units.Contains(word);

    /// <summary>Whether the parser understands the word when it occurs in a question.</summary>
    public static bool IsKnownWord(string word) => IsCoreWord(word) || TopicWords.Contains(word);

    /// <summary>Returns all words for which <see cref="IsKnownWord"/> is true.</summary>
    public static HashSet<string> GetKnownWords() =>
        [.. StopWords, .. CoreWords, .. ActionVerbs, .. Units, .. TopicWords];

    /// <summary>Whether the word is a generic noun for guests or nodes.</summary>
    public static bool IsGuestNoun(string word) => GuestNouns.Contains(word);

    /// <summary>Whether the word is the name of a system service on a node.</summary>
    public static bool IsService(string word) =>
        ServiceNames.Contains(word) || word.EndsWith(".service", StringComparison.Ordinal);

    public static bool IsUnit(string word) => Units.Contains(word);

    /// <summary>
    /// Replaces unknown words that are one typo away from a known word, such as "memroy" or "contianers".
    /// </summary>
    public static TokenizedText CorrectSpelling(TokenizedText input)
    {
        // A word that is given as a name stays as typed.
        var words = input
            .Words.Select(
                (w, i) =>
                    w.Length >= MinCorrectableLength
                    && !IsCorrectlySpelled(w)
                    && !IsCorrectlySpelled(Stem(w))
                    && !IsCorrectlySpelled(w + "s")
                    && w.All(char.IsAsciiLetter)
                    && input.Words.ElementAtOrDefault(i - 1)
                        is not ("called" or "named" or "as" or "to" or "name" or "snapshot" or "tag")
                        ? FindCorrection(w) ?? w
                        : w
            )
            .ToList();
        return words.SequenceEqual(input.Words, StringComparer.Ordinal)
            ? input
            : input with
            {
                Words = words,
                WasCorrected = true,
            };
    }

    /// <summary>
    /// Returns the words that are neither a resource name nor in any word list. A single one may be meant as a guest
    /// name.
    /// </summary>
    public static IReadOnlyList<string> FindUnknownWords(TokenizedText input) =>
        [
            .. input.Words.Where(w =>
                w.Length > 2
                && w is not TokenizedText.NamePlaceholder
                && !IsStopWord(w)
                && !IsCorrectlySpelled(w)
                && !IsCorrectlySpelled(Stem(w))
                && w.Any(char.IsAsciiLetter)
            ),
        ];

    public static bool IsCorrectlySpelled(string word) => IsKnownWord(word) || OrdinaryWords.Contains(word);

    private static string Stem(string word)
    {
        if (word.EndsWith("ing", StringComparison.Ordinal))
        {
            return word[..^3];
        }

        return word.EndsWith("ed", StringComparison.Ordinal) ? word[..^2] : word.TrimEnd('s', 'e');
    }

    private static string? FindCorrection(string word) =>
        Array.Find([Lengthened.Replace(word, "$1"), Lengthened.Replace(word, "$1$1")], IsCorrectlySpelled)
        ?? SpellingCandidates.FirstOrDefault(s => s[0] == word[0] && FuzzyMatcher.IsTypo(word, s));

    /// <summary>A letter that is repeated for emphasis: "sloooow".</summary>
    [GeneratedRegex(@"([a-z])\1{2,}")]
    private static partial Regex Lengthened { get; }

    /// <summary>
    /// Finds the first action in the words and its index. In a two-word verb, the second word decides: "take a
    /// snapshot", "start a backup".
    /// </summary>
    public static (ActionKind Action, int At)? FindAction(IReadOnlyList<string> words, int from = 0)
    {
        var tokens = Token.FromWords(words);
        var nouns = Lexicon.Default.Mark(tokens, "not:verb");
        return VerbSections
            .SelectMany(
                verbs => Lexicon.Default.Find(verbs.Section, tokens),
                (verbs, match) => (verbs.Action, At: match.Marked[0], match.End)
            )
            .Where(verb => verb.At >= from && !nouns.Contains(verb.At))
            .OrderBy(verb => verb.At)
            .ThenBy(verb => verb.End == verb.At + 1)
            .Select(verb => ((ActionKind, int)?)(verb.Action, verb.At))
            .FirstOrDefault();
    }

    /// <summary>
    /// Returns a copy in which action verbs that only a model can handle are replaced with a known action verb.
    /// </summary>
    public static TokenizedText NormalizeActionVerbs(TokenizedText input) =>
        input.WithWords([
            .. input.Words.Select((w, i) => OtherActionVerbs.Contains(w) && IsVerb(input.Words, i) ? "set" : w),
        ]);

    // "Free space", "update history" and "the backup schedule" are noun phrases. A verb needs an object.
    private static bool IsVerb(IReadOnlyList<string> words, int index) =>
        (index == 0 || words[index - 1] is not ("backup" or "backups" or "snapshot" or "snapshots"))
        && index + 1 < words.Count
        && words[index + 1] is var next
        && next is not ("me" or "us" or "on" or "about" or "of" or "for" or "in")
        && !IsSentenceSubject(words, index)
        && (IsStopWord(next) || !IsKnownWord(next) || words[index] is not "free" && IsResourceNoun(next));

    /// <summary>
    /// Whether the action word and its object are the subject of a statement: "upgrade node pve2 did not work".
    /// </summary>
    public static bool IsSentenceSubject(IReadOnlyList<string> words, int index) =>
        words
            .Skip(index + 1)
            .SkipWhile(w => w is "" or TokenizedText.NamePlaceholder or "on" || IsResourceNoun(w))
            .Take(2)
            .ToList() switch
        {
            // "Restart failed services."
            ["failed", var next] => IsStopWord(next) || next is "last" or "yesterday" or "today",
            [_, "you"] => false,
            [var verb, ..] => verb is "failed" || VerbsAfterSubject.Contains(verb),
            _ => false,
        };

    private static bool IsResourceNoun(string word) => ResourceNouns.Contains(word.TrimEnd('s'));

    /// <summary>Whether an action verb starts at this index.</summary>
    public static bool StartsAction(IReadOnlyList<string> words, int index) =>
        index < words.Count && FindAction([.. words.Skip(index)]) is { At: 0 };
}
