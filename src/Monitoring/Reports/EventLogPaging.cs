using System.Runtime.CompilerServices;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Reports;

internal static class EventLogPaging
{
    /// <summary>Reads all events that match, newest first, a page at a time.</summary>
    public static async IAsyncEnumerable<EventRow> ReadAllAsync(
        this EventLog events,
        EventQuery query,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        long? before = null;
        do
        {
            var page = await events.ReadAsync(
                query with
                {
                    Before = before,
                    Limit = EventQuery.MaxLimit,
                },
                cancellationToken
            );
            foreach (var row in page.Items)
            {
                yield return row;
            }

            before = page.Next;
        } while (before is not null);
    }
}
