using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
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

    private const int MaxSelectorTextLength = 100;

    public static ApiError CreateError(string detail) => ApiError.BadRequest("APPS_SETTINGS", detail);

    /// <summary>Checks what does not depend on the cluster's guests.</summary>
    public ApiError? Validate()
    {
        if (IntervalMinutes is < 1 or > MaxIntervalMinutes)
        {
            return CreateError($"The interval must be 1 to {MaxIntervalMinutes} minutes.");
        }

        // Turning discovery off must work, whatever has become of the selected guests.
        if (!Enabled || Selector is null)
        {
            return null;
        }

        if (Selector == new GuestSelector() || Selector.Names?.Count == 0)
        {
            return CreateError(
                "The selection is empty. Specify a node, tag, pool or names, or omit it for all guests."
            );
        }

        return new[] { Selector.Tag, Selector.Pool }.Any(text => text?.Length is 0 or > MaxSelectorTextLength)
            ? CreateError($"A tag or pool must have 1 to {MaxSelectorTextLength} characters.")
            : null;
    }

    /// <summary>Apps print passwords in forms that no pattern recognizes.</summary>
    public bool AllowsLogs(Role role) => LogsForViewers || role >= Role.Operator;

    public bool Includes(GuestView guest) => Enabled && Matches(guest);

    public bool Matches(GuestView guest) => !guest.Missing && !guest.Template && Selector?.Matches(guest) is not false;
}
