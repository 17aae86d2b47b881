using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The tables in <c>jarvis.db</c> that hold the projected records and each family's position in the event log. They can
/// be rebuilt from the events.
/// </summary>
internal static class ProjectionTable
{
    public static long GetCursor(AppDbContext context, string family) =>
        context.Find<ProjectionCursorEntity>(family)?.EventId ?? 0;

    public static void Upsert(
        AppDbContext context,
        string family,
        long eventId,
        string id,
        string cluster,
        bool open,
        string data
    )
    {
        context.Upsert(
            new ProjectedRecordEntity
            {
                Family = family,
                Id = id,
                Cluster = cluster,
                IsOpen = open,
                EventId = eventId,
                Json = data,
            }
        );
        SetCursor(context, family, eventId);
    }

    /// <summary>Keeps the record's event, which determines its expiry. Does nothing if the record has expired.</summary>
    public static void ReplaceData(AppDbContext context, string family, string id, string data) =>
        Records(context, family).Where(e => e.Id == id).ExecuteUpdate(s => s.SetProperty(e => e.Json, data));

    public static void SetCursor(AppDbContext context, string family, long eventId) =>
        context.Upsert(new ProjectionCursorEntity { Family = family, EventId = eventId });

    /// <summary>Deletes closed records whose last event is no longer in the log.</summary>
    public static void DeleteExpired(AppDbContext context, string family, long firstEvent) =>
        Records(context, family).Where(e => !e.IsOpen && e.EventId < firstEvent).ExecuteDelete();

    /// <summary>Returns the IDs of open records whose last event is older than the given event.</summary>
    public static List<string> GetOpenIdsBefore(AppDbContext context, string family, long eventId) =>
        [
            .. Records(context, family)
                .Where(e => e.IsOpen && e.EventId < eventId)
                .OrderBy(e => e.EventId)
                .Select(e => e.Id),
        ];

    public static void Clear(AppDbContext context, string family)
    {
        Records(context, family).ExecuteDelete();
        context.Set<ProjectionCursorEntity>().Where(e => e.Family == family).ExecuteDelete();
    }

    /// <summary>Returns every row of a family, keyed by record ID.</summary>
    public static Dictionary<string, (string Cluster, bool Open, long Event, string Data)> ReadAll(
        AppDbContext context,
        string family
    ) =>
        Records(context, family)
            .ToDictionary(e => e.Id, e => (e.Cluster, e.IsOpen, e.EventId, e.Json), StringComparer.Ordinal);

    public static string? Find(AppDbContext context, string family, string id) =>
        context.Find<ProjectedRecordEntity>(family, id)?.Json;

    /// <summary>Returns records newest first. IDs start with a timestamp, so they sort by time.</summary>
    public static List<string> List(
        AppDbContext context,
        string family,
        string? cluster,
        bool? open,
        string? before,
        int limit
    )
    {
        var records = Records(context, family);
        if (open is { } isOpen)
        {
            records = isOpen ? records.Where(e => e.IsOpen) : records.Where(e => !e.IsOpen);
        }

        if (cluster is not null)
        {
            records = records.Where(e => e.Cluster == cluster);
        }

        if (before is not null)
        {
            records = records.Where(e => e.Id.CompareTo(before) < 0);
        }

        return [.. records.OrderByDescending(e => e.Id).Take(limit).Select(e => e.Json)];
    }

    /// <summary>Returns the records whose data contains the text, newest first.</summary>
    public static List<string> ListMentioning(AppDbContext context, string family, string text, int limit) =>
        [
            .. Records(context, family)
                .Where(e => e.Json.Contains(text))
                .OrderByDescending(e => e.Id)
                .Take(limit)
                .Select(e => e.Json),
        ];

    private static IQueryable<ProjectedRecordEntity> Records(AppDbContext context, string family) =>
        context.Set<ProjectedRecordEntity>().Where(e => e.Family == family);
}
