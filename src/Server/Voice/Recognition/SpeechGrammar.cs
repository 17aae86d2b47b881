using System.Text.RegularExpressions;

namespace Jarvis.Server.Voice;

/// <summary>
/// The sentences that can be recognized: the phrase templates, with their slots filled by current names.
/// </summary>
/// <param name="slots">The possible values of each slot.</param>
internal sealed partial class SpeechGrammar(IReadOnlyDictionary<string, IReadOnlyList<string>> slots)
{
    private const string EmptySlot = "∅";
    private static readonly Lazy<HashSet<string>> Sentences = new(() =>
        new(PhraseTemplates.AllSentences, StringComparer.Ordinal)
    );
    private static readonly Lazy<HashSet<string>> ActionSentences = new(() =>
        new(PhraseTemplates.ActionSentences, StringComparer.Ordinal)
    );
    private static readonly Lazy<HashSet<string>> ReplySentences = new(() =>
        new(PhraseTemplates.ReplySentences, StringComparer.Ordinal)
    );
    private readonly ILookup<string, string> _slotsByName = slots
        .SelectMany(p => p.Value.Select(name => (name, p.Key)))
        .ToLookup(p => p.name, p => p.Key, StringComparer.Ordinal);

    public IEnumerable<string> Words =>
        Sentences
            .Value.SelectMany(s => s.Split(' '))
            .Where(w => !slots.ContainsKey(w))
            .Concat(slots.Values.SelectMany(p => p))
            .Distinct(StringComparer.Ordinal);

    /// <summary>Whether the text is a complete sentence of the grammar.</summary>
    public bool IsCompleteSentence(string sentence) => GetSlotForms(sentence).Any(Sentences.Value.Contains);

    /// <summary>Whether the text is a complete sentence that requests an action.</summary>
    public bool IsAction(string sentence) => GetSlotForms(sentence).Any(ActionSentences.Value.Contains);

    /// <summary>Whether the text is a reply to the assistant, such as "yes".</summary>
    public bool IsReply(string sentence) => GetSlotForms(sentence).Any(ReplySentences.Value.Contains);

    /// <summary>Writes the grammar in JSpeech Grammar Format.</summary>
    /// <param name="pronounceable">The words that have a pronunciation. Others cannot be recognized.</param>
    /// <param name="forChallenge">True for only the challenge words; false for everything else.</param>
    public string ToJsgf(IReadOnlySet<string> pronounceable, bool forChallenge)
    {
        var slotsByHasNames = slots
            .Select(p => (Place: p.Key, Names: p.Value.Where(pronounceable.Contains).ToList()))
            .ToLookup(p => p.Names.Count > 0);
        var rules = slotsByHasNames[true].Select(p => $"<{p.Place.Trim('{', '}')}> = {string.Join(" | ", p.Names)};");
        var templates = PhraseTemplates
            .Templates.Where(t => t.Contains(PhraseTemplates.ChallengeSlot, StringComparison.Ordinal) == forChallenge)
            .Select(t => RemoveEmptySlots(t, slotsByHasNames[false].Select(p => p.Place)))
            .Where(t => !t.Contains(EmptySlot, StringComparison.Ordinal));
        var grammar =
            $"#JSGF V1.0;\ngrammar phrases;\n{string.Join('\n', rules)}\n"
            + $"public <said> = {PhraseTemplates.WakePhrase} | "
            + $"[{PhraseTemplates.WakePhrase}] ({string.Join(" | ", templates)});\n";
        return grammar.Replace('{', '<').Replace('}', '>');
    }

    /// <summary>Returns the sentence with every combination of its names replaced by their slots.</summary>
    private IEnumerable<string> GetSlotForms(string sentence) =>
        sentence
            .Split(' ')
            .Aggregate((IEnumerable<string>)[""], (prefixes, word) =>
                prefixes.SelectMany(m => _slotsByName[word].Append(word).Select(w => m.Length == 0 ? w : $"{m} {w}"))
            );

    /// <summary>
    /// Removes the alternatives that use an empty slot. If no alternative remains, <see cref="EmptySlot"/> stays in the
    /// result.
    /// </summary>
    private static string RemoveEmptySlots(string template, IEnumerable<string> emptySlots)
    {
        var result = emptySlots.Aggregate(template, (text, slot) =>
            text.Replace(slot, EmptySlot, StringComparison.Ordinal)
        );
        for (var previous = ""; previous != result; )
        {
            (previous, result) = (result, EmptyAlternativePattern.Replace(result, ""));
        }

        return result;
    }

    [GeneratedRegex(@"\|[^|()\[\]]*∅[^|()\[\]]*|[^|()\[\]]*∅[^|()\[\]]*\||\[[^|()\[\]]*∅[^|()\[\]]*\]")]
    private static partial Regex EmptyAlternativePattern { get; }
}
