using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;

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

    /// <summary>Returns the record with the current names of its guests. Every read of the store calls it.</summary>
    T Render(GuestResolver guests) => (T)this;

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
/// <param name="family">The prefix of the event types.</param>
/// <param name="typeInfo">The JSON contract of the record.</param>
internal class Projection<T>(string family, JsonTypeInfo<T> typeInfo)
    where T : class, IProjectedEntry<T>
{
    public string Family => family;

    public JsonTypeInfo<T> TypeInfo => typeInfo;

    /// <summary>Applies the events that are in the log but not yet in the database.</summary>
    public async Task CatchUpAsync(AppDb db, EventLog events, CancellationToken cancellationToken)
    {
        var lastEventId = await db.ReadAsync(
            connection => ProjectionTable.GetCursor(connection, Family),
            cancellationToken
        );
        if ((await events.ReadAsync(new() { Limit = 1 }, cancellationToken)).Newest < lastEventId)
        {
            // The event log was replaced with a different one, so rebuild from its start.
            await db.WriteAsync(Clear, cancellationToken);
            lastEventId = 0;
        }

        while (
            await events.ReadAfterAsync(lastEventId, Family, EventQuery.MaxLimit, cancellationToken)
                is { Count: > 0 } rows
        )
        {
            await db.WriteAsync(connection => Apply(connection, rows), cancellationToken);
            lastEventId = rows[^1].Id;
        }
    }

    /// <summary>Applies events, which must be ordered oldest first.</summary>
    public void Apply(SqliteConnection connection, IReadOnlyList<EventRow> rows)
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
                ProjectionTable.ReplaceData(connection, Family, entry.Id, data);
            }
            else
            {
                Save(connection, row.Id, entry, data);
            }
        }

        ProjectionTable.SetCursor(connection, Family, rows[^1].Id);
    }

    public virtual void Save(SqliteConnection connection, long eventId, T entry, string data)
    {
        ProjectionTable.Upsert(connection, Family, new(entry.Id, entry.Cluster, entry.IsOpen, eventId, data));
        ProjectionTable.SetCursor(connection, Family, eventId);
    }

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
        SqliteConnection connection,
        Func<long, IReadOnlyList<EventRow>> readEventsAfter
    )
    {
        var before = ProjectionTable.ReadAll(connection, Family);
        Clear(connection);
        var events = 0;
        for (var last = 0L; readEventsAfter(last) is { Count: > 0 } rows; last = rows[^1].Id)
        {
            Apply(connection, rows);
            events += rows.Count;
        }

        var after = ProjectionTable.ReadAll(connection, Family);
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

    protected virtual void Clear(SqliteConnection connection) => ProjectionTable.Clear(connection, Family);
}
