using Jarvis.Integrations.Clusters;

namespace Jarvis.Operations.Nodes;

/// <summary>The long runs that stop the nodes of a cluster. At most one runs in each cluster.</summary>
internal static class ClusterRuns
{
    public static readonly LongRunKind PowerSequence = new("shutdown or start");
    public static readonly LongRunKind RollingUpdate = new("rolling update");
}
