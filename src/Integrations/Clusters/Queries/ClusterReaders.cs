namespace Jarvis.Integrations.Clusters;

/// <summary>Provides the <see cref="ClusterReader"/> of each cluster.</summary>
internal sealed class ClusterReaders(ClusterClients clients, UncheckedItems uncheckedItems)
{
    public ClusterReader For(LiveCluster cluster, CallerScope scope) => new(cluster, scope, clients, uncheckedItems);

    public string GetTokenId(LiveCluster cluster) =>
        clients.Find(cluster)?.Options.TokenId ?? ClusterOptions.UnknownToken;
}
