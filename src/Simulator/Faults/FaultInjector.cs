using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Faults;

/// <summary>An active fault.</summary>
internal sealed record Fault(
    string Id,
    string Kind,
    string Target,
    IReadOnlyDictionary<string, string> Parameters,
    DateTimeOffset Since
);

/// <summary>Injects faults into the cluster and clears them.</summary>
internal sealed partial class FaultInjector(VirtualCluster cluster)
{
    private readonly List<Fault> active = [];
    private int nextId = 1;

    public IReadOnlyList<Fault> Active => active;

    public bool IsActive(string kind) => active.Exists(f => f.Kind == kind);

    public IEnumerable<Fault> OfKind(string kind) => active.Where(f => f.Kind == kind);

    /// <summary>Whether a partition separates this node from the majority.</summary>
    public bool IsPartitioned(string node) =>
        active.Exists(f => f.Kind == "partition" && f.Target.Split(',').Contains(node));

    /// <summary>Returns when a partition isolated the node, or null if the node is not isolated.</summary>
    public DateTimeOffset? PartitionedSince(string node) =>
        active.Find(f => f.Kind == "partition" && f.Target.Split(',').Contains(node))?.Since;

    /// <summary>
    /// Injects a fault and returns its ID. Invalid input causes an <see cref="ArgumentException"/> that lists the valid
    /// values.
    /// </summary>
    public string Add(string kind, string target, IReadOnlyDictionary<string, string>? parameters = null)
    {
        using var scope = cluster.Enter();
        var values = parameters ?? new Dictionary<string, string>();
        FaultKind.Validate(cluster, kind, target, values);
        var fault = new Fault($"f{nextId++}", kind, target, values, cluster.Now);
        active.Add(fault);
        Apply(fault);
        return fault.Id;
    }

    /// <summary>
    /// Clears a fault without repairing the damage it caused. Returns false if there is no such fault.
    /// </summary>
    public bool Remove(string id)
    {
        using var scope = cluster.Enter();
        var fault = active.Find(f => f.Id == id);
        if (fault is null)
        {
            return false;
        }

        active.Remove(fault);
        Revert(fault);
        return true;
    }

    public IReadOnlyList<Fault> List()
    {
        using var scope = cluster.Enter();
        return [.. active];
    }

    /// <summary>Whether a token (user@realm!id) has been revoked by a fault.</summary>
    public bool IsTokenRevoked(string token) =>
        active.Exists(f => f.Kind == "token-revoked" && (f.Target == "*" || f.Target == token));

    internal void Discard(string kind, string target) => active.RemoveAll(f => f.Kind == kind && f.Target == target);
}
