using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Backups;

internal static class HostConfigEvents
{
    /// <summary>Creates an event about a node's configuration backups. Without a user, the source is the system.</summary>
    public static NewEvent Create(string type, string cluster, string node, string? user, string summary) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = user is null ? Source.System : Source.User,
            Actor = user,
            Cluster = cluster,
            Node = node,
            Target = ResourceRef.Node(node),
            Summary = summary,
        };
}
