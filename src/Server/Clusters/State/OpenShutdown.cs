namespace Jarvis.Server.Clusters.State;

/// <summary>What the health state and the events need to know about the shutdowns that are not undone yet.</summary>
/// <param name="Summary">One sentence for the health state.</param>
/// <param name="Nodes">The nodes that are expected to be off, or on their way down or up.</param>
internal sealed record OpenShutdown(string Summary, IReadOnlySet<string> Nodes)
{
    /// <summary>The nodes that a running start has woken. Only their storages and guests are still on their way up.</summary>
    public IReadOnlyList<string> WokenNodes { get; init; } = [];
    public bool ExplainsQuorumLoss { get; init; }
    public bool ExplainsSilence { get; init; }
}

/// <summary>Not registered on a watcher, which knows no shutdowns.</summary>
internal interface IOpenShutdownSource
{
    /// <summary>Returns null if every shutdown is undone. Reads only from memory.</summary>
    OpenShutdown? FindOpenShutdown(LiveCluster cluster);
}
