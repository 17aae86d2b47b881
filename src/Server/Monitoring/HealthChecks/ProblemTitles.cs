using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>Describes a problem by kind and target alone. An alert's summary can quote task logs and other untrusted text; a title cannot.</summary>
internal static class ProblemTitles
{
    /// <summary>The token lacks some read privileges. No alert has this kind.</summary>
    public const string PartlyVisible = "partly-visible";

    public static string Create(ClusterSnapshot snapshot, string kind, string target)
    {
        var resource = ResourceRef.Parse(target);
        var subject = resource.Kind is ResourceKind.Cluster or ResourceKind.Other
            ? "The cluster"
            : resource.DescribeCapitalized(snapshot);
        var predicate =
            kind is PartlyVisible
                ? "is only partly visible to the API token"
                : AlertCatalog.Kinds.GetValueOrDefault(kind)?.Title;
        return $"{subject} {predicate ?? "has an open alert"}";
    }
}
