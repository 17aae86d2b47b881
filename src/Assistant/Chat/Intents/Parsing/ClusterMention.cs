using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>The words of a message that are a cluster's key or its name, such as "office site".</summary>
internal sealed record ClusterMention(int At, int Length)
{
    private const int MaxWords = 6;

    /// <summary>
    /// Returns the last mention, or null. Case and separators do not matter. A part of another cluster's longer name,
    /// such as "lab" in "home lab", is no mention.
    /// </summary>
    public static ClusterMention? Find(TokenizedText input, ClusterView cluster, IEnumerable<ClusterView> clusters) =>
        List(input, cluster, clusters).FirstOrDefault();

    /// <summary>
    /// Whether the message says that the resource is in this cluster: "db in office", "office db". In "snapshot db
    /// called office", the name is a value.
    /// </summary>
    public static bool IsPlaceOf(Mention resource, TokenizedText input, IReadOnlyList<ClusterView> clusters) =>
        List(input, clusters.First(c => c.Key == resource.Cluster), clusters)
            .Any(name =>
                name.At == 0
                || name.At + name.Length == resource.At
                || input.Words.ElementAtOrDefault(name.At + name.Length) is "cluster"
                || input.FindPreposition(name.At) is "in" or "on" or "at" or "of" or "from" or "cluster"
            );

    public bool ContainsWord(TokenizedText input, string word) => input.Words.Skip(At).Take(Length).Contains(word);

    private static IEnumerable<ClusterMention> List(
        TokenizedText input,
        ClusterView cluster,
        IEnumerable<ClusterView> clusters
    )
    {
        var words = input.Words.Select(FuzzyMatcher.Normalize).ToArray();
        var others = clusters.Where(c => c.Key != cluster.Key);
        return FindAll(words, cluster)
            .Where(mention => !others.SelectMany(c => FindAll(words, c)).Any(mention.IsPartOf));
    }

    private static IEnumerable<ClusterMention> FindAll(string[] words, ClusterView cluster)
    {
        string[] names = [FuzzyMatcher.Normalize(cluster.Key), FuzzyMatcher.Normalize(cluster.Header.Name)];
        for (var end = words.Length; end > 0; end--)
        {
            for (var length = Math.Min(MaxWords, end); length > 0; length--)
            {
                var phrase = string.Concat(words.AsSpan(end - length, length));
                if (phrase.Length > 0 && names.Contains(phrase))
                {
                    yield return new(end - length, length);
                }
            }
        }
    }

    private bool IsPartOf(ClusterMention other) =>
        other.Length > Length && other.At <= At && At + Length <= other.At + other.Length;
}
