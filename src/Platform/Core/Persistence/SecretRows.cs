using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>An encrypted secret that belongs to a document.</summary>
/// <param name="Kind">The kind of the document.</param>
/// <param name="Id">The ID of the document.</param>
/// <param name="Name">The name of the secret, such as <c>token</c>.</param>
/// <param name="Version">The version of the document with which the secret was entered.</param>
/// <param name="Value">The encrypted secret. Empty if it was lost before it came into this table.</param>
internal sealed record SecretRow(string Kind, string Id, string Name, long Version, string Value)
{
    public string Purpose => GetPurpose(Kind, Id, Name);

    /// <summary>Binds an encrypted value to its row.</summary>
    public static string GetPurpose(string kind, string id, string name) => $"{kind}/{id}/{name}";
}

/// <summary>The SQL of the table <c>secrets</c>. A row is deleted with its document, and has no earlier versions.</summary>
internal static class SecretRows
{
    /// <summary>Returns the secrets of all kinds, or none if the database has not been migrated yet.</summary>
    public static List<SecretRow> ListAll(SqliteConnection connection) =>
        connection.HasTable("secrets")
            ? connection.Query<SecretRow>("SELECT kind, id, name, version, value FROM secrets").ToList()
            : [];

    public static List<SecretRow> List(SqliteConnection connection, string kind) =>
        connection
            .Query<SecretRow>("SELECT kind, id, name, version, value FROM secrets WHERE kind = @kind", new { kind })
            .ToList();

    public static void Save(SqliteConnection connection, SecretRow row) =>
        connection.Execute(
            "INSERT OR REPLACE INTO secrets (kind, id, name, version, value) VALUES (@Kind, @Id, @Name, @Version, @Value)",
            row
        );

    public static void Delete(SqliteConnection connection, string kind, string id, string name) =>
        connection.Execute(
            "DELETE FROM secrets WHERE kind = @kind AND id = @id AND name = @name",
            new
            {
                kind,
                id,
                name,
            }
        );

    /// <summary>Returns the files whose secrets a migration has moved into the table, relative to the data folder.</summary>
    public static List<string> ListConvertedFiles(SqliteConnection connection) =>
        connection.Query<string>("SELECT name FROM converted_files").ToList();

    public static void ClearConvertedFiles(SqliteConnection connection) =>
        connection.Execute("DELETE FROM converted_files");
}
