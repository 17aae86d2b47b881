using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>Applies the planner's rule for unsupported guests before the chat offers an update.</summary>
internal sealed class GuestUpdateObstacles(TargetResolver resolver)
{
    /// <summary>Returns null if the guest's configuration allows an update, or cannot be read.</summary>
    public async Task<string?> FindAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        var type = guest.GetApiType();
        try
        {
            var config = await resolver.QueryAsync(
                cluster,
                client => client.GetGuestConfigAsync(guest.Node, type, guest.Vmid, cancellationToken),
                cancellationToken
            );
            return GuestUpdatePlanner.FindCommandObstacle(resolver.CreateHandle(cluster, guest), config);
        }
        catch (ReadFailedException)
        {
            // The offer stands, because the update's plan reads the configuration again.
            return null;
        }
    }
}
