using System.Collections.Frozen;

namespace Jarvis.Assistant.Chat;

/// <summary>Phrase lists and rules that identify questions, courtesy phrases, hedges and conditions.</summary>
internal static class PhrasePatterns
{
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

    /// <summary>Whether the clause asks for information: "can it be done", but not "can you do it".</summary>
    public static bool IsQuestion(TokenizedText clause, bool isPolite)
    {
        if (
            clause.StartsWithAny(PermissionPhrases)
            || clause.Words[0] is "do" && Vocabulary.StartsAction(clause.Words, 1)
        )
        {
            return false;
        }

        var isRequest = isPolite && Matches("clause.request-if-polite", clause.Words);
        return Matches("clause.asks-for-information", clause.Words)
            || Matches("clause.question", clause.Words) && !isRequest;
    }

    public static bool Matches(string section, IEnumerable<string> words) =>
        Lexicon.Default.MatchesWords(section, words);

    /// <summary>
    /// Removes the courtesy phrases before the verb of a clause, and returns the remaining words and the removed
    /// phrases.
    /// </summary>
    public static (List<string> Remaining, List<string> Courtesies) StripCourtesies(IReadOnlyList<string> words)
    {
        var remaining = words.ToList();
        var courtesies = new List<string>();
        while (true)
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

            if (Array.Find(CourtesyPrefixWords, prefix => StartsWithCourtesy(remaining, prefix)) is not { } courtesy)
            {
                return (remaining, courtesies);
            }

            remaining.RemoveRange(0, courtesy.Length);
            courtesies.Add(string.Join(' ', courtesy));
        }
    }

    private static bool StartsWithCourtesy(List<string> words, string[] prefix) =>
        words.Count > prefix.Length
        && words.Take(prefix.Length).SequenceEqual(prefix, StringComparer.Ordinal)
        && !(prefix is ["get"] or ["have"] or ["let", "us"] or ["go"] && Vocabulary.StartsAction(words, 0))
        && !(prefix is ["have"] && words[1] is "to");
}
