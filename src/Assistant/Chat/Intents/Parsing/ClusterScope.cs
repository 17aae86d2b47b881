using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Finds the clusters that a message names, and keeps a change within them.</summary>
internal sealed class ClusterScope
{
    private const string Noun = "cluster";

    private readonly Utterance _message;
    private readonly List<(ClusterView Cluster, ClusterMention Name)> _names = [];

    public ClusterScope(Utterance message)
    {
        _message = message;
        foreach (var cluster in message.Clusters.Count > 1 ? message.Clusters : [])
        {
            if (ClusterMention.Find(message.Tokenized, cluster, message.Clusters) is { } name && MeansCluster(name))
            {
                _names.Add((cluster, name));
            }
        }
    }

    /// <summary>The clusters that the message names. Empty if only one cluster exists.</summary>
    public IReadOnlyList<ClusterView> Clusters => [.. _names.Select(n => n.Cluster)];

    /// <summary>Whether the word at this index is part of a cluster's name.</summary>
    public bool Covers(int position) =>
        _names.Exists(n => position >= n.Name.At && position < n.Name.At + n.Name.Length);

    /// <summary>
    /// Asks for a key if the message has a name that several clusters share, and the resources that it names exist in
    /// more than one of them. Otherwise returns null.
    /// </summary>
    public Intent.DirectReply? AskForKey()
    {
        var shared = _names
            .Where(n => _message.NamedResources.All(m => m.Or.Prepend(m).Any(o => o.Cluster == n.Cluster.Key)))
            .GroupBy(n => n.Name, n => n.Cluster)
            .FirstOrDefault(group => group.Count() > 1);
        if (shared is null)
        {
            return null;
        }

        var name = shared.First().Header.Name;
        var keys = shared
            .Select(cluster => cluster.Key)
            .ToLookup(key => FuzzyMatcher.Normalize(key) == FuzzyMatcher.Normalize(name));
        var sameAsName = keys[true].FirstOrDefault() is { } same
            ? $" The key {same} is also the shared name: to use that cluster, rename the other one in Settings → Clusters."
            : "";
        return new(
            $"Several clusters are named {name}, so nothing was done. "
                + $"Ask again with the cluster's key: {string.Join(" or ", keys[false])}.{sameAsName}"
        );
    }

    /// <summary>
    /// Refuses an action outside the chosen cluster, and returns any other intent unchanged. The choice limits only
    /// names, so "it" can still refer to a resource of another cluster.
    /// </summary>
    public static Intent RequireChosenCluster(Utterance message, Intent intent) =>
        intent is Intent.ToolCalls { Action: not null } action
            ? RefuseOtherClusters(message, action.Requests.Select(call => call.FindCluster())) ?? intent
            : intent;

    /// <summary>Returns null unless the message has a chosen cluster, and one of an action's cluster keys differs.</summary>
    public static Intent.DirectReply? RefuseOtherClusters(Utterance message, IEnumerable<string?> keys)
    {
        var chosen = message.ChosenCluster;
        var other = keys.FirstOrDefault(key => key is not null && key != chosen);
        if (chosen is null || other is null)
        {
            return null;
        }

        var otherLabel = ClusterNames.Find(message.Clusters, other);
        var chosenLabel = ClusterNames.Find(message.Clusters, chosen);
        return new(
            $"That would run in {otherLabel}, not in {chosenLabel}, so nothing was done. Name a target in {chosenLabel}."
        );
    }

    /// <summary>Turns "update db in Office" into "update db" for that cluster alone. Returns any other message unchanged.</summary>
    public Utterance RemovePlace()
    {
        if (_names is not [var (cluster, name)])
        {
            return _message;
        }

        // The place can also be "in the Office cluster" or "in cluster Office".
        var words = _message.Tokenized.Words;
        var start = name.At - 1;
        while (words.ElementAtOrDefault(start) is "the" or "my" or Noun)
        {
            start--;
        }

        if (!IsPreposition(words.ElementAtOrDefault(start)))
        {
            return _message;
        }

        var nameEnd = name.At + name.Length;
        var end = words.ElementAtOrDefault(nameEnd) is Noun ? nameEnd + 1 : nameEnd;
        var tokens = Token.Split(_message, []).Where(t => t.Position < start || t.Position >= end);
        return _message.WithText(_message.WithTokens([.. tokens]).Tokenized.Text, cluster.Key);
    }

    private static bool IsPreposition(string? word) => word is "in" or "on" or "at" or "of" or "for" or "from";

    // A cluster can have the name of a resource or of a topic, such as "backup". The words around it then decide.
    private bool MeansCluster(ClusterMention name)
    {
        var words = _message.Tokenized.Words;
        var end = name.At + name.Length;
        if (words.ElementAtOrDefault(name.At - 1) is Noun || words.ElementAtOrDefault(end) is Noun)
        {
            return true;
        }

        var before = words.Take(name.At).LastOrDefault(word => word is not "the");
        if (_message.NamedResources.FirstOrDefault(m => m.At <= name.At && end <= m.At + m.Length) is { } resource)
        {
            return before is "in" && resource.Length == name.Length && resource is { Tag: null, Pool: null };
        }

        return IsPreposition(before) || name.Length > 1 || !Vocabulary.IsCoreWord(words[name.At]);
    }
}
