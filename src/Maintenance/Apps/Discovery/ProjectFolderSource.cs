using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Maintenance.Apps;

/// <summary>Reads the folders of Compose projects from the labels of a guest's containers.</summary>
internal sealed class ProjectFolderSource(AppInventory inventory, GuestInspector inspector) : IProjectFolderSource
{
    public IEnumerable<string> ListKnown(GuestHandle handle) =>
        ListFolders((inventory.Find(handle.Cluster.Key, handle.Guest)?.Apps ?? []).Select(app => app.Container));

    public async Task<IEnumerable<string>> DiscoverAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        ListFolders((await inspector.InspectAsync(handle, cancellationToken)).Report?.Containers ?? []);

    private static IEnumerable<string> ListFolders(IEnumerable<GuestContainer?> containers) =>
        containers.Select(container => container?.Compose?.WorkingDirectory).OfType<string>();
}
