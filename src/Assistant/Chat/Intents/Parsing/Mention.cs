using System.Collections.Frozen;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A cluster resource, tag or pool that a message names. One name can match both a guest and a storage. <c>Exact</c> is
/// false for a fuzzy match.
/// </summary>
internal sealed record Mention(
    int At,
    int Length,
    bool Exact,
    string Cluster,
    GuestView? Guest = null,
    NodeView? Node = null,
    StorageView? Storage = null,
    string? Tag = null,
    string? Pool = null
)
{
    /// <summary>
    /// Other resources that the same words could mean: guests with the same name, or equally close fuzzy matches.
    /// </summary>
    public IReadOnlyList<Mention> Or { get; init; } = [];

    public string Called => Guest?.Name ?? Node?.Name ?? Storage?.Name ?? Tag ?? Pool ?? "";
}

/// <summary>Finds the cluster resources that a message names.</summary>
internal static class MentionFinder
{
    private const int MaxNameWords = 4;
    private const int MinFuzzyLength = 4;

    private static readonly FrozenSet<string> IdPrefixes = WordLists.GetSet("id-prefixes");
    private static readonly FrozenSet<string> WordsBeforeGroup = WordLists.GetSet("words-before-group");
    private static readonly FrozenSet<string> WordsAfterGroup = WordLists.GetSet("words-after-group");

    /// <summary>Returns the exact matches in message order. Matches never overlap.</summary>
    public static IReadOnlyList<Mention> FindAll(TokenizedText input, IReadOnlyList<ClusterView> clusters)
    {
        var words = input.Words.Select(FuzzyMatcher.Normalize).ToArray();
        var candidates = Enumerable
            .Range(0, words.Length)
            .SelectMany(
                _ => Enumerable.Range(1, MaxNameWords),
                (at, length) => string.Concat(words.Skip(at).Take(length))
            )
            .ToHashSet(StringComparer.Ordinal);
        var names = clusters.Select(c => new ClusterNameIndex(c, candidates)).ToList();
        var found = new List<Mention>();
        for (var index = 0; index < input.Words.Count; )
        {
            var match = FindLongest(input.Words, words, index, names);
            if (match is not null)
            {
                found.Add(PreferStorage(match, input.Words));
            }

            index += match?.Length ?? 1;
        }

        // A node or cluster name resolves an ambiguous name: "web on pve2".
        return [.. found.Select(m => Disambiguate(m, found, input, clusters))];
    }

    /// <summary>Returns the closest fuzzy match for a word that is not an exact name, or null.</summary>
    public static Mention? FindSimilar(TokenizedText input, int index, IReadOnlyList<ClusterView> clusters)
    {
        var word = input.Words[index];
        // A short word with a digit, such as k3s, is no ordinary word.
        var isShort = word.Length < MinFuzzyLength && word is not [>= 'a', <= '9', >= 'a'];
        if (isShort || Vocabulary.IsCoreWord(word))
        {
            return null;
        }

        var closest = clusters
            .SelectMany(cluster => ClusterNameIndex.FindSimilar(word, cluster))
            .GroupBy(match => match.Score, match => match.Mention with { At = index, Length = 1, Exact = false })
            .MaxBy(group => group.Key);
        var bestMatches = closest?.ToList() ?? [];
        return bestMatches.Count == 0 ? null : bestMatches[0] with { Or = [.. bestMatches.Skip(1).Take(3)] };
    }

    // A name that a guest and a storage share means the storage in "the nas storage" and "storage nas",
    // but not in "which storage nas uses".
    private static Mention PreferStorage(Mention name, IReadOnlyList<string> words)
    {
        var isStorage =
            words.ElementAtOrDefault(name.At + name.Length) is "storage"
            || words.ElementAtOrDefault(name.At - 1) is "storage"
                && words.ElementAtOrDefault(name.At - 2) is not ("which" or "what" or "much");
        return isStorage && name is { Guest: not null, Storage: not null } ? name with { Guest = null, Or = [] } : name;
    }

    private static Mention? FindLongest(
        IReadOnlyList<string> words,
        string[] normalized,
        int index,
        List<ClusterNameIndex> clusters
    )
    {
        for (var length = Math.Min(MaxNameWords, words.Count - index); length > 0; length--)
        {
            var name = string.Concat(normalized.AsSpan(index, length));
            if (name.Length == 0 || length == 1 && Vocabulary.IsStopWord(words[index]))
            {
                continue;
            }

            var found = clusters.SelectMany(c => c.FindByName(name, IsGroup(words, index, length))).ToList();
            if (found.Count == 0 && length == 1)
            {
                found = FindById(index, words, clusters);
            }

            if (found is [var first, .. var others])
            {
                return first with { At = index, Length = length, Or = others };
            }
        }

        return null;
    }

    // A number is a guest ID if it follows a word such as "vm", or if it is at least 100 and has no unit.
    private static List<Mention> FindById(int index, IReadOnlyList<string> words, List<ClusterNameIndex> clusters)
    {
        if (!int.TryParse(words[index], out var number))
        {
            return [];
        }

        var before = words.ElementAtOrDefault(index - 1) ?? "";
        if (before is "node" or "host")
        {
            return clusters.SelectMany(c => c.FindNodesByNumber(number)).ToList() is [var node] ? [node] : [];
        }

        var hasUnit = Vocabulary.IsUnit(words.ElementAtOrDefault(index + 1) ?? "");
        var isId = IdPrefixes.Contains(before) || number >= 100 && !hasUnit;
        return isId ? [.. clusters.SelectMany(c => c.FindGuestById(number))] : [];
    }

    private static Mention Disambiguate(
        Mention mention,
        List<Mention> mentions,
        TokenizedText input,
        IReadOnlyList<ClusterView> clusters
    )
    {
        if (mention.Or.Count == 0)
        {
            return mention;
        }

        var matching = mention
            .Or.Prepend(mention)
            .Where(m =>
                mentions.Any(n => n.Node is { } node && n != mention && node.Name == m.Guest?.Node)
                || ClusterMention.IsPlaceOf(m with { At = mention.At }, input, clusters)
            )
            .ToList();
        return matching is [var only] ? only with { At = mention.At, Length = mention.Length, Or = [] } : mention;
    }

    // Tags and pools often have ordinary names, such as "network" or "media", so only the surrounding words show that
    // one is meant.
    private static bool IsGroup(IReadOnlyList<string> words, int index, int length) =>
        index > 0 && WordsBeforeGroup.Contains(words[index - 1])
        || index > 1
            && words[index - 1] is "with" or "as" or "to"
            && words[index - 2] is "tagged" or "marked" or "labelled" or "belong" or "belongs"
        || index + length < words.Count && WordsAfterGroup.Contains(words[index + length]);
}
