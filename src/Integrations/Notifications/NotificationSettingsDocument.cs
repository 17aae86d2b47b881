using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Notifications;

/// <summary>How <see cref="NotificationSettings"/> are stored and validated. Read them with <see cref="ChannelStore"/>.</summary>
internal static class NotificationSettingsDocument
{
    public static DocumentKind<NotificationSettings> Kind { get; } =
        new("notification-settings", NotificationsJson.Default.NotificationSettings)
        {
            Default = _ => new(),
            IsEditable = true,
            Validate = settings => GetError(settings) is { } error ? Invalid(error) : null,
            WithoutCluster = WithoutCluster,
        };

    public static ApiError Invalid(string detail) => ApiError.BadRequest("NOTIFICATION_SETTINGS", detail);

    /// <summary>A rule without clusters applies to all, which is right only if no other rule is left.</summary>
    private static NotificationSettings WithoutCluster(NotificationSettings settings, string key)
    {
        var remaining = settings.Routes.Where(route => !route.IsOnlyFor(key)).ToList();
        var routes = (remaining.Count > 0 ? remaining : settings.Routes).Select(route =>
            route with
            {
                Clusters = [.. route.Clusters.Where(cluster => cluster != key)],
            }
        );
        return settings with { Routes = [.. routes] };
    }

    private static string? GetError(NotificationSettings settings)
    {
        if (
            settings.Address is { } address
            && (
                !address.IsAbsoluteUri
                || address.Scheme is not ("http" or "https")
                || address.PathAndQuery != "/"
                || address.UserInfo.Length > 0
            )
        )
        {
            return "The server address must contain only a scheme, host and port, such as https://jarvis.example:5443.";
        }

        if (settings.TimeZone is { } zone && TimeZones.FindId(zone) is null)
        {
            return $"Unknown time zone {PlainText.Shown(zone, 64)}. Use a name such as Europe/Berlin.";
        }

        if (settings.Routes.Count > NotificationSettings.MaxRoutes)
        {
            return $"There can be at most {NotificationSettings.MaxRoutes} routing rules. Remove one first.";
        }

        if (
            settings.Routes.GroupBy(r => r.Name, StringComparer.OrdinalIgnoreCase).FirstOrDefault(g => g.Count() > 1) is
            { } duplicate
        )
        {
            return $"Two routing rules are named {PlainText.Shown(duplicate.Key, 60)}. Rename one of them.";
        }

        return settings.Routes.FirstOrDefault(HasInvalidQuietHours) is { } route
            ? $"Set a start and a different end time for the quiet hours of {PlainText.Shown(route.Name, 60)}, or leave both empty."
            : null;
    }

    private static bool HasInvalidQuietHours(NotificationRoute route) =>
        route.QuietFrom is null != route.QuietTo is null
        || route.QuietFrom is not null && route.QuietFrom == route.QuietTo;
}
