namespace Jarvis.Platform.Search;

/// <summary>Scores entries by the terms that they share with a query. Rare terms count for more.</summary>
internal sealed class WordIndex
{
    /// <summary>The share of the score that comes from the most similar phrase. The rest is the query's coverage.</summary>
    private const double PhraseWeight = 0.4;

    /// <summary>A read can have dozens of examples, which together cover the words of many other questions.</summary>
    private const double ReadPhraseWeight = 0.7;

    private const double TextWeight = 0.6;

    /// <summary>The terms of a longer text count for less, because a long text contains almost any word.</summary>
    private const double FullWeightTextTerms = 100;

    private const int MinPrefixLength = 3;

    private readonly List<Entry> _entries = [];
    private readonly Dictionary<string, double> _entryCounts = new(StringComparer.Ordinal);
    private readonly double _total;

    public WordIndex(IEnumerable<Capability> capabilities)
    {
        // Each distinct term is stored once.
        var pool = new Dictionary<string, string>(StringComparer.Ordinal);
        string[] Parse(string text) => Array.ConvertAll(Terms.Parse(text), t => pool.TryAdd(t, t) ? t : pool[t]);

        foreach (var capability in capabilities)
        {
            string[][] phrases =
            [
                .. capability.Examples.Concat(capability.Aliases).Append(capability.Title).Select(Parse),
            ];
            var entry = new Entry(
                phrases,
                [.. phrases.SelectMany(terms => terms)],
                [.. Parse(capability.Text)],
                capability.IsRead ? ReadPhraseWeight : PhraseWeight
            );
            _entries.Add(entry);
            // The manual has many long sections, which would otherwise decide alone which terms are rare.
            var share = capability.Kind is CapabilityKind.Manual ? 0.2 : 1;
            _total += share;
            foreach (var term in entry.PhraseTerms.Union(entry.TextTerms))
            {
                _entryCounts[term] = _entryCounts.GetValueOrDefault(term) + share;
            }
        }

        foreach (var entry in _entries)
        {
            entry.PhraseWeights = Array.ConvertAll(entry.Phrases, phrase => phrase.Sum(GetWeight));
        }
    }

    /// <summary>Returns a score from 0 to 1 for each entry.</summary>
    /// <param name="query">The text to match.</param>
    /// <param name="completesWords">Whether an unknown word stands for the most common term that starts with it.</param>
    public double[] Score(string query, bool completesWords)
    {
        var weights = Terms
            .Parse(query)
            .Select(term => completesWords ? Complete(term) : term)
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(term => term, GetWeight, StringComparer.Ordinal);
        return [.. _entries.Select(entry => weights.Count == 0 ? 0 : Score(entry, weights))];
    }

    private static double Score(Entry entry, Dictionary<string, double> weights)
    {
        var textWeight = TextWeight * Math.Min(1, Math.Sqrt(FullWeightTextTerms / entry.TextTerms.Count));
        var total = 0.0;
        var covered = 0.0;
        var hasPhraseTerm = false;
        foreach (var (term, weight) in weights)
        {
            total += weight;
            if (entry.PhraseTerms.Contains(term))
            {
                covered += weight;
                hasPhraseTerm = true;
            }
            else if (entry.TextTerms.Contains(term))
            {
                covered += weight * textWeight;
            }
        }

        var bestPhrase = hasPhraseTerm ? ScoreBestPhrase(entry, weights, total) : 0;
        return (entry.PhraseShare * bestPhrase) + ((1 - entry.PhraseShare) * covered / total);
    }

    private static double ScoreBestPhrase(Entry entry, Dictionary<string, double> weights, double total)
    {
        var best = 0.0;
        for (var i = 0; i < entry.Phrases.Length; i++)
        {
            var shared = 0.0;
            foreach (var term in entry.Phrases[i])
            {
                shared += weights.GetValueOrDefault(term);
            }

            best = shared == 0 ? best : Math.Max(best, shared / Math.Sqrt(total * entry.PhraseWeights[i]));
        }

        return best;
    }

    /// <summary>The inverse document frequency. An unknown term has the highest, so off-topic queries score low.</summary>
    private double GetWeight(string term) => Math.Log(1 + (_total / Math.Max(1, _entryCounts.GetValueOrDefault(term))));

    private string Complete(string term) =>
        term.Length < MinPrefixLength || _entryCounts.ContainsKey(term)
            ? term
            : _entryCounts
                .Keys.Where(known => known.StartsWith(term, StringComparison.Ordinal))
                .MaxBy(known => _entryCounts[known])
                ?? term;

    private sealed record Entry(
        string[][] Phrases,
        HashSet<string> PhraseTerms,
        HashSet<string> TextTerms,
        double PhraseShare
    )
    {
        /// <summary>The sum of the weights of each phrase's terms. It is known only when all entries are counted.</summary>
        public double[] PhraseWeights { get; set; } = [];
    }
}
