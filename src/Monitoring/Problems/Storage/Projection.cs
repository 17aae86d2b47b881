using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>A record in a <see cref="EventSourcedStore{T}"/>.</summary>
internal interface IProjectedEntry<T>
{
    string Id { get; }
    string Cluster { get; }
    string Target { get; }
    string Summary { get; }
    bool IsOpen { get; }

    DateTimeOffset GetOpenedAt();

    /// <summary>Drops the details that can name other targets, for a caller with a scope.</summary>
    T WithoutDiagnosis() => (T)this;

    /// <summary>
    /// Returns a copy with less optional data, for an event that would exceed the size limit. Returns null if nothing
    /// more can be dropped.
    /// </summary>
    T? Shrink();
}

/// <summary>
/// Projects the events of one family into records. Each event holds the complete record after a change.
/// </summary>
/// <param name="Family">The prefix of the event types.</param>
/// <param name="TypeInfo">The JSON contract of the record.</param>
internal sealed record Projection<T>(string Family, JsonTypeInfo<T> TypeInfo)
    where T : class, IProjectedEntry<T>
{
    /// <summary>Applies the events that are in the log but not yet in the database.</summary>
    public async Task CatchUpAsync(AppDb db, EventLog events, CancellationToken cancellationToken)
    {
        var lastEventId = await db.ReadAsync(context => ProjectionTable.GetCursor(context, Family), cancellationToken);
        if ((await events.ReadAsync(new() { Limit = 1 }, cancellationToken)).Newest < lastEventId)
        {
            // The event log was replaced with a different one, so rebuild from its start.
            await db.WriteAsync(context => ProjectionTable.Clear(context, Family), cancellationToken);
            lastEventId = 0;
        }

        while (
            await events.ReadAfterAsync(lastEventId, Family, EventQuery.MaxLimit, cancellationToken)
                is { Count: > 0 } rows
        )
        {
            await db.WriteAsync(context => Apply(context, rows), cancellationToken);
            lastEventId = rows[^1].Id;
        }
    }

    /// <summary>Applies events, which must be ordered oldest first.</summary>
    public void Apply(AppDbContext context, IReadOnlyList<EventRow> rows)
    {
        foreach (var row in rows)
        {
            if (row.Event.Data?.GetRawText() is not { } data || TryParse(data) is not { } entry)
            {
                continue;
            }

            // A conversion is not a change, so a closed record still expires with its last change.
            if (row.Event.Type == MigratedType && !entry.IsOpen)
            {
                ProjectionTable.ReplaceData(context, Family, entry.Id, data);
            }
            else
            {
                Save(context, row.Id, entry, data);
            }
        }

        ProjectionTable.SetCursor(context, Family, rows[^1].Id);
    }

    public void Save(AppDbContext context, long eventId, T entry, string data) =>
        ProjectionTable.Upsert(context, Family, eventId, entry.Id, entry.Cluster, entry.IsOpen, data);

    public T Parse(string data) => JsonSerializer.Deserialize(data, TypeInfo)!;

    /// <summary>The type of the events that store a record in a new form. They are not news for anyone.</summary>
    public string MigratedType => Family + EventQuery.ConvertedSuffix;

    /// <summary>Returns the record after the change that an event reports. Null if it reports no change of this family.</summary>
    /// <exception cref="JsonException">The event's data is not such a record.</exception>
    public T? ReadChange(EventRow row) =>
        row.Event.Type.StartsWith($"{Family}.", StringComparison.Ordinal) && row.Event.Type != MigratedType
            ? row.Event.Data?.Deserialize(TypeInfo)
            : null;

    /// <summary>Returns the data of a record's event, without the optional data that exceeds the size limit.</summary>
    public JsonElement Serialize(T entry)
    {
        var data = JsonSerializer.SerializeToElement(entry, TypeInfo);
        while (Encoding.UTF8.GetByteCount(data.GetRawText()) > PendingEvent.MaxDataBytes)
        {
            entry = entry.Shrink()
                ?? throw new ArgumentException($"Record {entry.Id} is too large to store as an event.", nameof(entry));
            data = JsonSerializer.SerializeToElement(entry, TypeInfo);
        }

        return data;
    }

    /// <summary>
    /// Rebuilds all records from the log. Returns the number of events, of records, and of records that differed from
    /// the stored ones.
    /// </summary>
    public (int Events, int Entries, int Mismatches) Rebuild(
        AppDbContext context,
        Func<long, IReadOnlyList<EventRow>> readEventsAfter
    )
    {
        var before = ProjectionTable.ReadAll(context, Family);
        ProjectionTable.Clear(context, Family);
        var events = 0;
        for (var last = 0L; readEventsAfter(last) is { Count: > 0 } rows; last = rows[^1].Id)
        {
            Apply(context, rows);
            events += rows.Count;
        }

        var after = ProjectionTable.ReadAll(context, Family);
        return (
            events,
            after.Count,
            after.Count(a => before.GetValueOrDefault(a.Key) != a.Value) + before.Keys.Count(b => !after.ContainsKey(b))
        );
    }

    /// <summary>Returns null for data from another version that this version cannot parse.</summary>
    public T? TryParse(string data)
    {
        try
        {
            return Parse(data);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
