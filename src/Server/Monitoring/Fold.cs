using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Server.Events;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring;

/// <summary>A record that a <see cref="Book{T}"/> keeps.</summary>
internal interface IEntry<T>
{
    string Id { get; }
    string Cluster { get; }
    string Target { get; }
    string Summary { get; }
    bool IsOpen { get; }

    /// <summary>Without some of what can be done without, for an event that would be too long; null when all is needed.</summary>
    T? Shorter();
}

/// <summary>Makes records from the events of one family, each of which holds a whole record as it was after a change.</summary>
/// <param name="Family">What the types of its events begin with.</param>
/// <param name="Shape">The record as JSON.</param>
internal sealed record Fold<T>(string Family, JsonTypeInfo<T> Shape)
    where T : class, IEntry<T>
{
    /// <summary>Takes events in, oldest first.</summary>
    public void Take(SqliteConnection connection, IReadOnlyList<EventRow> rows)
    {
        foreach (var row in rows)
        {
            if (row.What.Data?.GetRawText() is { } data && TryParse(data) is { } entry)
            {
                Put(connection, row.Id, entry, data);
            }
        }

        BookTable.Reach(connection, Family, rows[^1].Id);
    }

    public void Put(SqliteConnection connection, long eventId, T entry, string data) =>
        BookTable.Put(connection, Family, eventId, entry.Id, entry.Cluster, entry.IsOpen, data);

    public T Parse(string data) => JsonSerializer.Deserialize(data, Shape)!;

    /// <summary>Makes all records again from the whole log; gives how many events there were, how many records, and how many of those were not so before.</summary>
    public (int Events, int Entries, int Wrong) Rebuild(
        SqliteConnection connection,
        Func<long, IReadOnlyList<EventRow>> since
    )
    {
        var before = BookTable.All(connection, Family);
        BookTable.Clear(connection, Family);
        var events = 0;
        for (var last = 0L; since(last) is { Count: > 0 } rows; last = rows[^1].Id)
        {
            Take(connection, rows);
            events += rows.Count;
        }

        var after = BookTable.All(connection, Family);
        return (
            events,
            after.Count,
            after.Count(a => before.GetValueOrDefault(a.Key) != a.Value) + before.Keys.Count(b => !after.ContainsKey(b))
        );
    }

    /// <summary>Null for what another version wrote and this one cannot read.</summary>
    private T? TryParse(string data)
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
