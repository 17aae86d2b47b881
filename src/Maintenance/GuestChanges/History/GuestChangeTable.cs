using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary><c>Document</c> is the <see cref="GuestChange"/> as JSON. The passwords are encrypted, until they are viewed or expire.</summary>
internal sealed record GuestChangeRow(string Document, string? Passwords, DateTimeOffset StartedAt);

/// <summary><c>Blocks</c> has the diffs and scripts as JSON.</summary>
internal sealed record GuestChangeDetailsRow(string Blocks, string Output);

/// <summary>The SQL of <see cref="GuestChangeStore"/>. Lists are ordered newest first.</summary>
internal static class GuestChangeTable
{
    private const string SelectRows = "SELECT document, passwords, started_at FROM guest_changes";

    public static void Insert(
        SqliteConnection connection,
        GuestChange change,
        GuestChangeRow row,
        string blocks,
        string? undo
    ) =>
        connection.Execute(
            """
            INSERT INTO guest_changes (id, cluster, vmid, audit_id, started_at, document, blocks, output, undo, passwords)
            VALUES (@Id, @Cluster, @Vmid, @AuditId, @StartedAt, @Document, @blocks, '', @undo, @Passwords)
            """,
            new
            {
                change.Id,
                change.Cluster,
                change.Vmid,
                change.AuditId,
                row.StartedAt,
                row.Document,
                blocks,
                undo,
                row.Passwords,
            }
        );

    /// <summary>Keeps the stored output if <paramref name="output"/> is null.</summary>
    public static void Update(SqliteConnection connection, Guid id, string document, string? output) =>
        connection.Execute(
            "UPDATE guest_changes SET document = @document, output = coalesce(@output, output) WHERE id = @id",
            new
            {
                id,
                document,
                output,
            }
        );

    public static void UpdateUndo(SqliteConnection connection, Guid id, string undo) =>
        connection.Execute("UPDATE guest_changes SET undo = @undo WHERE id = @id", new { id, undo });

    public static GuestChangeRow? Find(SqliteConnection connection, Guid id) =>
        connection.QueryFirstOrDefault<GuestChangeRow>($"{SelectRows} WHERE id = @id", new { id });

    public static GuestChangeDetailsRow? FindDetails(SqliteConnection connection, Guid id) =>
        connection.QueryFirstOrDefault<GuestChangeDetailsRow>(
            "SELECT blocks, output FROM guest_changes WHERE id = @id",
            new { id }
        );

    /// <summary>Returns the encrypted <see cref="GuestChangeUndo"/>. An undo has none.</summary>
    public static string? FindUndo(SqliteConnection connection, Guid id) =>
        connection.QueryFirstOrDefault<string>(
            "SELECT undo FROM guest_changes WHERE id = @id AND undo IS NOT NULL",
            new { id }
        );

    public static List<GuestChangeRow> ListForRun(SqliteConnection connection, string auditId) =>
        connection
            .Query<GuestChangeRow>($"{SelectRows} WHERE audit_id = @auditId ORDER BY started_at DESC", new { auditId })
            .ToList();

    /// <summary>Lists the changes of a guest, or with null those of the whole cluster.</summary>
    public static List<GuestChangeRow> List(SqliteConnection connection, string cluster, int? vmid)
    {
        var rows = vmid is null
            ? connection.Query<GuestChangeRow>(
                $"{SelectRows} WHERE cluster = @cluster ORDER BY started_at DESC",
                new { cluster }
            )
            : connection.Query<GuestChangeRow>(
                $"{SelectRows} WHERE cluster = @cluster AND vmid = @vmid ORDER BY started_at DESC",
                new { cluster, vmid }
            );
        return [.. rows];
    }

    public static void DeletePasswords(SqliteConnection connection, Guid id) =>
        connection.Execute("UPDATE guest_changes SET passwords = NULL WHERE id = @id", new { id });

    public static bool HasPasswordsBefore(SqliteConnection connection, DateTimeOffset cutoff) =>
        connection.ExecuteScalar<bool>(
            "SELECT EXISTS (SELECT 1 FROM guest_changes WHERE passwords IS NOT NULL AND started_at < @cutoff)",
            new { cutoff }
        );

    public static void DeletePasswordsBefore(SqliteConnection connection, DateTimeOffset cutoff) =>
        connection.Execute(
            "UPDATE guest_changes SET passwords = NULL WHERE passwords IS NOT NULL AND started_at < @cutoff",
            new { cutoff }
        );

    /// <summary>Deletes the changes of a guest, except the newest <paramref name="keep"/>.</summary>
    public static void DeleteForGuest(SqliteConnection connection, string cluster, int vmid, int keep) =>
        connection.Execute(
            """
            DELETE FROM guest_changes WHERE id IN (
                SELECT id FROM guest_changes WHERE cluster = @cluster AND vmid = @vmid
                ORDER BY started_at DESC LIMIT -1 OFFSET @keep)
            """,
            new
            {
                cluster,
                vmid,
                keep,
            }
        );

    public static void DeleteForCluster(SqliteConnection connection, string cluster) =>
        connection.Execute("DELETE FROM guest_changes WHERE cluster = @cluster", new { cluster });
}
