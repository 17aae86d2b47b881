using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Tells the chat why a guest's packages cannot be updated.</summary>
internal interface IGuestUpdateObstacles
{
    /// <summary>Returns null if the guest's configuration allows an update, or cannot be read.</summary>
    Task<string?> FindAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken);
}
