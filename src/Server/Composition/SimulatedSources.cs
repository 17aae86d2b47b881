using Jarvis.Server.Backups.Pbs;
using Jarvis.Server.Cameras;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Demo;
using Jarvis.Server.Events;
using Jarvis.Server.Home.HomeAssistant;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Notifications;

namespace Jarvis.Server.Composition;

/// <summary>Asks the feature that an event comes from, because each can be real or simulated on its own.</summary>
internal sealed class SimulatedSources(LiveClusters clusters, CameraMonitor cameras, HomeAssistantStateWorker home)
    : ISimulatedSources
{
    public bool IsSimulated(NewEvent source)
    {
        var target = source.Target?.Split('/');
        if (source.Cluster is Alert.BackupServerCluster)
        {
            return target is [_, PbsRegistry.DemoKey, ..];
        }

        if (source.Cluster is { } key)
        {
            // The demo's alerts are cleared after its cluster was removed.
            return clusters.Find(key)?.Entry.IsDemo ?? key == DemoSimulator.Key;
        }

        return (target?[0] ?? source.Type.Split('.')[0]) switch
        {
            "camera" => cameras.Status.IsSimulated,
            "home" => home.Current.Link.Simulated,
            _ => false,
        };
    }
}
