using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Events;

namespace Jarvis.Server.Apps.Storage;

/// <summary>
/// Release 0.3.0 opened app logs to viewers if the settings came from 0.2.0, and stored that with the next save. Only the
/// event log tells this from an administrator's choice.
/// </summary>
internal static class LogAccessHistory
{
    /// <summary>Returns false while the event log is unavailable.</summary>
    public static async Task<bool> WasOpenedByAdminAsync(
        EventLog events,
        string cluster,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // Not ReadAsync, which would apply the scope of the request that happens to load the settings.
            var saves = await events.ReadAfterAsync(0, "app.settings", EventQuery.MaxLimit, cancellationToken);
            var values = saves.Where(row => row.Event.Cluster == cluster).Select(ReadValue).ToList();

            // A save from before the setting existed shows that the upgrade opened them, unless they were closed since.
            return !values.Contains(null) || values.Contains(false);
        }
        catch (EventLogUnavailableException)
        {
            return false;
        }
    }

    private static bool? ReadValue(EventRow save) =>
        save.Event.Data is { } data ? AppJson.Deserialize<SavedAccess>(data.GetRawText())?.LogsForViewers : null;

    /// <summary>The part of <see cref="AppDiscoverySettings"/> that release 0.2.0 did not store.</summary>
    private sealed record SavedAccess(bool? LogsForViewers = null);
}
