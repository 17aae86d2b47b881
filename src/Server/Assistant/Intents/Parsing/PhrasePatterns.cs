using System.Collections.Frozen;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>Phrase lists and rules that identify questions, courtesy phrases, hedges and conditions.</summary>
internal static class PhrasePatterns
{
    /// <summary>
    /// Polite phrases that can appear anywhere in a request. Longer phrases come first, so that a shorter one cannot
    /// mask them.
    /// </summary>
    public static readonly string[] PoliteAsides =
    [
        "if it is not too much trouble",
        "if it is no trouble",
        "if that is okay with you",
        "if that is okay",
        "if it is okay with you",
        "if you do not mind",
        "if you would be so kind",
        "if you please",
        "if you could please",
        "if you have a moment",
        "if you have a minute",
        "if you have time",
        "when you have a moment",
        "when you have a minute",
        "when you have a second",
        "when you have a sec",
        "when you have time",
        "when you get a chance",
        "when you get a minute",
        "when you get a moment",
        "when you find the time",
        "when you are ready",
        "whenever you can",
        "when you can",
        "as soon as you can",
        "as soon as possible",
        "if you can",
        "if possible",
        "at your convenience",
        "when you are free",
        "whenever you are ready",
        "whenever you are free",
        "when you are done",
        "i was wondering if you could",
        "i was wondering if you can",
        "i was wondering if you would",
        "i wonder if you could",
        "i wonder if you can",
        "i was hoping you could",
        "once more",
        "one more time",
        "for me",
        "right away",
        "right now",
        "straight away",
        "at once",
    ];

    /// <summary>A message that contains one of these phrases is not a request.</summary>
    public static readonly string[] NonRequestPhrases =
    [
        "what if",
        "what happens",
        "what would happen",
        "what will happen",
        "know if",
        "know whether",
        "know how",
        "know what",
        "know why",
        "know when",
        "know who",
        "to know",
        "wondering",
        "wonder if",
        "wonder whether",
        "not sure",
        "unsure",
        "thinking about",
        "thinking of",
        "considering",
        "good idea",
        "any idea",
        "any ideas",
        "wise to",
        "changed my mind",
        "was going to",
        "were going to",
        "was about to",
        "just asking",
        "just curious",
        "hypothetically",
        "in theory",
        "theoretically",
        "if you were",
        "if i were",
        "supposed to",
        "how to",
        "no need to",
        "not to",
        "not need to",
        "never mind",
        "nevermind",
        "forget about",
        "hold off",
        "refrain from",
        "instead of",
        "let us not",
        "would rather not",
        "rather than",
        "leave alone",
        "wait before",
        "cancel",
        "scratch that",
        "second thought",
        "second thoughts",
        "actually no",
        "instructions",
        "steps to",
        "way to",
        "ways to",
        "find out",
        "vm like",
        "vms like",
        "container like",
        "containers like",
        "guest like",
        "guests like",
        "machine like",
        "machines like",
        "such as",
    ];

    /// <summary>Phrases that report someone else's words or an earlier statement.</summary>
    public static readonly string[] ReportedSpeech =
    [
        "said",
        "says",
        "thinks",
        "told me",
        "told us",
        "tells me",
        "asked me",
        "asks me",
        "asked us",
        "wants me",
        "suggested",
        "suggests",
        "recommends",
        "recommended",
        "according to",
        "wrote",
        "advised",
        "advises",
    ];

    /// <summary>Phrases that qualify a request, so that it needs confirmation before it runs.</summary>
    public static readonly string[] Hedges =
    [
        "or would that",
        "or will that",
        "or should i",
        "or is that",
        "or would it",
        "or not",
        "wait no",
        "no wait",
        "not yet",
        "is that okay",
        "is that safe",
        "would that",
        "except",
        "apart from",
        "but not",
        "next week",
        "at midnight",
        "at the weekend",
        "over the weekend",
        "on monday",
        "on tuesday",
        "on wednesday",
        "on thursday",
        "on friday",
        "on saturday",
        "on sunday",
        "every night",
        "every day",
        "every hour",
        "every week",
        "each night",
        "each day",
    ];

    /// <summary>Like <see cref="Hedges"/>, but these apply only to the sentence that contains them.</summary>
    public static readonly string[] UncertaintyWords = ["maybe", "perhaps", "i think", "i guess", "probably"];

    public static readonly FrozenSet<string> Openers = FrozenSet.ToFrozenSet(
        [
            "hey",
            "hi",
            "hello",
            "jarvis",
            "okay",
            "oh",
            "um",
            "uh",
            "so",
            "well",
            "right",
            "alright",
            "sir",
            "yo",
            "thanks",
            "and",
            "but",
            "then",
            "now",
            "just",
            "also",
            "actually",
            "yes",
            "yeah",
            "sure",
            "because",
            "hm",
            "hmm",
            "good",
            "morning",
            "evening",
        ],
        StringComparer.Ordinal
    );

    /// <summary>Phrases that introduce a desired state: "I want plex restarted".</summary>
    public static readonly string[] DesirePhrases =
    [
        "i would like",
        "we would like",
        "i would appreciate",
        "i want",
        "we want",
        "i need",
        "we need",
        "need",
        "want",
        "have",
        "get",
        "id like",
        "can you get",
        "could you get",
        "can you have",
        "could you have",
        "would you have",
        "would you get",
        "can i get",
        "could i get",
        "can i have",
        "could i have",
        "may i have",
        "can we get",
        "could we get",
        "make sure",
        "see that",
        "see to it",
        "any chance of",
    ];

    private static readonly string[] PermissionPhrases =
    [
        "would it be okay to ask you to",
        "may i ask you to",
        "can i ask you to",
        "could i ask you to",
        "might i ask you to",
        "can i get you to",
        "could i get you to",
        "can i have you",
        "could i have you",
        "could i trouble you to",
        "can i trouble you to",
        "can i bother you to",
        "could i bother you to",
    ];

    // Polite phrases that introduce a request. Longer phrases come first, so that a shorter one cannot mask them.
    public static readonly string[] CourtesyPrefixes =
    [
        .. PermissionPhrases,
        "would it be possible for you to",
        "would it be possible to",
        "is it possible for you to",
        "would you be so kind as to",
        "would you be so kind to",
        "would you be so kind and",
        "would you be so good as to",
        "would you be kind enough to",
        "could you be so kind as to",
        "could you be so kind and",
        "be so kind as to",
        "be so kind and",
        "be so kind to",
        "be so good as to",
        "be so good and",
        "i would be grateful if you could",
        "i would be grateful if you would",
        "i would be happy if you could",
        "i would appreciate it if you could",
        "i would appreciate it if you would",
        "i would appreciate it if you",
        "i would appreciate you",
        "i would really appreciate it if you could",
        "it would be great if you could",
        "it would be nice if you could",
        "it would be lovely if you could",
        "it would be good if you could",
        "it would be great if you",
        "it would be nice if you",
        "it would help if you could",
        "it would help if you",
        "i would love it if you could",
        "i would love you to",
        "i would love for you to",
        "would you be able to",
        "is there any chance you could",
        "is there any chance you can",
        "is there any chance you",
        "is there a chance you could",
        "any chance you could",
        "any chance you can",
        "any chance you",
        "any chance of you",
        "any chance of",
        "do you think you could",
        "do you think you can",
        "do you mind",
        "would you mind",
        "could you possibly",
        "might you",
        "if you could",
        "if you would",
        "can you go ahead and",
        "could you go ahead and",
        "can you help me",
        "could you help me",
        "can you",
        "could you",
        "would you",
        "will you",
        "i would like you to",
        "i would like to have",
        "i would like to",
        "i would like",
        "i want you to",
        "i want to",
        "i want",
        "i need you to",
        "i need to have",
        "i need to",
        "i need",
        "we need to",
        "we need you to",
        "we want to",
        "we should",
        "i have to",
        "we have to",
        "could somebody",
        "could someone",
        "can somebody",
        "can someone",
        "would somebody",
        "would someone",
        "can we",
        "could we",
        "shall we",
        "go ahead and",
        "go on and",
        "go and",
        "go on",
        "go",
        "do me a favour and",
        "do me a favour",
        "do me the favour and",
        "be a dear and",
        "be kind and",
        "you can",
        "you may",
        "you should",
        "you could",
        "you must",
        "you have to",
        "feel free to",
        "make sure to",
        "make sure that you",
        "make sure you",
        "try to",
        "try and",
        "try",
        "have a go at",
        "let us",
        "have",
        "it is time to",
        "time to",
        "proceed to",
        "proceed and",
        "help me to",
        "help me",
        "why do not you",
        "why do you not",
        "mind",
        "get",
        "your task is to",
        "please",
        "i think",
        "i mean",
    ];

    // Words that do not affect whether a clause is a question or a request.
    private static readonly FrozenSet<string> Fillers = FrozenSet.ToFrozenSet(
        ["to", "live", "perhaps", "maybe", "just", "now", "then", "again"],
        StringComparer.Ordinal
    );

    private static readonly string[][] CourtesyPrefixWords = [.. CourtesyPrefixes.Select(c => c.Split(' '))];

    private static readonly FrozenSet<string> Interrogatives = FrozenSet.ToFrozenSet(
        ["what", "why", "who", "where", "which", "how", "whose", "whom"],
        StringComparer.Ordinal
    );

    private static readonly FrozenSet<string> Auxiliaries = FrozenSet.ToFrozenSet(
        ["is", "are", "was", "were", "does", "did", "has", "had", "am", "must", "might", "should", "shall", "may"],
        StringComparer.Ordinal
    );

    private static readonly FrozenSet<string> ConditionWords = FrozenSet.ToFrozenSet(
        [
            "if",
            "when",
            "whenever",
            "once",
            "after",
            "before",
            "unless",
            "until",
            "till",
            "while",
            "as",
            "in",
            "at",
            "assuming",
            "suppose",
            "supposing",
            "imagine",
            "provided",
            "say",
            "tomorrow",
            "tonight",
            "later",
        ],
        StringComparer.Ordinal
    );

    /// <summary>
    /// Whether the word postpones a request or makes it conditional, which the assistant cannot honor.
    /// </summary>
    public static bool IsDeferralWord(string word) =>
        word
            is "if"
                or "when"
                or "whenever"
                or "once"
                or "after"
                or "unless"
                or "until"
                or "till"
                or "tomorrow"
                or "tonight"
                or "later"
                or "afterwards"
                or "soon";

    public static bool IsCondition(List<string> words) =>
        ConditionWords.Contains(words[0]) && words is not ["if", "you", "could" or "would", ..]
        || words is ["let", "us", "say", ..];

    /// <summary>Whether the clause asks for information.</summary>
    public static bool IsQuestion(TokenizedText clause, bool isPolite)
    {
        var words = clause.Words;
        var (first, second, third) = (words[0], words.ElementAtOrDefault(1) ?? "", words.ElementAtOrDefault(2) ?? "");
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
                && second is not ("me" or "a" or "an" or "the" or "it" or "that" or "so" or "another" or "not")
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
    public static bool IsStatement(IReadOnlyList<string> words) =>
        words[0]
            is "i"
                or "we"
                or "they"
                or "he"
                or "she"
                or "it"
                or "somebody"
                or "someone"
                or "people"
                or "looks"
                or "seems"
                or "apparently"
                or "whether";

    /// <summary>Whether the clause contains an indirect question, such as "what stopping nas does".</summary>
    public static bool HasEmbeddedQuestion(TokenizedText clause) =>
        clause.Words.Skip(1).Any(w => Interrogatives.Contains(w) || w is "whether" or "about");

    /// <summary>
    /// Whether the clause starts with a light verb, where the following noun names the action: "do a restart".
    /// </summary>
    public static bool StartsWithLightVerb(List<string> words) =>
        words[0]
            is "do"
                or "perform"
                or "trigger"
                or "initiate"
                or "execute"
                or "run"
                or "issue"
                or "make"
                or "give"
                or "let"
                or "force"
                or "carry"
                or "schedule"
        && words.Count > 1
        && words[1] is not ("me" or "us" or "you" or "i" or "we" or "not");

    /// <summary>
    /// Removes the courtesy phrases before the verb of a clause, and returns the remaining words and the removed
    /// phrases.
    /// </summary>
    public static (List<string> Remaining, List<string> Courtesies) StripCourtesies(IReadOnlyList<string> words)
    {
        var (remaining, courtesies) = (words.ToList(), new List<string>());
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
        words
            .Skip(2)
            .Take(2)
            .Any(w =>
                w
                    is "tell"
                        or "show"
                        or "explain"
                        or "see"
                        or "check"
                        or "list"
                        or "find"
                        or "say"
                        or "describe"
                        or "confirm"
                        or "know"
                        or "recommend"
                        or "suggest"
                        or "think"
                        or "advise"
                        or "look"
                        or "remind"
                        or "compare"
            )
        || words.Count > 3 && words[2] is "let" && words[3] is "me";
}
