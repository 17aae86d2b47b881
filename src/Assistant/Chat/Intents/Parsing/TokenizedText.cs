using System.Buffers;
using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A message split into normalized words: lowercase, with contractions expanded and with greetings, "please" and the
/// assistant's name removed.
/// </summary>
internal sealed partial record TokenizedText
{
    [Limit("Words in a request to the built-in assistant")]
    private const int MaxWords = 60;

    /// <summary>Replaces a name that was already recognized.</summary>
    public const string NamePlaceholder = "·";

    // Maps contractions, abbreviations and synonyms to their canonical form.
    private static readonly FrozenDictionary<string, string> Replacements = WordLists.GetMap("replacements");

    private static readonly FrozenSet<string> WordsBeforeIs = WordLists.GetSet("words-before-is");
    private static readonly FrozenSet<string> NegatableVerbs = WordLists.GetSet("negatable-verbs");

    private static readonly FrozenDictionary<string, string> Suffixes = WordLists.GetMap("contraction-suffixes");

    private static readonly FrozenSet<string> Openers = WordLists.GetSet("message-openers");

    private static readonly FrozenSet<string> Closers = WordLists.GetSet("message-closers");

    private static readonly SearchValues<char> ClauseMarks = SearchValues.Create(",:()–—");

    /// <summary>The words between spaces, in which phrases are searched for.</summary>
    private readonly string _joined = "";

    /// <summary>The original text.</summary>
    public required string Text { get; init; }

    public required IReadOnlyList<string> Words
    {
        get;
        init => (field, _joined) = ([.. value], $" {string.Join(' ', value)} ");
    }

    /// <summary>
    /// The separator before each word: a space, a comma for any clause boundary, or '.' or '?' for the end of a
    /// sentence.
    /// </summary>
    public required IReadOnlyList<char> Breaks { get; init; }

    /// <summary>Whether the text ends with a question mark.</summary>
    public bool HasQuestionMark { get; private init; }

    /// <summary>Whether the text contained "please" or "kindly".</summary>
    public bool IsPolite { get; private init; }

    /// <summary>Whether the text starts or ends like a follow-up: "and", "also", "what about", "too".</summary>
    public bool IsFollowUp { get; private init; }

    /// <summary>Whether a misspelled word was replaced with its closest match.</summary>
    public bool WasCorrected { get; init; }

    /// <summary>Whether the text has too many words to be parsed as a request.</summary>
    public bool IsTooLong => Words.Count > MaxWords;

    public static TokenizedText Parse(string text)
    {
        var normalized = text.Normalize(System.Text.NormalizationForm.FormKC)
            .ToLowerInvariant()
            .Replace('’', '\'')
            .Replace('‘', '\'')
            .Trim();
        var (words, breaks, isPolite) = Split(normalized[..Math.Min(normalized.Length, 2_000)]);
        var first = words.SkipLast(1).TakeWhile(Openers.Contains).Count();
        if (words[first..] is ["what" or "how", "about", _, ..])
        {
            first += 2;
        }

        // Leaves out a trailing "for me" or "thank you", but keeps at least two words.
        var end = words.Count;
        while (end - first > 2 && EndsWithCloser(words[first..end], breaks[end - 1]))
        {
            end--;
        }

        return new()
        {
            Text = text,
            Words = words[first..end],
            Breaks = breaks[first..end],
            HasQuestionMark = normalized.TrimEnd('"', '\'', ')', ' ', '!').EndsWith('?'),
            IsPolite = isPolite,
            IsFollowUp = words is ["and" or "also" or "but", ..] or ["what" or "how", "about", _, ..] or [_, .., "too"],
        };
    }

    /// <summary>"Please" is no word of the result. Its separator passes to the next word.</summary>
    private static (List<string> Words, List<char> Breaks, bool IsPolite) Split(string text)
    {
        List<string> words = [];
        List<char> breaks = [];
        var (end, separator, isPolite) = (0, ' ', false);
        foreach (Match match in WordRegex().Matches(text))
        {
            separator = FindBreak(text.AsSpan(end, match.Index - end)) ?? separator;
            end = match.Index + match.Length;
            var expanded = Expand(match.Value).Split(' ', StringSplitOptions.RemoveEmptyEntries);
            isPolite |= expanded is ["please" or "kindly", ..];
            foreach (var word in expanded.Where(word => word is not ("please" or "kindly")))
            {
                words.Add(word);
                breaks.Add(separator);
                separator = ' ';
            }
        }

        return (words, breaks, isPolite);
    }

    private static char? FindBreak(ReadOnlySpan<char> between) =>
        between switch
        {
            _ when between.Contains('?') => '?',
            _ when between.ContainsAny(".!;\n") => '.',
            _ when between.ContainsAny(ClauseMarks) || between is " - " => ',',
            _ => null,
        };

    private static bool EndsWithCloser(List<string> words, char lastBreak) =>
        words[^1] switch
        {
            "you" or "me" => words[^2] is "thank" or "for",
            "jarvis" => lastBreak is not ' ' || !ObjectPosition.IsLast(words),
            var word => Closers.Contains(word),
        };

    // Expands a contraction: "what's" to "what is", "aren't" to "are not".
    private static string Expand(string word)
    {
        if (Replacements.TryGetValue(word, out var replacement))
        {
            return replacement;
        }

        if (word.EndsWith("n't", StringComparison.Ordinal))
        {
            return $"{word[..^3]} not";
        }

        if (word.EndsWith("nt", StringComparison.Ordinal) && NegatableVerbs.Contains(word[..^2]))
        {
            return $"{word[..^2]} not";
        }

        foreach (var (suffix, expansion) in Suffixes)
        {
            if (word.EndsWith(suffix, StringComparison.Ordinal))
            {
                return $"{word[..^suffix.Length]} {expansion}";
            }
        }

        if (word.EndsWith("'s", StringComparison.Ordinal))
        {
            return WordsBeforeIs.Contains(word[..^2]) ? $"{word[..^2]} is" : word[..^2];
        }

        return word.Trim('\'');
    }

    /// <summary>
    /// Returns a copy with each name replaced by a placeholder, so that names are not parsed as ordinary words.
    /// </summary>
    public TokenizedText MaskNames(IReadOnlyList<Mention> names)
    {
        var words = Words.ToArray();
        foreach (var name in names)
        {
            for (var i = name.At; i < name.At + name.Length && i < words.Length; i++)
            {
                words[i] = i == name.At ? NamePlaceholder : "";
            }
        }

        return WithWords(words);
    }

    /// <summary>Returns a range of words, such as a sentence or clause.</summary>
    public TokenizedText Slice(int from, int to) =>
        this with
        {
            Words = [.. Words.Take(from..to)],
            Breaks = [.. Breaks.Take(from..to)],
            HasQuestionMark = to < Words.Count ? Breaks[to] is '?' : HasQuestionMark,
        };

    /// <summary>Returns a copy with different words.</summary>
    public TokenizedText WithWords(IReadOnlyList<string> words) => this with { Words = words };

    /// <summary>Returns the word before a name, skipping its article and noun: "on" in "on the node pve1".</summary>
    public string? FindPreposition(int position) =>
        Words.Take(position).LastOrDefault(word => word is not ("the" or "my" or "node" or "host" or "storage"));

    /// <summary>Whether the text contains any of the words.</summary>
    public bool HasAny(params string[] candidates) => Array.Exists(candidates, Words.Contains);

    /// <summary>Returns the index of the first word of the phrase, or -1.</summary>
    public int IndexOf(string phrase)
    {
        var offset = _joined.IndexOf($" {phrase} ", StringComparison.Ordinal);
        return offset < 0 ? -1 : _joined.AsSpan(0, offset).Count(' ');
    }

    public bool HasPhrase(params string[] phrases) => Array.Exists(phrases, phrase => IndexOf(phrase) >= 0);

    public bool StartsWithAny(params string[] phrases) => Array.Exists(phrases, phrase => IndexOf(phrase) == 0);

    // Names can contain dots, dashes, slashes and colons, as in pve1.lan, local-zfs or a UPID.
    [GeneratedRegex(@"[\p{L}\p{N}_][\p{L}\p{N}_']*(?:[.\-/:@+][\p{L}\p{N}_']+)*|[%&]")]
    private static partial Regex WordRegex();
}
