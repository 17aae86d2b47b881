namespace Jarvis.Safety;

/// <summary>A target with its name at the time of the call, as plans and the audit log record it.</summary>
/// <param name="Cluster">Null for a target outside any cluster.</param>
/// <param name="Kind">The kind of resource.</param>
/// <param name="Id">The ID within the cluster.</param>
/// <param name="Name">Null if the target has no name besides its ID.</param>
/// <param name="Node">The node that the target is on. Null if it has none, and in records of earlier releases.</param>
public sealed record NamedTarget(string? Cluster, Kind Kind, string Id, string? Name, string? Node = null)
{
    public static NamedTarget FromState(TargetState state)
    {
        var (cluster, kind, id) = state.Target;
        var hasName = state.Name.Length > 0 && state.Name != id;
        return new(
            cluster.Length == 0 ? null : cluster,
            kind,
            id,
            hasName ? PlainText.Shown(state.Name, 100) : null,
            state.Node
        );
    }
}
