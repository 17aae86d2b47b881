using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>Word patterns by section, read from <c>lexicon.txt</c>. Immutable after construction.</summary>
internal sealed partial class Lexicon
{
    private static readonly Lazy<Lexicon> Embedded = new(ReadEmbedded);

    /// <summary>The patterns of each section, by each of their required words.</summary>
    private readonly Dictionary<string, Dictionary<string, List<WordPattern>>> _sections = new(StringComparer.Ordinal);
    private readonly HashSet<string> _words = new(StringComparer.Ordinal);

    /// <exception cref="FormatException">The text uses a word list that it does not define.</exception>
    public Lexicon(string text)
    {
        var lists = new Dictionary<string, string>(StringComparer.Ordinal);
        string[] sections = [];
        foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (line.StartsWith('#'))
            {
                continue;
            }

            if (line.StartsWith('['))
            {
                sections = Expand(line).Trim('[', ']').Split([' ', '|'], StringSplitOptions.RemoveEmptyEntries);
            }
            else if (line.Split(" = ") is [var name, var words])
            {
                // A repeated definition continues the list.
                lists[name] = lists.TryGetValue(name, out var start) ? $"{start}|{Expand(words)}" : Expand(words);
            }
            else
            {
                Add(sections, Expand(line).Split(',', StringSplitOptions.TrimEntries));
            }
        }

        Add(["any"], PhrasePatterns.PoliteAsides.Concat(PhrasePatterns.CourtesyPrefixes));

        string Expand(string line) =>
            ListReference()
                .Replace(line, match =>
                    lists.GetValueOrDefault(match.Value)
                    ?? throw new FormatException($"The lexicon does not define {match.Value}.")
                );
    }

    public static Lexicon Default => Embedded.Value;

    public IEnumerable<string> Sections => _sections.Keys;

    /// <summary>Whether any pattern uses the word.</summary>
    public bool Contains(string word) => _words.Contains(word);

    /// <summary>Returns the words that are an entry of the section by themselves.</summary>
    public IEnumerable<string> ListWords(string section) =>
        _sections[section].Where(word => word.Value.Exists(p => p.IsOneWord)).Select(word => word.Key);

    /// <exception cref="KeyNotFoundException">The section does not exist, and is no optional list of synonyms, forms or exceptions.</exception>
    public List<WordMatch> Find(string section, IReadOnlyList<Token> tokens)
    {
        var matches = new List<WordMatch>();
        if (!_sections.TryGetValue(section, out var entries))
        {
            return section.Split('.', ':')[0] is "value" or "not" or "offer"
                ? matches
                : throw new KeyNotFoundException($"The lexicon has no section {section}.");
        }

        var tried = new HashSet<WordPattern>();
        foreach (var token in tokens)
        {
            FindByWord(token.Text);
            FindByWord(token.Corrected);
            foreach (var wordClass in token.Classes)
            {
                FindByWord(wordClass);
            }
        }

        return matches;

        void FindByWord(string word)
        {
            if (!entries.TryGetValue(word, out var patterns))
            {
                return;
            }

            foreach (var pattern in patterns.Where(tried.Add))
            {
                pattern.FindAll(tokens, matches);
            }
        }
    }

    public bool Matches(string section, IReadOnlyList<Token> tokens) => Find(section, tokens).Count > 0;

    /// <summary>The indexes of the words that the section lists and its exceptions do not.</summary>
    public HashSet<int> MarkWords(string section, IEnumerable<string> words)
    {
        var tokens = Token.FromWords(words);
        return [.. Mark(tokens, section).Except(Mark(tokens, $"not:{section}"))];
    }

    public bool MatchesWords(string section, IEnumerable<string> words) => MarkWords(section, words).Count > 0;

    /// <summary>The indexes of the tokens that the sections account for.</summary>
    public HashSet<int> Mark(IReadOnlyList<Token> tokens, params IEnumerable<string> sections) =>
        [.. sections.SelectMany(s => Find(s, tokens)).SelectMany(m => m.Marked)];

    private void Add(string[] sections, IEnumerable<string> entries)
    {
        var patterns = entries.Where(e => e.Length > 0).Select(e => new WordPattern(e)).ToList();
        _words.UnionWith(patterns.SelectMany(p => p.Words));
        foreach (var section in sections)
        {
            _sections.TryAdd(section, []);
            foreach (var (word, pattern) in patterns.SelectMany(p => p.RequiredWords, (p, word) => (word, p)))
            {
                _sections[section].TryAdd(word, []);
                _sections[section][word].Add(pattern);
            }
        }
    }

    private static Lexicon ReadEmbedded()
    {
        using var reader = new StreamReader(typeof(Lexicon).Assembly.GetManifestResourceStream("lexicon.txt")!);
        return new(reader.ReadToEnd());
    }

    [GeneratedRegex(@"\{[a-z-]+\}")]
    private static partial Regex ListReference();
}
