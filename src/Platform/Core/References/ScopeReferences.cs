using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Takes a removed cluster out of scopes, so that they give no access to a later cluster with its key.</summary>
internal static class ScopeReferences
{
    public static string DescribeRemoval(AccessScope? scope) =>
        scope is null || scope.Clusters.Count > 1
            ? "Access to this cluster will be removed."
            : "All access will be removed, because the scope has no other cluster.";

    /// <summary>Returns the narrowed scope, or null if it stays. An empty list would mean all clusters.</summary>
    public static AccessScope? Remove(AccessScope? scope, ReferenceTarget removed)
    {
        if (removed.Kind is not ReferenceKind.Cluster || scope is null || !scope.Clusters.Contains(removed.Id))
        {
            return null;
        }

        var remaining = scope.Clusters.Where(key => key != removed.Id).ToList();
        return remaining.Count == 0 ? AccessScope.Nothing : scope with { Clusters = remaining };
    }
}
