using Jarvis.Platform.Core;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Platform.Events;

/// <summary>Applies the current caller's scope to events and to the records that are derived from them.</summary>
internal sealed class EventVisibility(IRecordVisibility? records)
{
    /// <summary>Replaces the summary of an incident's event that the caller may not read.</summary>
    private const string HiddenSummary = "The incident was updated.";

    /// <summary>Limits the work for a caller who can see few events. The cursor continues from there.</summary>
    private const int MaxPagesSearched = 20;

    /// <summary>Records that belong to no cluster, such as sign-ins, are outside every scope.</summary>
    public bool CanSee(string? cluster, string? target, DateTimeOffset? at = null) =>
        AmbientScope.Current is null || (cluster is not null && records?.CanSee(cluster, target, at) is true);

    /// <summary>Whether the caller can see the details of an incident, which can name guests of any cluster.</summary>
    public static bool CanSeeDiagnosis => AmbientScope.Current is null;

    /// <summary>Returns the event as the caller may see it, or null.</summary>
    public EventRow? Filter(EventRow row)
    {
        var isHiddenReport = !CanSeeDiagnosis && row.Event.Type is "patrol.investigated";
        if (isHiddenReport || !CanSee(row.Event.Cluster, row.Event.Target, row.At))
        {
            return null;
        }

        // The data is the whole recommendation, whose evidence can name other guests.
        if (row.Event.Type.StartsWith("finding.", StringComparison.Ordinal) && !CanSee(row.Event.Cluster, target: null))
        {
            return row with { Event = row.Event with { Data = null } };
        }

        if (CanSeeDiagnosis || !row.Event.Type.StartsWith("incident.", StringComparison.Ordinal))
        {
            return row;
        }

        var isRedacted = row.Event.Type is not ("incident.opened" or "incident.resolved");
        var summary = isRedacted ? HiddenSummary : row.Event.Summary;
        return row with { Event = row.Event with { Summary = summary, Data = null }, IsRedacted = isRedacted };
    }

    /// <summary>Limits a query for a guest to the guest that has the VMID now.</summary>
    public EventQuery LimitToCurrentGuest(EventQuery query) =>
        records?.GetStart(query.Cluster, query.Target) is { } start && !(query.From > start)
            ? query with
            {
                From = start,
            }
            : query;

    /// <summary>Reads a page of the events that the caller can see.</summary>
    public EventPage Read(EventQuery query, Func<EventQuery, EventPage> read)
    {
        query = LimitToCurrentGuest(query);
        if (AmbientScope.Current is null)
        {
            return read(query);
        }

        var limit = Math.Clamp(query.Limit, 1, EventQuery.MaxLimit);
        var page = read(query with { Limit = EventQuery.MaxLimit });
        var newest = page.Newest;
        var rows = page.Items.Select(Filter).OfType<EventRow>().ToList();
        for (var pages = 1; pages < MaxPagesSearched && rows.Count <= limit && page.Next is not null; pages++)
        {
            page = read(query with { Limit = EventQuery.MaxLimit, Before = page.Next });
            rows.AddRange(page.Items.Select(Filter).OfType<EventRow>());
        }

        return rows.Count > limit ? new(rows[..limit], rows[limit - 1].Id, newest) : new(rows, page.Next, newest);
    }
}
