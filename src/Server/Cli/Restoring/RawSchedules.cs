using System.Text.Json.Nodes;
using Jarvis.Automation.Schedules;
using Jarvis.Platform.Core;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Server.Cli;

/// <summary>Reads and restricts the schedules in a database of any release. Before format 6, they were a table.</summary>
internal static class RawSchedules
{
    private const string Table = "schedules";

    /// <summary>Documents get the table's column names. A damaged one is left out, because it never runs.</summary>
    public static List<RawRow> Read(RawDatabase database)
    {
        const string selectDocuments = """
            SELECT kind, id, json ->> 'owner' AS owner, json ->> 'approval' AS approval, json ->> 'scope' AS scope,
                json ->> 'paused' AS paused, json ->> 'nextRunAt' AS next_run_at
            FROM documents WHERE kind = $0 AND iif(json_valid(json), json_type(json, '$.approval'), NULL) = 'object'
            ORDER BY position
            """;
        return database.HasTable("documents")
            ? [.. database.Query(selectDocuments, StoredSchedule.Kind.Name)]
            : database.ReadTable(Table);
    }

    public static bool IsCreatorOrApprover(RawRow schedule, string user) =>
        schedule.GetText("owner") == user
        || (string?)JsonNode.Parse(schedule.GetText("approval"))?["approvedBy"] == user;

    public static void Pause(RawDatabase database, RawRow schedule)
    {
        if (IsDocument(schedule))
        {
            database.SetDocumentField(schedule, "$.paused", true);
            database.SetDocumentField(schedule, "$.nextRunAt", null);
        }
        else
        {
            database.Run("UPDATE schedules SET paused = 1, next_run_at = NULL WHERE id = $0", schedule["id"]);
        }
    }

    /// <summary>Returns false if the database is too old to hold a scope.</summary>
    public static bool TrySetScope(RawDatabase database, RawRow schedule, AccessScope scope)
    {
        if (IsDocument(schedule))
        {
            database.SetDocumentField(schedule, "$.scope", JsonNode.Parse(scope.ToJson()));
            return true;
        }

        return database.HasColumn(Table, "scope")
            && database.Run("UPDATE schedules SET scope = $1 WHERE id = $0", schedule["id"], scope.ToJson()) > 0;
    }

    private static bool IsDocument(RawRow schedule) => schedule["kind"] is not null;
}
