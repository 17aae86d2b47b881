using System.Collections.Frozen;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>Phrase lists and rules that identify questions, courtesy phrases, hedges and conditions.</summary>
internal static class PhrasePatterns
{
    private static readonly FrozenSet<string> DeferralWords = WordLists.GetSet("deferral-words");
    private static readonly FrozenSet<string> WordsAfterImperativeDo = WordLists.GetSet("words-after-imperative-do");
    private static readonly FrozenSet<string> StatementOpeners = WordLists.GetSet("statement-openers");
    private static readonly FrozenSet<string> LightVerbs = WordLists.GetSet("light-verbs");
    private static readonly FrozenSet<string> InformationVerbs = WordLists.GetSet("information-verbs");

    /// <summary>
    /// Polite phrases that can appear anywhere in a request. Longer phrases come first, so that a shorter one cannot
    /// mask them.
    /// </summary>
    public static readonly string[] PoliteAsides = WordLists.Get("polite-asides");

    /// <summary>A message that contains one of these phrases is not a request.</summary>
    public static readonly string[] NonRequestPhrases = WordLists.Get("non-request-phrases");

    /// <summary>Phrases that report someone else's words or an earlier statement.</summary>
    public static readonly string[] ReportedSpeech = WordLists.Get("reported-speech");

    /// <summary>Phrases that qualify a request, so that it needs confirmation before it runs.</summary>
    public static readonly string[] Hedges = WordLists.Get("hedges");

    /// <summary>Like <see cref="Hedges"/>, but these apply only to the sentence that contains them.</summary>
    public static readonly string[] UncertaintyWords = ["maybe", "perhaps", "i think", "i guess", "probably"];

    public static readonly FrozenSet<string> Openers = WordLists.GetSet("clause-openers");

    /// <summary>Phrases that introduce a desired state: "I want plex restarted".</summary>
    public static readonly string[] DesirePhrases = WordLists.Get("desire-phrases");

    private static readonly string[] PermissionPhrases = WordLists.Get("permission-phrases");

    // Polite phrases that introduce a request. Longer phrases come first, so that a shorter one cannot mask them.
    public static readonly string[] CourtesyPrefixes = [.. PermissionPhrases, .. WordLists.Get("courtesy-prefixes")];

    // Words that do not affect whether a clause is a question or a request.
    private static readonly FrozenSet<string> Fillers = WordLists.GetSet("fillers");

    private static readonly string[][] CourtesyPrefixWords = [.. CourtesyPrefixes.Select(c => c.Split(' '))];

    private static readonly FrozenSet<string> Interrogatives = WordLists.GetSet("interrogatives");

    private static readonly FrozenSet<string> Auxiliaries = WordLists.GetSet("auxiliaries");

    private static readonly FrozenSet<string> ConditionWords = WordLists.GetSet("condition-words");

    /// <summary>
    /// Whether the word postpones a request or makes it conditional, which the assistant cannot honor.
    /// </summary>
    public static bool IsDeferralWord(string word) => DeferralWords.Contains(word);

    public static bool IsCondition(List<string> words) =>
        ConditionWords.Contains(words[0]) && words is not ["if", "you", "could" or "would", ..]
        || words is ["let", "us", "say", ..];

    /// <summary>Whether the clause asks for information.</summary>
    public static bool IsQuestion(TokenizedText clause, bool isPolite)
    {
        var words = clause.Words;
        var first = words[0];
        var second = words.ElementAtOrDefault(1) ?? "";
        var third = words.ElementAtOrDefault(2) ?? "";
        if (clause.StartsWithAny(PermissionPhrases))
        {
            return false;
        }

        if (Interrogatives.Contains(first))
        {
            return !(
                first is "how" && second is "about"
                || first is "why" && isPolite && clause.StartsWithAny("why do not you", "why do you not")
            );
        }

        if (first is "when")
        {
            return Auxiliaries.Contains(second) || second is "will" or "would" or "can" or "could" or "do" or "have";
        }

        if (Auxiliaries.Contains(first))
        {
            return !clause.StartsWithAny(
                "might you",
                "is there any chance you",
                "is there a chance you",
                "is it possible for you to"
            );
        }

        // The subject decides: "can you do it" is a request, "can it be done" is a question.
        if (first is "can" or "could" or "would" or "will")
        {
            return AsksForInformation(words)
                || second switch
                {
                    "you" => false,
                    "not" => third is not "you",
                    "i" => third is not ("get" or "have"),
                    "somebody" or "someone" => !isPolite,
                    "we" => !isPolite && third is not "get",
                    _ => !clause.StartsWithAny("would it be possible to", "would it be possible for you"),
                };
        }

        return first switch
        {
            "do" => !Vocabulary.StartsAction(words, 1)
                && !WordsAfterImperativeDo.Contains(second)
                && !clause.StartsWithAny("do you mind", "do you think you could", "do you think you can"),
            "have" => second is "you" or "we" or "i" or "they" or "there" or "any" or "all" or "not",
            "any" => second is not "chance",
            "anyone"
            or "anybody"
            or "anything"
            or "tell"
            or "show"
            or "list"
            or "count"
            or "check"
            or "find"
            or "look"
            or "explain"
            or "describe"
            or "remind"
            or "teach"
            or "compare" => true,
            "give" => second is "me" or "us",
            "let" => second is "me",
            _ => false,
        };
    }

    /// <summary>Whether the clause describes what someone does or did: "we restart plex every week".</summary>
    public static bool IsStatement(IReadOnlyList<string> words) => StatementOpeners.Contains(words[0]);

    /// <summary>Whether the clause contains an indirect question, such as "what stopping nas does".</summary>
    public static bool HasEmbeddedQuestion(TokenizedText clause) =>
        clause.Words.Skip(1).Any(w => Interrogatives.Contains(w) || w is "whether" or "about");

    /// <summary>
    /// Whether the clause starts with a light verb, where the following noun names the action: "do a restart".
    /// </summary>
    public static bool StartsWithLightVerb(List<string> words) =>
        LightVerbs.Contains(words[0])
        && words.Count > 1
        && words[1] is not ("me" or "us" or "you" or "i" or "we" or "not");

    /// <summary>
    /// Removes the courtesy phrases before the verb of a clause, and returns the remaining words and the removed
    /// phrases.
    /// </summary>
    public static (List<string> Remaining, List<string> Courtesies) StripCourtesies(IReadOnlyList<string> words)
    {
        var remaining = words.ToList();
        var courtesies = new List<string>();
        for (var removedAny = true; removedAny; )
        {
            while (
                remaining.Count > 1
                && (
                    Fillers.Contains(remaining[0])
                    || remaining[0].Length > 4 && remaining[0].EndsWith("ly", StringComparison.Ordinal)
                )
            )
            {
                remaining.RemoveAt(0);
            }

            removedAny = false;
            foreach (var prefix in CourtesyPrefixWords)
            {
                if (
                    remaining.Count <= prefix.Length
                    || !remaining.Take(prefix.Length).SequenceEqual(prefix, StringComparer.Ordinal)
                )
                {
                    continue;
                }

                if (
                    prefix is ["get"] or ["have"] or ["let", "us"] or ["go"] && Vocabulary.StartsAction(remaining, 0)
                    || prefix is ["have"] && remaining[1] is "to"
                )
                {
                    continue;
                }

                remaining.RemoveRange(0, prefix.Length);
                courtesies.Add(string.Join(' ', prefix));
                removedAny = true;
                break;
            }
        }

        return (remaining, courtesies);
    }

    private static bool AsksForInformation(IReadOnlyList<string> words) =>
        words.Skip(2).Take(2).Any(w => InformationVerbs.Contains(w))
        || words.Count > 3 && words[2] is "let" && words[3] is "me";
}
