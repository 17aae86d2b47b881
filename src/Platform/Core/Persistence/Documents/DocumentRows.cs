using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

internal sealed record DocumentRow(string Id, long Version, string Json);

/// <summary>The SQL of all kinds of documents. It is not generic, because Dapper.AOT needs concrete types.</summary>
internal static class DocumentRows
{
    [Limit("Size of one stored setting or run record")]
    public const int MaxBytes = 4 * 1024 * 1024;

    [Limit("Earlier versions of a setting from which a stale form can still be saved")]
    public const int MaxEarlierVersions = 20;

    private const string Matches = """
        kind = @kind AND (@Cluster IS NULL OR cluster = @Cluster) AND (@Vmid IS NULL OR vmid = @Vmid)
            AND (@Owner IS NULL OR owner = @Owner)
        """;

    public static DocumentRow? Find(SqliteConnection connection, string kind, string id) =>
        connection.QueryFirstOrDefault<DocumentRow>(
            "SELECT id, version, json FROM documents WHERE kind = @kind AND id = @id",
            new { kind, id }
        );

    public static DocumentRow? FindEarlier(SqliteConnection connection, string kind, string id, long version) =>
        connection.QueryFirstOrDefault<DocumentRow>(
            "SELECT id, version, json FROM document_history WHERE kind = @kind AND id = @id AND version = @version",
            new
            {
                kind,
                id,
                version,
            }
        );

    public static IEnumerable<DocumentRow> List(SqliteConnection connection, string kind, DocumentFilter filter) =>
        connection.Query<DocumentRow>(
            $"SELECT id, version, json FROM documents WHERE {Matches} ORDER BY position",
            new
            {
                kind,
                filter.Cluster,
                filter.Vmid,
                filter.Owner,
            }
        );

    public static List<string> ListIds(SqliteConnection connection, string kind, DocumentFilter filter) =>
        connection
            .Query<string>(
                $"SELECT id FROM documents WHERE {Matches} ORDER BY position",
                new
                {
                    kind,
                    filter.Cluster,
                    filter.Vmid,
                    filter.Owner,
                }
            )
            .ToList();

    public static void Save(SqliteConnection connection, string kind, DocumentRow row, DocumentFilter links) =>
        connection.Execute(
            """
            INSERT INTO documents (kind, id, cluster, vmid, owner, version, json)
            VALUES (@kind, @Id, @Cluster, @Vmid, @Owner, @Version, @Json)
            ON CONFLICT (kind, id) DO UPDATE
            SET cluster = @Cluster, vmid = @Vmid, owner = @Owner, version = @Version, json = @Json
            """,
            new
            {
                kind,
                row.Id,
                links.Cluster,
                links.Vmid,
                links.Owner,
                row.Version,
                row.Json,
            }
        );

    /// <summary>Keeps a version that is replaced. The rows are deleted with their document.</summary>
    public static void SaveEarlier(SqliteConnection connection, string kind, DocumentRow row) =>
        connection.Execute(
            """
            INSERT INTO document_history (kind, id, version, json) VALUES (@kind, @Id, @Version, @Json);
            DELETE FROM document_history WHERE kind = @kind AND id = @Id AND version NOT IN
                (SELECT version FROM document_history WHERE kind = @kind AND id = @Id ORDER BY version DESC LIMIT @limit)
            """,
            new
            {
                kind,
                row.Id,
                row.Version,
                row.Json,
                limit = MaxEarlierVersions,
            }
        );

    public static bool Delete(SqliteConnection connection, string kind, string id) =>
        connection.Execute("DELETE FROM documents WHERE kind = @kind AND id = @id", new { kind, id }) > 0;

    /// <summary>All documents share one sequence, so one that is deleted and created again never repeats a version.</summary>
    public static long NextVersion(SqliteConnection connection) => Increment(connection, "");

    public static long Increment(SqliteConnection connection, string counter) =>
        connection.QuerySingle<long>(
            """
            INSERT INTO document_counters (name, value) VALUES (@counter, 1)
            ON CONFLICT (name) DO UPDATE SET value = value + 1
            RETURNING value
            """,
            new { counter }
        );
}
