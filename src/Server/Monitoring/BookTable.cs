using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Monitoring;

/// <summary>The records of all books in <c>jarvis.db</c>, and how far each has followed the log. All of it can be made again from the events.</summary>
internal static class BookTable
{
    internal const string Tables = """
        CREATE TABLE monitor_entries (
            family TEXT NOT NULL, id TEXT NOT NULL, cluster TEXT NOT NULL, open INTEGER NOT NULL, event INTEGER NOT NULL, data TEXT NOT NULL,
            PRIMARY KEY (family, id));
        CREATE INDEX monitor_open ON monitor_entries (family, id) WHERE open = 1;
        CREATE TABLE monitor_followed (family TEXT PRIMARY KEY, event INTEGER NOT NULL) WITHOUT ROWID;
        """;

    public static long Last(SqliteConnection connection, string family)
    {
        using var command = Command(
            connection,
            "SELECT event FROM monitor_followed WHERE family = $family",
            ("$family", family)
        );
        return command.ExecuteScalar() as long? ?? 0;
    }

    public static void Put(
        SqliteConnection connection,
        string family,
        long eventId,
        string id,
        string cluster,
        bool open,
        string data
    )
    {
        using var command = Command(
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
        Reach(connection, family, eventId);
    }

    public static void Reach(SqliteConnection connection, string family, long eventId)
    {
        using var command = Command(
            connection,
            "INSERT INTO monitor_followed VALUES ($family, $event) ON CONFLICT (family) DO UPDATE SET event = $event",
            ("$family", family),
            ("$event", eventId)
        );
        command.ExecuteNonQuery();
    }

    /// <summary>Removes what is over and of which the log no longer knows either.</summary>
    public static void Forget(SqliteConnection connection, string family, long firstEvent)
    {
        using var command = Command(
            connection,
            "DELETE FROM monitor_entries WHERE family = $family AND open = 0 AND event < $first",
            ("$family", family),
            ("$first", firstEvent)
        );
        command.ExecuteNonQuery();
    }

    /// <summary>The ids of those that go on and were last told of before an event.</summary>
    public static List<string> OpenBefore(SqliteConnection connection, string family, long eventId)
    {
        using var command = Command(
            connection,
            "SELECT id FROM monitor_entries WHERE family = $family AND open = 1 AND event < $event ORDER BY event",
            ("$family", family),
            ("$event", eventId)
        );
        using var reader = command.ExecuteReader();
        var all = new List<string>();
        while (reader.Read())
        {
            all.Add(reader.GetString(0));
        }

        return all;
    }

    public static void Clear(SqliteConnection connection, string family)
    {
        using var command = Command(
            connection,
            "DELETE FROM monitor_entries WHERE family = $family; DELETE FROM monitor_followed WHERE family = $family",
            ("$family", family)
        );
        command.ExecuteNonQuery();
    }

    /// <summary>Every record by its id, with all that is kept of it.</summary>
    public static Dictionary<string, (string Cluster, long Open, long Event, string Data)> All(
        SqliteConnection connection,
        string family
    )
    {
        using var command = Command(
            connection,
            "SELECT id, cluster, open, event, data FROM monitor_entries WHERE family = $family",
            ("$family", family)
        );
        using var reader = command.ExecuteReader();
        var all = new Dictionary<string, (string, long, long, string)>(StringComparer.Ordinal);
        while (reader.Read())
        {
            all[reader.GetString(0)] = (
                reader.GetString(1),
                reader.GetInt64(2),
                reader.GetInt64(3),
                reader.GetString(4)
            );
        }

        return all;
    }

    public static string? Find(SqliteConnection connection, string family, string id)
    {
        using var command = Command(
            connection,
            "SELECT data FROM monitor_entries WHERE family = $family AND id = $id",
            ("$family", family),
            ("$id", id)
        );
        return command.ExecuteScalar() as string;
    }

    /// <summary>Newest first, as their ids begin with the time.</summary>
    public static List<string> Read(
        SqliteConnection connection,
        string family,
        string? cluster,
        bool? open,
        string? before,
        int most
    )
    {
        var sql =
            "SELECT data FROM monitor_entries WHERE family = $family"
            + (open is { } wanted ? $" AND open = {(wanted ? 1 : 0)}" : "")
            + (cluster is null ? "" : " AND cluster = $cluster")
            + (before is null ? "" : " AND id < $before")
            + " ORDER BY id DESC LIMIT $most";
        using var command = Command(
            connection,
            sql,
            ("$family", family),
            ("$cluster", cluster ?? ""),
            ("$before", before ?? ""),
            ("$most", most)
        );
        using var reader = command.ExecuteReader();
        var all = new List<string>();
        while (reader.Read())
        {
            all.Add(reader.GetString(0));
        }

        return all;
    }

    private static SqliteCommand Command(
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
