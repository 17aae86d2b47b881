using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>A feature outside the clusters that can be simulated on its own, such as the cameras.</summary>
internal interface ISimulatedSource
{
    /// <summary>Whether the event is from this feature, and is simulated.</summary>
    bool IsSimulated(NewEvent source);
}

/// <summary>Identifies the events of the demo.</summary>
internal sealed class SimulatedSources(LiveClusters clusters, IEnumerable<ISimulatedSource> sources)
{
    public bool IsSimulated(NewEvent source)
    {
        // The demo's alerts are cleared after its cluster was removed.
        var isDemoCluster = source.Cluster is { } key && (clusters.Find(key)?.Entry.IsDemo ?? key == DemoSimulator.Key);
        return isDemoCluster || sources.Any(feature => feature.IsSimulated(source));
    }

    /// <summary>Whether the events about a target are simulated.</summary>
    public bool IsSimulated(string? cluster, string target) =>
        IsSimulated(
            new NewEvent
            {
                Type = "",
                Severity = Severity.Info,
                Source = Source.Monitor,
                Summary = "",
                Cluster = cluster,
                Target = target,
            }
        );

    /// <summary>Whether an event without a cluster is about a feature, by its target or else by its type.</summary>
    public static bool IsAbout(NewEvent source, string family) =>
        source.Cluster is null && (source.Target?.Split('/')[0] ?? source.Type.Split('.')[0]) == family;
}
