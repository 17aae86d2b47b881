using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;

namespace Jarvis.Integrations.Notifications;

/// <summary>The channels and clusters of the routing rules.</summary>
internal sealed class NotificationReferences(ChannelStore store, LiveClusters clusters)
    : IReferenceSource<NotificationSettings>,
        IReferenceLookup
{
    public IReadOnlyList<ReferenceKind> Kinds => [ReferenceKind.Channel];

    public async Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken) =>
        !(await store.ReadAsync(cancellationToken)).Any(c => target.IsSame(new(ReferenceKind.Channel, c.Name)));

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        var channels = await store.ReadAsync(cancellationToken);
        var routes = (await store.ReadSettingsAsync(cancellationToken)).Routes;
        return routes.SelectMany(route =>
            channels
                .Where(channel => route.Channels.Contains(channel.Id))
                .Select(channel => Create(route, new(ReferenceKind.Channel, channel.Name), DescribeWithout(route)))
                .Concat(
                    ListClusters(route)
                        .Select(cluster => Create(route, cluster, DescribeWithoutCluster(route, cluster.Id, routes)))
                )
        );

        string DescribeWithout(NotificationRoute route)
        {
            if (route.Channels.Distinct().Count() > 1)
            {
                return "It will send to its other channels.";
            }

            return channels.Count > 1 ? "It will send to all other channels." : "It will have no channel to send to.";
        }
    }

    /// <summary>The service checks the channels, which a rule names by ID.</summary>
    public IEnumerable<ReferenceTarget> Read(NotificationSettings request) =>
        (request.Routes ?? []).OfType<NotificationRoute>().SelectMany(ListClusters);

    private static string DescribeWithoutCluster(
        NotificationRoute route,
        string key,
        IReadOnlyList<NotificationRoute> routes
    )
    {
        if (!route.IsOnlyFor(key))
        {
            return "It will apply to its other clusters.";
        }

        return routes.All(other => other.IsOnlyFor(key)) ? "It will apply to all clusters." : "It will be deleted.";
    }

    private static Reference Create(NotificationRoute route, ReferenceTarget target, string effect) =>
        new(target, $"Routing rule {route.Name}", effect) { PublicSetting = "A routing rule for notifications" };

    /// <summary>The demo's key also selects the simulated devices, which need no cluster.</summary>
    private IEnumerable<ReferenceTarget> ListClusters(NotificationRoute route) =>
        ReferenceTarget
            .From(ReferenceKind.Cluster, route.Clusters)
            .Where(cluster => cluster.Id != DemoSimulator.Key || clusters.Find(cluster.Id) is not null);
}
