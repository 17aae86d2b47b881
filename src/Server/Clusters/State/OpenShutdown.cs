namespace Jarvis.Server.Clusters.State;

/// <summary>What the health state and the events need to know about the shutdowns that are not undone yet.</summary>
/// <param name="Summary">One sentence for the health state.</param>
/// <param name="Nodes">The nodes that are expected to be off, or on their way down or up.</param>
internal sealed record OpenShutdown(string Summary, IReadOnlySet<string> Nodes)
{
    public bool ExplainsQuorumLoss { get; init; }
    public bool ExplainsSilence { get; init; }
}

/// <summary>Not registered on a watcher, which knows no shutdowns.</summary>
internal interface IOpenShutdownSource
{
    /// <summary>Returns null if every shutdown is undone. Reads only from memory.</summary>
    OpenShutdown? FindOpenShutdown(LiveCluster cluster);
}
