using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Monitoring.HealthChecks;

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
        "is corosync quorate"
    )]
    [OfferedTo(Audiences.Chat | Audiences.Investigation)]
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
            [.. view.Nodes.Select(n => new NodeSummary(n.Name, n.Status, n.Cpu, n.Memory, n.MaxMemory))],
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
);
