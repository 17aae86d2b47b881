using Jarvis.Server.Events;

namespace Jarvis.Server.Notifications;

/// <summary>Identifies the events of the demo: its cluster, backup server, cameras and smart home.</summary>
internal interface ISimulatedSources
{
    bool IsSimulated(NewEvent source);
}
