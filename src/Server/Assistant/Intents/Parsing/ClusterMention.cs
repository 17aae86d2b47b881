using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>The words of a message that are a cluster's key or its name, such as "office site".</summary>
internal sealed record ClusterMention(int At, int Length)
{
    private const int MaxWords = 6;

    /// <summary>Returns the last mention, or null. Case and separators do not matter.</summary>
    public static ClusterMention? Find(TokenizedText input, ClusterView cluster)
    {
        string[] names = [FuzzyMatcher.Normalize(cluster.Key), FuzzyMatcher.Normalize(cluster.Header.Name)];
        var words = input.Words.Select(FuzzyMatcher.Normalize).ToArray();
        for (var end = words.Length; end > 0; end--)
        {
            for (var length = Math.Min(MaxWords, end); length > 0; length--)
            {
                var phrase = string.Concat(words.AsSpan(end - length, length));
                if (phrase.Length > 0 && names.Contains(phrase))
                {
                    return new(end - length, length);
                }
            }
        }

        return null;
    }

    public static bool ContainsWord(TokenizedText input, ClusterView cluster, string word) =>
        Find(input, cluster) is { } mention && input.Words.Skip(mention.At).Take(mention.Length).Contains(word);
}
