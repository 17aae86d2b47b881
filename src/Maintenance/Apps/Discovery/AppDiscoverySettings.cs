using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>The discovery settings of a cluster. Without a selector, all guests are read.</summary>
internal sealed record AppDiscoverySettings(
    bool Enabled,
    GuestSelector? Selector = null,
    int IntervalMinutes = 3,
    bool CheckImages = true,
    bool LogsForViewers = false
)
{
    [Limit("Longest interval of app discovery that you can set")]
    public const int MaxIntervalMinutes = 60;

    public static AppDiscoverySettings CreateDefault(bool enabled) => new(enabled);

    /// <summary>Apps print passwords in forms that no pattern recognizes.</summary>
    public bool AllowsLogs(Role role) => LogsForViewers || role >= Role.Operator;

    public bool Includes(GuestView guest) => Enabled && Matches(guest);

    public bool Matches(GuestView guest) => !guest.Missing && !guest.Template && Selector?.Matches(guest) is not false;
}
