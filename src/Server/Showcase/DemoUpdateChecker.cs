using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Platform.Demo;

namespace Jarvis.Server.Showcase;

/// <summary>Keeps the update checks of the demo's guests current. They expire after a day and with each start.</summary>
internal sealed class DemoUpdateChecker(
    DemoSimulator demo,
    TargetResolver resolver,
    GuestAptRunner apt,
    PendingUpdateCache cache
)
{
    public async Task CheckAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var current = cache.List(cluster).Items.Select(check => check.Vmid).ToHashSet();
        foreach (var guest in cluster.Current.View.Guests)
        {
            var isDue = guest is { Status: GuestStatus.Running, Missing: false } && !current.Contains(guest.Vmid);
            if (isDue && demo.Simulates(cluster.Key) && demo.AreServicesUp(guest.Vmid))
            {
                await CheckAsync(resolver.CreateHandle(cluster, guest), cancellationToken);
            }
        }
    }

    private async Task CheckAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        try
        {
            var system = await apt.InspectAsync(handle, cancellationToken);
            if (system.UsesApt || system.OtherManager is not null)
            {
                cache.Save(
                    handle.Cluster,
                    handle.Vmid,
                    await apt.ListAsync(handle, system, cancellationToken),
                    system.OtherManager
                );
            }
            else
            {
                cache.SaveError(handle.Cluster, handle.Vmid, GuestSystem.UnsupportedReason);
            }
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            cache.SaveError(handle.Cluster, handle.Vmid, e.Message);
        }
    }
}
