using System.Data.Common;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Apps;

/// <summary>Provides the names of apps and their Compose projects.</summary>
internal sealed class AppNameSource(AppReader reader) : IGuestContentSource
{
    public async Task<IReadOnlyList<GuestContent>> ListAsync(
        IReadOnlyList<LiveCluster> clusters,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await ListAppsAsync(clusters, cancellationToken))
                .SelectMany(guest => guest.Apps)
                .Select(app => new GuestContent(
                    "app",
                    app.Cluster.Key,
                    app.Guest,
                    AppCatalog.Find(app.App)?.Title,
                    [.. new[] { app.Item.Name, app.Item.Project }.OfType<string>().Where(AppText.IsSafeName)]
                )),
        ];

    /// <summary>Returns nothing if the inventory cannot be read, so that the chat and the search keep working.</summary>
    public async Task<IReadOnlyList<CurrentGuestApps>> ListAppsAsync(
        IReadOnlyList<LiveCluster> clusters,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await reader.ReadAsync(clusters, null, cancellationToken);
        }
        catch (DbException)
        {
            return [];
        }
    }
}
