using System.ComponentModel;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The overview of each cluster, with its health state.</summary>
internal sealed class ClusterStatusTools(TargetResolver resolver, HealthSource health)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Status of each cluster: nodes, quorum, version, guests by status, and problems.")
    ]
    [Examples(
        "how is the cluster doing",
        "cluster status",
        "do we have quorum",
        "are all nodes online",
        "is everything up",
        "give me a quick overview of the homelab",
        "how many guests are running",
        "is corosync quorate",
        "status",
        "how are things going",
        "how is everything looking",
        "all good",
        "is all well",
        "is the cluster ok",
        "how is the cluster",
        "is everything all right",
        "is everything running smoothly",
        "how is the homelab today",
        "give me a summary",
        "give me a status report",
        "overall health check",
        "which Proxmox version do we run",
        "what version of PVE is installed",
        "is the quorum fine",
        "are all nodes up",
        "sitrep",
        "what version of Proxmox is the cluster on",
        "show me the whole cluster",
        "is the whole thing healthy",
        "how is my lab",
        "what is the situation",
        "give me the rundown",
        "how is it going",
        "what is up",
        "what is going on",
        "are all my boxes up",
        "how many nodes are in the cluster",
        "what is the name of the cluster",
        "good morning, how is the lab",
        "do all nodes run the same version",
        "how is the cluster looking this morning",
        "is everything still alive",
        "did everything come back up",
        "is everything back online after the outage",
        "how are we doing",
        "what version of Proxmox am I on",
        "how is everything",
        "how are my servers today",
        "quick health check",
        "pvecm status",
        "quorum and votes",
        "are all three nodes on",
        "are the servers switched on",
        "what is on this system",
        "I am new here, what is this setup"
    )]
    [OfferedTo(Audiences.Chat)]
    [Headline(
        "{?!observedAt}There is no data from {cluster} yet.[ {error:sentence}]",
        "{?health.level=healthy}{?!problems}All is well in {cluster}.",
        "{?health.level=checking}The first checks of {cluster} have not finished yet.",
        "{?health.level=warning,critical}{health.problemCount#problem needs/problems need} attention in {cluster}.",
        "The health of {cluster} is unknown.",
        Each = "items",
        Empty = "No cluster is connected yet. Add one under Settings."
    )]
    [ShowList("problems")]
    [ShowWarning(".", "{health.uncheckedCount#item} could not be checked.")]
    [ShowFacts(
        "Nodes: nodes.status:tally | Quorum: {?observedAt}{quorate??unknown} | Guests: guestsByStatus",
        "Memory: nodes(status=online).memoryBytes/maxMemoryBytes:sum | Proxmox VE: version"
    )]
    [ShowTable(
        "nodes",
        "Node: name:node | status | cpuFraction | memoryBytes/maxMemoryBytes | Of that ZFS cache: zfsCacheBytes",
        IsSpoken = false
    )]
    public IReadOnlyList<ClusterSummary> GetClusterStatus(ClusterKey? cluster = null) =>
        [.. resolver.GetClusters(cluster).Select(c => ClusterSummary.Create(c.Current.View, health.GetHealth(c)))];
}

/// <summary>A cluster overview. Unknown values are null. <c>error</c> is the current error, or null.</summary>
public sealed record ClusterSummary(
    string Cluster,
    string Name,
    bool? Quorate,
    string? Version,
    DateTimeOffset? ObservedAt,
    string? Error,
    IReadOnlyList<NodeSummary> Nodes,
    [Unit(UnitKind.Count)] IReadOnlyDictionary<string, int> GuestsByStatus,
    IReadOnlyList<string> Problems
)
{
    /// <summary>The overall health and the total counts; <see cref="Problems"/> lists only the worst problems.</summary>
    public HealthState? Health { get; init; }

    internal static ClusterSummary Create(ClusterView view, HealthDetails health) =>
        new(
            view.Key,
            view.Header.Name,
            view.Header.Quorate,
            view.Header.Version,
            view.Header.ObservedAt,
            view.Header.ErrorDescription,
            [
                .. view.Nodes.Select(n => new NodeSummary(n.Name, n.Status, n.Cpu, n.Memory, n.MaxMemory)
                {
                    ZfsCacheBytes = n.ArcSize > 0 ? n.ArcSize : null,
                }),
            ],
            view.Guests.Where(g => !g.Missing && !g.Template)
                .CountBy(g => g.Status.ToString().ToLowerInvariant())
                .ToDictionary(c => c.Key, c => c.Value),
            [.. ListProblems(health)]
        )
        {
            Health = health.State,
        };

    /// <summary>Uses titles, not details: the result of this tool counts as trusted text.</summary>
    private static IEnumerable<string> ListProblems(HealthDetails health)
    {
        var titles = health.Problems.Select(problem => $"{problem.Title}.");
        return health.State.Level is HealthLevel.Unknown ? titles.Prepend(health.State.Summary) : titles;
    }
}

public sealed record NodeSummary(
    string Name,
    NodeStatus Status,
    [Unit(UnitKind.Fraction)] double? CpuFraction,
    [Unit(UnitKind.Bytes)] long? MemoryBytes,
    [Unit(UnitKind.Bytes)] long? MaxMemoryBytes
)
{
    /// <summary>The part of the used memory that the dashboard and the alerts leave out.</summary>
    [Unit(UnitKind.Bytes), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? ZfsCacheBytes { get; init; }
}
