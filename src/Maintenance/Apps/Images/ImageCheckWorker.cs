using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Apps;

/// <summary>Passes the images of the discovered containers to the <see cref="ImageChecker"/>.</summary>
internal sealed class ImageCheckWorker(
    ImageChecker checker,
    AppDiscoveryStore settings,
    AppInventory inventory,
    LiveClusters clusters,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "image checks")
{
    protected override TimeSpan Period => TimeSpan.FromSeconds(15);

    protected override bool IsIdle => inventory.IsEmpty || !CheckedClusters.Any();

    private IEnumerable<LiveCluster> CheckedClusters =>
        clusters.All.Where(cluster => settings.Get(cluster.Key) is { Enabled: true, CheckImages: true });

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        settings.Changed += OnSaved;
        inventory.Changed += OnChanged;
        try
        {
            await base.WorkAsync(stoppingToken);
        }
        finally
        {
            settings.Changed -= OnSaved;
            inventory.Changed -= OnChanged;
        }

        void OnSaved(DocumentChange<StoredAppDiscovery> change) => Wake();

        void OnChanged(string cluster, int vmid) => Wake();
    }

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        // The guests take turns, so that a guest with many images cannot use up the hourly limit.
        var images =
            from cluster in CheckedClusters
            where !cluster.Entry.Paused
            from guest in cluster.Current.View.Guests
            from entry in (inventory.Find(cluster.Key, guest)?.Apps ?? []).Index()
            where entry.Item.Container is not null
            orderby entry.Index
            select PulledImage.FromContainer(entry.Item.Container!).Value;
        return checker.CheckDueAsync(images.OfType<PulledImage>(), cancellationToken);
    }
}
