using Jarvis.Server.Cluster;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>A message beside what there is: read once for all who look at it before a model is asked.</summary>
internal sealed class Utterance(string text, IReadOnlyList<ClusterView> clusters)
{
    public Said Said { get; } = Said.Of(text);

    public IReadOnlyList<ClusterView> Clusters => clusters;

    /// <summary>What of the clusters it names.</summary>
    public IReadOnlyList<Mention> Named => field ??= Mentions.In(Said, clusters);

    /// <summary>Its words but for those names.</summary>
    public Said Rest => field ??= Said.Without(Named);
}
