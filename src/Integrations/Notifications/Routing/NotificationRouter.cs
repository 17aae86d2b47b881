using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// An ordered failover list of channels, of which one must accept the message, and the end of any quiet hours.
/// </summary>
internal sealed record DeliveryPath(IReadOnlyList<long> Channels, DateTimeOffset? QuietUntil)
{
    public string Key => string.Join(',', Channels);
}

/// <summary>Selects the channels for a notification.</summary>
internal static class NotificationRouter
{
    /// <param name="settings">The settings with the routes.</param>
    /// <param name="channels">The IDs of all channels, in order.</param>
    /// <param name="notification">The notification to route.</param>
    /// <param name="tags">The tags of the affected guest.</param>
    /// <param name="now">The current time, for quiet hours.</param>
    /// <param name="isCluster">Whether a cluster with a key exists. Null assumes that all do.</param>
    public static IReadOnlyList<DeliveryPath> GetPaths(
        NotificationSettings settings,
        IReadOnlyList<long> channels,
        Notification notification,
        IReadOnlyList<string> tags,
        DateTimeOffset now,
        Func<string, bool>? isCluster = null
    )
    {
        var routes = FindRoutes(settings.Routes, notification, tags);
        if (routes.Count == 0 && isCluster is not null)
        {
            // A route with an unknown cluster may have been meant for this one, so it takes what no route wants.
            var broken = settings.Routes.Where(r => r.Clusters.Any(key => key != DemoSimulator.Key && !isCluster(key)));
            routes = FindRoutes(broken.Select(route => route with { Clusters = [] }), notification, tags);
        }

        var zone = GetTimeZone(settings);
        List<DeliveryPath> paths = [];
        foreach (var route in routes)
        {
            IReadOnlyList<long> routeChannels =
                route.Channels.Count == 0 ? channels : [.. route.Channels.Where(channels.Contains)];
            if (routeChannels.Count == 0)
            {
                continue;
            }

            var quietUntil = GetQuietUntil(route, notification, zone, now);
            paths.AddRange(
                route.FirstOnly
                    ? [new DeliveryPath(routeChannels, quietUntil)]
                    : routeChannels.Select(c => new DeliveryPath([c], quietUntil))
            );
        }

        // A channel in several routes gets the message once, at the earliest allowed time and with the longest failover
        // list.
        return
        [
            .. paths
                .GroupBy(w => w.Channels[0])
                .Select(group => new DeliveryPath(
                    group.MaxBy(w => w.Channels.Count)!.Channels,
                    group.Min(w => w.QuietUntil ?? DateTimeOffset.MinValue) is var end && end > now ? end : null
                )),
        ];
    }

    /// <summary>
    /// Whether voice clients may speak the notification: at least one route matches, and no matching route is in quiet
    /// hours. Approvals and digests are never spoken.
    /// </summary>
    public static bool ShouldSpeak(
        NotificationSettings settings,
        Notification notification,
        IReadOnlyList<string> tags,
        DateTimeOffset now
    )
    {
        var routes = settings.Routes.Where(r => Matches(r, notification, tags)).ToList();
        return notification.Kind is NotificationKind.Problem or NotificationKind.Message or NotificationKind.Visitor
            && routes.Count > 0
            && routes.All(r => GetQuietUntil(r, notification, GetTimeZone(settings), now) is null);
    }

    // Reminders and custom messages ignore quiet hours, because the user chose their time.
    private static DateTimeOffset? GetQuietUntil(
        NotificationRoute route,
        Notification notification,
        TimeZoneInfo zone,
        DateTimeOffset now
    ) =>
        notification.Kind is not NotificationKind.Message
        && route is { QuietFrom: { } from, QuietTo: { } until }
        && !(route.CriticalPasses && notification.Severity is Severity.Critical)
            ? QuietHours.GetEnd(from, until, zone, now)
            : null;

    public static TimeZoneInfo GetTimeZone(NotificationSettings settings) =>
        TimeZones.Find(settings.TimeZone) ?? TimeZoneInfo.Local;

    private static List<NotificationRoute> FindRoutes(
        IEnumerable<NotificationRoute> routes,
        Notification notification,
        IReadOnlyList<string> tags
    ) => [.. routes.Where(route => Matches(route, notification, tags) && IsWanted(route, notification))];

    /// <summary>The demo reaches a channel only through a route that names its cluster, or with a requested message.</summary>
    private static bool IsWanted(NotificationRoute route, Notification notification) =>
        !IsFromDemo(notification)
        || notification.Kind is NotificationKind.Message
        || route.Clusters.Contains(DemoSimulator.Key);

    // The key of a device, such as a UPS, begins with an underscore.
    private static bool IsFromDemo(Notification notification) =>
        notification is { Simulated: true, Cluster: null or DemoSimulator.Key or ['_', ..] };

    private static bool Matches(NotificationRoute route, Notification notification, IReadOnlyList<string> tags) =>
        notification.Kind switch
        {
            NotificationKind.Problem => notification.Severity >= route.AtLeast,
            NotificationKind.Approval => route.Approvals,
            NotificationKind.Digest => route.Digest,
            NotificationKind.Visitor => route.Visitors,
            _ => true,
        }
        && (
            route.Clusters.Count == 0
            || notification.Cluster is null
            || route.Clusters.Contains(IsFromDemo(notification) ? DemoSimulator.Key : notification.Cluster)
            // A real backup server or UPS is listed with every real cluster.
            || (
                notification is { Cluster: ['_', ..], Simulated: false }
                && route.Clusters.Any(key => key != DemoSimulator.Key)
            )
        )
        && (
            route.Tags.Count == 0
            || notification.Kind is not (NotificationKind.Problem or NotificationKind.Visitor)
            || route.Tags.Intersect(tags, StringComparer.OrdinalIgnoreCase).Any()
        );
}
