using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Asks which of several resources a name means, and applies a cluster's name as the answer.</summary>
internal static class AmbiguousName
{
    private static readonly string[] AnswerFillers = ["the", "one", "in", "on", "at", "cluster", "please"];

    /// <summary>Returns null unless the message names a guest or node that several clusters have.</summary>
    public static Intent.DirectReply? AskForCluster(Utterance message) =>
        message.NamedResources.FirstOrDefault(m =>
            m.Or.Any(other => other.Cluster != m.Cluster && (other.Guest is not null || other.Node is not null))
        )
            is { } name
            ? Ask(name, message.Clusters)
            : null;

    public static Intent.DirectReply Ask(Mention mention, IReadOnlyList<ClusterView> clusters)
    {
        var candidates = mention.Or.Prepend(mention).ToList();
        var hasDuplicateNames =
            candidates.Select(m => m.Called).Distinct(StringComparer.Ordinal).Count() < candidates.Count;
        var spansClusters = candidates.Exists(m => m.Cluster != mention.Cluster);
        var names = candidates.Select(m =>
        {
            var name = hasDuplicateNames && m.Guest is { } guest ? $"{guest.DisplayName} on {guest.Node}" : m.Called;
            return spansClusters ? $"{name} in {ClusterNames.Find(clusters, m.Cluster)}" : name;
        });
        return new($"Which one do you mean: {string.Join(" or ", names)}?") { AsksForCluster = spansClusters };
    }

    /// <summary>
    /// Turns the answer "the one in Office" into the previous request for that cluster. Returns any other message
    /// unchanged.
    /// </summary>
    public static Utterance ApplyClusterAnswer(Utterance message, DialogueContext context)
    {
        var answer = message.Tokenized;
        if (context.RequestWithoutCluster is not { } request || answer.HasQuestionMark)
        {
            return message;
        }

        var chosen = message.Clusters.Where(cluster =>
            ClusterMention.Find(answer, cluster, message.Clusters) is { } name && IsOnlyName(answer, name)
        );
        return chosen.ToList() is [var only] ? message.WithText(request, only.Key) : message;
    }

    private static bool IsOnlyName(TokenizedText answer, ClusterMention name) =>
        answer.Words.Take(name.At).Concat(answer.Words.Skip(name.At + name.Length)).All(AnswerFillers.Contains);
}
