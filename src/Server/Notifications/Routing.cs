using Jarvis.Server.Events;

namespace Jarvis.Server.Notifications;

/// <summary>Channels of which one has to take the message, the first first, and the moment until which it stays quiet.</summary>
internal sealed record Way(IReadOnlyList<long> Channels, DateTimeOffset? QuietUntil)
{
    public string Key => string.Join(',', Channels);
}

/// <summary>Which channels hear of a notice.</summary>
internal static class Routing
{
    /// <param name="settings">Whose routes are asked.</param>
    /// <param name="channels">Those that exist, in their order.</param>
    /// <param name="notice">What is to be told.</param>
    /// <param name="tags">Those of the guest that it is about.</param>
    /// <param name="now">Decides on quiet hours.</param>
    public static IReadOnlyList<Way> Ways(
        NotificationSettings settings,
        IReadOnlyList<long> channels,
        Notice notice,
        IReadOnlyList<string> tags,
        DateTimeOffset now
    )
    {
        var zone = ZoneOf(settings);
        List<Way> ways = [];
        foreach (var route in settings.Routes.Where(r => Matches(r, notice, tags)))
        {
            IReadOnlyList<long> to =
                route.Channels.Count == 0 ? channels : [.. route.Channels.Where(channels.Contains)];
            if (to.Count == 0)
            {
                continue;
            }

            var quiet = QuietUntil(route, notice, zone, now);
            ways.AddRange(route.FirstOnly ? [new Way(to, quiet)] : to.Select(c => new Way([c], quiet)));
        }

        // A channel that several routes name hears it once: as soon as one of them lets it, and with whoever stands in for it.
        return
        [
            .. ways.GroupBy(w => w.Channels[0])
                .Select(same => new Way(
                    same.MaxBy(w => w.Channels.Count)!.Channels,
                    same.Min(w => w.QuietUntil ?? DateTimeOffset.MinValue) is var end && end > now ? end : null
                )),
        ];
    }

    /// <summary>Whether it may be said aloud: a route tells of it, and none that does keeps quiet now. What people decide on the screen is not read to them.</summary>
    public static bool IsAloud(
        NotificationSettings settings,
        Notice notice,
        IReadOnlyList<string> tags,
        DateTimeOffset now
    )
    {
        var routes = settings.Routes.Where(r => Matches(r, notice, tags)).ToList();
        return notice.Kind is NoticeKind.Problem or NoticeKind.Message or NoticeKind.Visitor
            && routes.Count > 0
            && routes.All(r => QuietUntil(r, notice, ZoneOf(settings), now) is null);
    }

    // Whoever asked to be told at a time has chosen it.
    private static DateTimeOffset? QuietUntil(Route route, Notice notice, TimeZoneInfo zone, DateTimeOffset now) =>
        notice.Kind is not NoticeKind.Message
        && route is { QuietFrom: { } from, QuietTo: { } until }
        && !(route.CriticalPasses && notice.Severity is Severity.Critical)
            ? QuietHours.EndAt(from, until, zone, now)
            : null;

    public static TimeZoneInfo ZoneOf(NotificationSettings settings) =>
        settings.TimeZone is { } name && TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone)
            ? zone
            : TimeZoneInfo.Local;

    private static bool Matches(Route route, Notice notice, IReadOnlyList<string> tags) =>
        notice.Kind switch
        {
            NoticeKind.Problem => notice.Severity >= route.AtLeast,
            NoticeKind.Approval => route.Approvals,
            NoticeKind.Digest => route.Digest,
            NoticeKind.Visitor => route.Visitors,
            _ => true,
        }
        && (route.Clusters.Count == 0 || notice.Cluster is null || route.Clusters.Contains(notice.Cluster))
        && (
            route.Tags.Count == 0
            || notice.Kind is not (NoticeKind.Problem or NoticeKind.Visitor)
            || route.Tags.Intersect(tags, StringComparer.OrdinalIgnoreCase).Any()
        );
}
