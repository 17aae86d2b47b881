using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Monitoring.Problems;

/// <summary>The latest state of a problem, alert, incident or recommendation, and the event that wrote it.</summary>
internal sealed record ProjectedRow(string Id, string Cluster, bool IsOpen, long EventId, string Data);

/// <summary>
/// The tables in <c>jarvis.db</c> that hold the projected records and each family's position in the event log. They can
/// be rebuilt from the events.
/// </summary>
internal static class ProjectionTable
{
    private const string SelectRows = "SELECT id, cluster, open AS IsOpen, event AS EventId, data FROM monitor_entries";

    private const string Page = """
        family = @family AND (@cluster IS NULL OR cluster = @cluster) AND (@before IS NULL OR id < @before)
        ORDER BY id DESC LIMIT @limit
        """;

    public static bool Exists(SqliteConnection connection) => connection.HasTable("monitor_followed");

    public static long GetCursor(SqliteConnection connection, string family) =>
        connection.ExecuteScalar<long?>("SELECT event FROM monitor_followed WHERE family = @family", new { family })
        ?? 0;

    public static void SetCursor(SqliteConnection connection, string family, long eventId) =>
        connection.Execute(
            """
            INSERT INTO monitor_followed (family, event) VALUES (@family, @eventId)
            ON CONFLICT (family) DO UPDATE SET event = @eventId
            """,
            new { family, eventId }
        );

    public static void Upsert(SqliteConnection connection, string family, ProjectedRow row) =>
        connection.Execute(
            """
            INSERT INTO monitor_entries (family, id, cluster, open, event, data)
            VALUES (@family, @Id, @Cluster, @IsOpen, @EventId, @Data)
            ON CONFLICT (family, id) DO UPDATE SET cluster = @Cluster, open = @IsOpen, event = @EventId, data = @Data
            """,
            new
            {
                family,
                row.Id,
                row.Cluster,
                row.IsOpen,
                row.EventId,
                row.Data,
            }
        );

    /// <summary>Keeps the record's event, which determines its expiry. Does nothing if the record has expired.</summary>
    public static void ReplaceData(SqliteConnection connection, string family, string id, string data) =>
        connection.Execute(
            "UPDATE monitor_entries SET data = @data WHERE family = @family AND id = @id",
            new
            {
                family,
                id,
                data,
            }
        );

    public static void Delete(SqliteConnection connection, string family, string id) =>
        connection.Execute("DELETE FROM monitor_entries WHERE family = @family AND id = @id", new { family, id });

    /// <summary>Deletes closed records whose last event is no longer in the log.</summary>
    public static void DeleteExpired(SqliteConnection connection, string family, long firstEvent) =>
        connection.Execute(
            "DELETE FROM monitor_entries WHERE family = @family AND open = 0 AND event < @firstEvent",
            new { family, firstEvent }
        );

    public static void Clear(SqliteConnection connection, string family)
    {
        connection.Execute("DELETE FROM monitor_entries WHERE family = @family", new { family });
        connection.Execute("DELETE FROM monitor_followed WHERE family = @family", new { family });
    }

    /// <summary>Returns the open records, in the order of their last events.</summary>
    public static List<ProjectedRow> ListOpen(SqliteConnection connection, string family) =>
        connection
            .Query<ProjectedRow>($"{SelectRows} WHERE family = @family AND open = 1 ORDER BY event", new { family })
            .ToList();

    /// <summary>Returns every row of a family, keyed by record ID.</summary>
    public static Dictionary<string, ProjectedRow> ReadAll(SqliteConnection connection, string family) =>
        connection
            .Query<ProjectedRow>($"{SelectRows} WHERE family = @family", new { family })
            .ToDictionary(row => row.Id, StringComparer.Ordinal);

    public static string? Find(SqliteConnection connection, string family, string id) =>
        connection.QueryFirstOrDefault<string>(
            "SELECT data FROM monitor_entries WHERE family = @family AND id = @id",
            new { family, id }
        );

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
        var page = new
        {
            family,
            cluster,
            before,
            limit,
        };

        // The index of open records needs the literal.
        var rows = open switch
        {
            true => connection.Query<string>($"SELECT data FROM monitor_entries WHERE open = 1 AND {Page}", page),
            false => connection.Query<string>($"SELECT data FROM monitor_entries WHERE open = 0 AND {Page}", page),
            null => connection.Query<string>($"SELECT data FROM monitor_entries WHERE {Page}", page),
        };
        return [.. rows];
    }

    /// <summary>Returns the records whose data contains the text, newest first.</summary>
    public static List<string> ListMentioning(SqliteConnection connection, string family, string text, int limit) =>
        connection
            .Query<string>(
                "SELECT data FROM monitor_entries WHERE family = @family AND instr(data, @text) > 0 ORDER BY id DESC LIMIT @limit",
                new
                {
                    family,
                    text,
                    limit,
                }
            )
            .ToList();
}
