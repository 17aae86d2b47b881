using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

internal static class AuditEventExtensions
{
    /// <summary>
    /// Commits the record of an access before the access happens. Returns an error if the event cannot be stored; the
    /// access must then be refused.
    /// </summary>
    public static async Task<ApiError?> AuditAsync(
        this EventLog events,
        NewEvent newEvent,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await events.AppendAsync(newEvent, cancellationToken);
            return null;
        }
        catch (EventLogUnavailableException)
        {
            return ApiError.Unavailable(
                "AUDIT_UNAVAILABLE",
                "The request was refused because the event log cannot record it. See the server log for the cause."
            );
        }
    }
}
