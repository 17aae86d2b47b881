using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring.Storage;

/// <summary>
/// The tables in <c>jarvis.db</c> that hold the projected records and each family's position in the event log. They can
/// be rebuilt from the events.
/// </summary>
internal static class ProjectionTable
{
    internal const string Tables = """
        CREATE TABLE monitor_entries (
            family TEXT NOT NULL, id TEXT NOT NULL, cluster TEXT NOT NULL, open INTEGER NOT NULL, event INTEGER NOT NULL, data TEXT NOT NULL,
            PRIMARY KEY (family, id));
        CREATE INDEX monitor_open ON monitor_entries (family, id) WHERE open = 1;
        CREATE TABLE monitor_followed (family TEXT PRIMARY KEY, event INTEGER NOT NULL) WITHOUT ROWID;
        """;

    public static long GetCursor(SqliteConnection connection, string family)
    {
        using var command = CreateCommand(
            connection,
            "SELECT event FROM monitor_followed WHERE family = $family",
            ("$family", family)
        );
        return command.ExecuteScalar() as long? ?? 0;
    }

    public static void Upsert(
        SqliteConnection connection,
        string family,
        long eventId,
        string id,
        string cluster,
        bool open,
        string data
    )
    {
        using var command = CreateCommand(
            connection,
            """
            INSERT INTO monitor_entries VALUES ($family, $id, $cluster, $open, $event, $data)
            ON CONFLICT (family, id) DO UPDATE SET cluster = $cluster, open = $open, event = $event, data = $data
            """,
            ("$family", family),
            ("$id", id),
            ("$cluster", cluster),
            ("$open", open),
            ("$event", eventId),
            ("$data", data)
        );
        command.ExecuteNonQuery();
        SetCursor(connection, family, eventId);
    }

    public static void SetCursor(SqliteConnection connection, string family, long eventId)
    {
        using var command = CreateCommand(
            connection,
            "INSERT INTO monitor_followed VALUES ($family, $event) ON CONFLICT (family) DO UPDATE SET event = $event",
            ("$family", family),
            ("$event", eventId)
        );
        command.ExecuteNonQuery();
    }

    /// <summary>Deletes closed records whose last event is no longer in the log.</summary>
    public static void DeleteExpired(SqliteConnection connection, string family, long firstEvent)
    {
        using var command = CreateCommand(
            connection,
            "DELETE FROM monitor_entries WHERE family = $family AND open = 0 AND event < $first",
            ("$family", family),
            ("$first", firstEvent)
        );
        command.ExecuteNonQuery();
    }

    /// <summary>Returns the IDs of open records whose last event is older than the given event.</summary>
    public static List<string> GetOpenIdsBefore(SqliteConnection connection, string family, long eventId)
    {
        using var command = CreateCommand(
            connection,
            "SELECT id FROM monitor_entries WHERE family = $family AND open = 1 AND event < $event ORDER BY event",
            ("$family", family),
            ("$event", eventId)
        );
        using var reader = command.ExecuteReader();
        var results = new List<string>();
        while (reader.Read())
        {
            results.Add(reader.GetString(0));
        }

        return results;
    }

    public static void Clear(SqliteConnection connection, string family)
    {
        using var command = CreateCommand(
            connection,
            "DELETE FROM monitor_entries WHERE family = $family; DELETE FROM monitor_followed WHERE family = $family",
            ("$family", family)
        );
        command.ExecuteNonQuery();
    }

    /// <summary>Returns every row of a family, keyed by record ID.</summary>
    public static Dictionary<string, (string Cluster, long Open, long Event, string Data)> ReadAll(
        SqliteConnection connection,
        string family
    )
    {
        using var command = CreateCommand(
            connection,
            "SELECT id, cluster, open, event, data FROM monitor_entries WHERE family = $family",
            ("$family", family)
        );
        using var reader = command.ExecuteReader();
        var results = new Dictionary<string, (string, long, long, string)>(StringComparer.Ordinal);
        while (reader.Read())
        {
            results[reader.GetString(0)] = (
                reader.GetString(1),
                reader.GetInt64(2),
                reader.GetInt64(3),
                reader.GetString(4)
            );
        }

        return results;
    }

    public static string? Find(SqliteConnection connection, string family, string id)
    {
        using var command = CreateCommand(
            connection,
            "SELECT data FROM monitor_entries WHERE family = $family AND id = $id",
            ("$family", family),
            ("$id", id)
        );
        return command.ExecuteScalar() as string;
    }

    /// <summary>Returns records newest first. IDs start with a timestamp, so they sort by time.</summary>
    public static List<string> List(
        SqliteConnection connection,
        string family,
        string? cluster,
        bool? open,
        string? before,
        int limit
    )
    {
        var sql =
            "SELECT data FROM monitor_entries WHERE family = $family"
            + (open is { } isOpen ? $" AND open = {(isOpen ? 1 : 0)}" : "")
            + (cluster is null ? "" : " AND cluster = $cluster")
            + (before is null ? "" : " AND id < $before")
            + " ORDER BY id DESC LIMIT $most";
        using var command = CreateCommand(
            connection,
            sql,
            ("$family", family),
            ("$cluster", cluster ?? ""),
            ("$before", before ?? ""),
            ("$most", limit)
        );
        using var reader = command.ExecuteReader();
        var results = new List<string>();
        while (reader.Read())
        {
            results.Add(reader.GetString(0));
        }

        return results;
    }

    private static SqliteCommand CreateCommand(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        return command;
    }
}
